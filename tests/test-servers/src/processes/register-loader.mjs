import { registerHooks } from "node:module";
import { load, resolve } from "./typescript-loader.mjs";

registerHooks({ load, resolve });
