import { testSeeds } from "./seeds.ts";

testSeeds(25, 50);
