import { once } from "node:events";
import { createConnection, createServer, type Socket } from "node:net";
import { freePort } from "./free-port.ts";
import { encode, parse } from "./resp.ts";
import type { ProxyTarget } from "./tcp-proxy.ts";

/** How a service differs from the server behind it. */
export interface ServiceRules {
  /** Lua patterns with their replacements, for every reply of INFO, also in scripts. */
  readonly info?: readonly (readonly [pattern: string, replacement: string])[];
  /** A section of INFO that scripts may not read. */
  readonly hiddenSection?: string;
  /** Returns the error with which the service answers a command, if it does. */
  readonly reject?: (command: readonly string[]) => string | undefined;
}

export interface ImitatedService extends ProxyTarget, AsyncDisposable {
  readonly url: string;
}

/** Starts a proxy that makes a server look like a managed service. Commands must be valid UTF-8. */
export async function imitateService(
  { host, port }: ProxyTarget,
  rules: ServiceRules,
): Promise<ImitatedService> {
  const clients = new Set<Socket>();
  const listener = createServer({ noDelay: true }, (client) => {
    const server = createConnection({ host, port, noDelay: true });
    clients.add(client);
    client.on("error", () => {}).on("close", () => server.destroy());
    server.on("error", () => {}).on("close", () => client.destroy());
    server.pipe(client);
    readCommands(client, (command) => server.write(encode(rewrite(command, rules))));
  });
  const ownPort = await freePort();
  await once(listener.listen(ownPort, "127.0.0.1"), "listening");
  return {
    host: "127.0.0.1",
    port: ownPort,
    url: `redis://127.0.0.1:${ownPort}`,
    async [Symbol.asyncDispose]() {
      for (const client of clients) client.destroy();
      await once(listener.close(), "close");
    },
  };
}

function readCommands(client: Socket, onCommand: (command: readonly string[]) => void): void {
  let unread = Buffer.alloc(0);
  client.on("data", (bytes: Buffer) => {
    unread = Buffer.concat([unread, bytes]);
    for (let next = parse(unread, 0); next; next = parse(unread, 0)) {
      unread = unread.subarray(next.end);
      onCommand(next.reply as string[]);
    }
  });
}

/** A changed script has another hash, so the server answers EVALSHA with NOSCRIPT, and clients send the text. */
function rewrite(command: readonly string[], rules: ServiceRules): readonly string[] {
  const error = rules.reject?.(command);
  if (error) return ["EVAL", "return {err = ARGV[1]}", "0", error];
  const [name = "", ...args] = command;
  if (name.toUpperCase() === "INFO")
    return ["EVAL", editInfo("return redis.call('INFO', unpack(ARGV))", rules), "0", ...args];
  if (name.toUpperCase() !== "EVAL") return command;
  const [script = "", ...rest] = args;
  return ["EVAL", editInfo(script, rules), ...rest];
}

/** Puts a `redis` in front of a script that applies the rules to INFO. */
function editInfo(script: string, { info = [], hiddenSection }: ServiceRules): string {
  const edits = info.map(
    ([pattern, replacement]) =>
      `reply = reply:gsub(${JSON.stringify(pattern)}, ${JSON.stringify(replacement)})`,
  );
  return `
local function edit(send)
  return function(name, ...)
    local reply = send(name, ...)
    if name ~= 'INFO' or type(reply) ~= 'string' then return reply end
    if ... == '${hiddenSection}' then return {err = 'ERR not allowed from script'} end
    ${edits.join("\n")}
    return reply
  end
end
local redis = setmetatable({call = edit(redis.call), pcall = edit(redis.pcall)}, {__index = redis})
${script}`;
}
