import { testSeeds } from "./seeds.ts";

testSeeds(50, 200);
