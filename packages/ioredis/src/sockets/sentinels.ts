import type { Driver } from "../client.ts";

/** Lists the connections on which a driver listens to Sentinels. It starts to open them when it has reached the master. */
export const listSentinels = ({ connector }: Driver): Driver[] =>
  connector?.failoverDetector?.sentinels?.map(({ client }) => client) ?? [];
