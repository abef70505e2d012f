import { sha1 } from "@noble/hashes/legacy.js";
import { toBytes } from "./bytes.ts";

/** Returns the SHA-1 of a byte string in lower-case hex. EVAL is synchronous, and the digest of Web Crypto is not. */
export function sha1Hex(bytes: string): string {
  return sha1(toBytes(bytes)).toHex();
}
