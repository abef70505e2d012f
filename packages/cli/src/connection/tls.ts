import { type ConnectionOptions, createSecureContext } from "node:tls";
import { UsageError } from "../errors/usage-error.ts";
import type { Address } from "./address.ts";
import { ENCODINGS, readTextFile } from "./read-text-file.ts";

/** The flags for TLS, named as in redis-cli. */
export interface TlsOptions {
  readonly tls?: boolean;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly sni?: string;
}

/** Returns the settings for all connections, or undefined if no flag asks for TLS. Each of them does. */
export function readTlsOptions(
  { tls, cacert, cert, key, sni }: TlsOptions,
  addresses: readonly Address[],
): ConnectionOptions | undefined {
  if ((tls ?? cacert ?? cert ?? key ?? sni) === undefined) return undefined;
  if (addresses.some(({ kind }) => kind === "rest" || kind === "unix"))
    throw new UsageError(
      "the flags for TLS do not apply to sockets and REST addresses. For https://, set NODE_EXTRA_CA_CERTS",
    );
  if ((cert === undefined) !== (key === undefined))
    throw new UsageError("--cert and --key need each other");
  const settings = {
    ca: readPem("--cacert", cacert),
    cert: readPem("--cert", cert),
    key: readPem("--key", key),
  };
  try {
    createSecureContext(settings);
  } catch (error) {
    throw new UsageError(`--cert and --key cannot be used: ${(error as Error).message}`);
  }
  return { ...settings, ...(sni && { servername: sni }) };
}

function readPem(option: string, file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  const text = readTextFile(option, file);
  if (text.includes("-----BEGIN ")) return text;
  throw new UsageError(
    `${option}: ${file} is not in PEM format, or is not encoded as ${ENCODINGS}`,
  );
}
