import { connect as connectGlide } from "./glide.mjs";

export const connect = (server) => connectGlide(server, true);
