import { testSeeds } from "./checks.ts";

testSeeds(1, 2);
