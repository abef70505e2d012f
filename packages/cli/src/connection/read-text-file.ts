import { closeSync, openSync, readSync } from "node:fs";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { UsageError } from "../errors/usage-error.ts";

/** Far more than a list of servers needs. The bundle of all public CAs has about 0.2 MiB. */
const LARGEST_MIB = 4;
const LARGEST_BYTES = LARGEST_MIB * 1_024 * 1_024;

/** The encodings that `readTextFile` reads, for error messages. */
export const ENCODINGS = "UTF-8, or as UTF-16 with a byte order mark";

/**
 * Reads the file of an option, in UTF-8, or in UTF-16 with a byte order mark, as PowerShell saves it.
 *
 * @throws UsageError if it cannot be read, or is too large.
 */
export function readTextFile(option: string, file: string): string {
  let bytes: Buffer;
  try {
    bytes = readBeginning(file, LARGEST_BYTES + 1);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    // It may be what the file should contain.
    const maybeSecret = /:\/\/|[@=\n]|.{128}/.test(file);
    throw new UsageError(
      `${option}: ${maybeSecret ? `${code}: it takes the name of a file` : message}`,
    );
  }
  if (bytes.length > LARGEST_BYTES)
    throw new UsageError(
      `${option}: ${file} is larger than the limit of ${LARGEST_MIB} MiB: check that it is the right file`,
    );
  return legacyHookDecode(bytes);
}

/** Reads up to `limit` bytes. The size of a pipe or a device is not known before. */
function readBeginning(file: string, limit: number): Buffer {
  const descriptor = openSync(file, "r");
  try {
    const buffer = Buffer.allocUnsafe(limit);
    let length = 0;
    while (length < limit) {
      const count = readSync(descriptor, buffer, length, limit - length, null);
      if (count === 0) break;
      length += count;
    }
    return buffer.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}
