import { Redis } from "ioredis";
import { createClient } from "redis";

export interface Connections<Client> {
  readonly clients: Client[];
  close(): void;
}

/** Connects with the driver's default options. */
export async function connectIoredis(urls: readonly string[]): Promise<Connections<Redis>> {
  const clients = urls.map((url) => new Redis(url));
  // The servers fail on purpose.
  for (const client of clients) client.on("error", () => {});
  await Promise.all(clients.map((client) => client.ping()));
  return {
    clients,
    close: () => {
      for (const client of clients) client.disconnect();
    },
  };
}

export type NodeRedis = ReturnType<typeof nodeRedisClient>;

export async function connectNodeRedis(urls: readonly string[]): Promise<Connections<NodeRedis>> {
  const clients = urls.map(nodeRedisClient);
  for (const client of clients) client.on("error", () => {});
  await Promise.all(clients.map((client) => client.connect()));
  return {
    clients,
    close: () => {
      for (const client of clients) if (client.isOpen) client.destroy();
    },
  };
}

function nodeRedisClient(url: string) {
  return createClient({ url });
}
