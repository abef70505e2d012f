import { unquote } from "../arguments/unquote.ts";
import { UsageError } from "../errors/usage-error.ts";
import type { Environment } from "../terminal/terminal.ts";
import type { Address } from "./address.ts";
import { parseAddressList, withoutComments } from "./address-list.ts";
import { ENCODINGS, readTextFile } from "./read-text-file.ts";
import type { TlsOptions } from "./tls.ts";

/** The options that say where the servers are. */
export interface NodeOptions extends TlsOptions {
  readonly nodes?: string;
  readonly nodesFile?: string;
}

const NO_NODES =
  "which Redis servers? Set REDLATCH_NODES to their addresses, like redis://10.0.0.1,redis://10.0.0.2,redis://10.0.0.3, or pass --nodes-file FILE";

/** The addresses of the nodes, and the option or variable that has them. */
export interface AddressList {
  readonly source: string;
  readonly addresses: readonly Address[];
}

/**
 * Reads `--nodes` or `--nodes-file`, otherwise REDLATCH_NODES, REDIS_URLS or REDIS_URL. There is no default, because
 * locks on the wrong server exclude nobody.
 *
 * @throws UsageError if there are none, if an address is wrong, or if `--nodes` contains a password.
 */
export function findAddresses(options: NodeOptions, environment: Environment): AddressList {
  const [source, text] = findText(options, environment);
  const addresses = parseAddressList(text, options.nodesFile ?? source);
  if (source === "--nodes" && addresses.some(hasSecret)) {
    throw new UsageError(
      "--nodes contains a password, which everybody on this machine could read in the list of processes: use REDLATCH_NODES or --nodes-file",
    );
  }
  return {
    source,
    addresses: addresses.map((address) => withToken(address, environment, addresses.length === 1)),
  };
}

function findText(
  { nodes, nodesFile }: NodeOptions,
  environment: Environment,
): [source: string, text: string] {
  if (nodes !== undefined && nodesFile !== undefined)
    throw new UsageError("--nodes and --nodes-file cannot be used together");
  if (nodes !== undefined) return ["--nodes", nodes];
  if (nodesFile !== undefined) return ["--nodes-file", readNodesFile(nodesFile)];
  const name = ["REDLATCH_NODES", "REDIS_URLS", "REDIS_URL"].find((each) =>
    environment[each]?.trim(),
  );
  const outer = environment["REDLATCH_NODES_FROM"];
  if (outer && name !== outer && name !== "REDLATCH_NODES") {
    throw new UsageError(
      `which Redis servers? The redlatch around this one has them from ${outer}, and does not pass them on: use --nodes-file, or set REDLATCH_NODES in the job`,
    );
  }
  if (!name) throw new UsageError(NO_NODES);
  return [name, environment[name] as string];
}

const hasSecret = ({ kind, options }: Address): boolean =>
  !!(options.password ?? options.sentinelPassword ?? (kind === "rest" && options.username));

/** Finds the token of a REST address. That in Upstash's variable goes only to the host that it is for. */
function withToken(address: Address, environment: Environment, isOnly: boolean): Address {
  if (address.kind !== "rest") return address;
  const {
    UPSTASH_REDIS_REST_URL: url = isOnly ? address.target : "",
    UPSTASH_REDIS_REST_TOKEN: token = "",
  } = environment;
  const isItsHost = URL.canParse(unquote(url)) && new URL(unquote(url)).href === address.target;
  const password =
    address.options.password ?? address.options.username ?? (isItsHost && unquote(token));
  if (password && /^[!-~]+$/.test(password)) return { ...address, options: { password } };
  throw new UsageError(
    "a REST address needs its token: write it as the password, or set UPSTASH_REDIS_REST_TOKEN",
  );
}

function readNodesFile(file: string): string {
  const text = readTextFile("--nodes-file", file);
  if (text.includes("\0"))
    throw new UsageError(`--nodes-file: ${file} contains null bytes: save it as ${ENCODINGS}`);
  const lines = withoutComments(text).split("\n");
  const addresses = lines
    .map((line) => line.trim().replace(/,$/, ""))
    .filter((line) => line !== "");
  if (addresses.length === 0) throw new UsageError(`--nodes-file: ${file} contains no address`);
  return addresses.join(",");
}
