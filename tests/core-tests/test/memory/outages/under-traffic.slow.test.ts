import { testSeeds } from "./checks.ts";

testSeeds(3, 12);
