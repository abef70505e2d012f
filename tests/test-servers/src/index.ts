export { editText, type TextEdit } from "./edit-text.ts";
export { collectGarbage, collectGarbageUntil } from "./garbage-collection.ts";
export { lazy } from "./lazy.ts";
export { type Forwarder, PRE_SHARED_KEY, startForwarder } from "./network/forwarder.ts";
export { freePort } from "./network/free-port.ts";
export { redirectWritesToLogin, startHttpServer } from "./network/http-server.ts";
export { imitateService, type ServiceRules } from "./network/imitate-service.ts";
export { type Reply, ReplyError } from "./network/resp.ts";
export { type ServerConnection, serverConnection } from "./network/server-connection.ts";
export {
  type DelayOptions,
  type ProxyTarget,
  type TcpProxy,
  tcpProxy,
} from "./network/tcp-proxy.ts";
export { listTrials, type OptionDecision, type OptionTrial } from "./option-table.ts";
export { outcome } from "./outcome.ts";
export { type PollingOptions, pollUntil } from "./polling.ts";
export { type ProcessState, processState } from "./processes/process-state.ts";
export { type ScriptOptions, type ScriptProcess, spawnScript } from "./processes/spawn-script.ts";
export { requireProgram } from "./programs/find-program.ts";
export type { RestAnswer } from "./rest/rest-protocol.ts";
export {
  type ForcedAnswer,
  type RestServer,
  type RestServerOptions,
  restServer,
} from "./rest/rest-server.ts";
export { type Companion, startCompanion } from "./servers/companion.ts";
export { fillServer } from "./servers/fill-server.ts";
export type { Persistence } from "./servers/persistence.ts";
export type { RealServer, ServerOptions } from "./servers/real-server.ts";
export { hurryReplicas, replicate } from "./servers/replicate.ts";
export { startCluster } from "./servers/start-cluster.ts";
export { follow, startSentinel, type WatchedServers } from "./servers/start-sentinel.ts";
export { type ServerPool, startServers } from "./servers/start-servers.ts";
export { startTwemproxy } from "./servers/start-twemproxy.ts";
