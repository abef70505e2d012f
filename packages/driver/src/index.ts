export type { ConnectContext, DriverConnection, OpenConnection } from "./contract.ts";
export {
  type SupervisedNode,
  type SupervisedNodeOptions,
  supervisedNode,
} from "./supervised-node.ts";
