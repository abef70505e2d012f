/**
 * Returns a Proxy that creates a client at its first use and forwards only `get`, as programs do that must not connect
 * while they are built.
 *
 * @param binds - Whether it binds methods to the client. Otherwise their `this` is the Proxy.
 */
export function lazy<Client extends object>(create: () => Client, binds = true): Client {
  let client: Client | undefined;
  return new Proxy({} as Client, {
    get(_, name, proxy) {
      client ??= create();
      const member: unknown = Reflect.get(client, name, binds ? client : proxy);
      return binds && typeof member === "function" ? member.bind(client) : member;
    },
  });
}
