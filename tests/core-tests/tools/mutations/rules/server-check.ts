import type { Mutation } from "../mutation.ts";

const RULES: readonly Mutation[] = [
  {
    // A lock that is sent beside a reading must not be granted by another run.
    name: "the run that a lock expects until the reading",
    violates: ["expiry", "holders first"],
    where: "KnownServers.chooseRestartOptions",
    anchor: 'return ["expects", $ids.map(',
    replacement: "return [] ?? [$ids.map(",
  },
  {
    // A process that has never read its server cannot name a run to expect.
    name: "the doubt about a server that was never read",
    violates: ["expiry", "holders first"],
    where: "KnownServers.chooseRestartOptions",
    anchor: 'if (!$history.run) return ["abstains", "1"];',
    replacement: "if (!$history.run) return [];",
  },
  {
    // In a Cluster, the successor of a master has an address without a history.
    name: "the doubt about a promoted master of a Cluster",
    violates: ["expiry"],
    where: "KnownServers.chooseRestartOptions",
    anchor: '? ["expects", NEVER_PROMOTED] : []',
    replacement: "? [] : []",
  },
  {
    // Only its replication ID connects a promoted master with the one that it replaces.
    name: "the search for the former master in a Cluster",
    violates: ["expiry"],
    where: "KnownServers.#followFailover",
    anchor: "$successor.noteSuccession($other);",
    replacement: ";",
  },
  {
    // The locks that a server has forgotten need time to expire.
    name: "the pause after a restart",
    violates: ["expiry"],
    where: "ServerHistory.#noteOtherRun",
    anchor: "this.#noteChange($restartMs, $restartMs);",
    replacement: ";",
  },
  {
    // A promoted replica is older than the last answer, so its start says nothing.
    name: "the pause after a failover",
    violates: ["expiry"],
    where: "ServerHistory.#noteOtherRun",
    anchor: "this.#noteFailover(this);",
    replacement: ";",
  },
  {
    // A failover counts from the last answer, not from the last reading.
    name: "the answers between readings",
    violates: ["expiry"],
    where: "ServerChecks.add",
    anchor: "this.#noteAnswer($connection, $key, $sentMs)",
    replacement: "{}",
  },
  {
    // A call may have slept while the holder extended its lock on the old master.
    name: "the later pause of a call that was waiting",
    violates: ["expiry"],
    where: "ServerHistory.findChangeMs",
    anchor: "? this.#latestChangeMs :",
    replacement: "? this.#changedMs :",
  },
  {
    // A call that begins after a failover has missed no extension.
    name: "the shorter pause of a new call",
    violates: ["needless pause"],
    where: "ServerHistory.findChangeMs",
    anchor: "this.#latestChangeMs : this.#changedMs",
    replacement: "this.#latestChangeMs : this.#latestChangeMs",
  },
  {
    // An idle connection to a dead master may last for hours.
    name: "the limit of a waiting call's sleep",
    violates: ["needless pause"],
    where: "ServerHistory.#noteFailover",
    anchor: "+ LONGEST_SLEEP_MS",
    replacement: "+ Infinity",
  },
  {
    // A connection shows that a server ran, even if no lock has used it.
    name: "the connections before the first lock",
    violates: ["expiry"],
    where: "ServerHistory.#listEarlier",
    anchor: "...$unread] : $unread;",
    replacement: "...$unread] : [];",
  },
  {
    // A connection that began after the start of a run has led to that run.
    name: "the comparison of a connection with the uptime",
    violates: ["needless pause"],
    where: "ServerHistory.#listEarlier",
    anchor: "&& $contact.openedMs < $beforeMs",
    replacement: "",
  },
  {
    // The outage is part of the pause.
    name: "the outage as a part of the pause",
    violates: ["needless pause"],
    where: "ServerHistory.#noteOtherRun",
    anchor: "Math.min($run.latestStartMs, Math.max(...$ends))",
    replacement: "$run.latestStartMs",
  },
  {
    // A server that has loaded its append-only file has kept its locks.
    name: "the shorter pause after a restart from the append-only file",
    violates: ["needless pause"],
    where: "ServerHistory.#hasLoadedKnownRun",
    anchor: "=== true &&",
    replacement: "=== true && false &&",
  },
  {
    // A server can write an append-only file, and still have started without one.
    name: "the proof that the append-only file was loaded",
    violates: ["expiry"],
    where: "ServerHistory.#hasLoadedKnownRun",
    anchor: "&& hasLoadedAof &&",
    replacement: "&&",
  },
  {
    // Holders need time to put their keys back, also after a long outage.
    name: "the time for holders",
    violates: ["holders first"],
    where: "ServerHistory.holdersFirstUntilMs",
    anchor: "+ HOLDERS_FIRST_MS",
    replacement: "",
  },
  {
    // The uptime includes the loading, which a process may not have seen.
    name: "the loading that nobody has seen",
    violates: ["holders first"],
    where: "ServerHistory.#estimateLoadedMs",
    anchor: "? latestStartMs + UNSEEN_LOADING_MS",
    replacement: "? latestStartMs",
  },
  {
    // A loading can last longer than any estimate.
    name: "the memory of LOADING",
    violates: ["holders first"],
    where: "CheckedServer.#followLoading",
    anchor: "this.#history.noteLoading(this.#clock.monotonicMs());",
    replacement: "",
  },
  {
    // A server that has started empty was ready immediately.
    name: "the early end of the pause on an empty server",
    violates: ["needless pause"],
    where: "parseRun",
    anchor: "!hasStartedEmpty($info)",
    replacement: "true",
  },
  {
    // A promoted replica has not loaded what an earlier run was loading.
    name: "the end of an earlier run's loading",
    violates: ["needless pause"],
    where: "ServerHistory.#estimateLoadedMs",
    anchor: "Math.max(earliestStartMs, this.#known?.readMs ?? -Infinity)",
    replacement: "-Infinity",
  },
  {
    // A server can be a second younger than its uptime says.
    name: "the rounding of the uptime",
    violates: ["holders first"],
    where: "parseRun",
    anchor: "Math.max(0, $uptimeMs - 1_000)",
    replacement: "$uptimeMs",
  },
  {
    // A master of a Cluster answers readings before it accepts keys.
    name: "the start of a Cluster's master",
    violates: ["holders first"],
    where: "ServerHistory.#noteStart",
    anchor: "? $loadedMs + CLUSTER_START_MS",
    replacement: "? $loadedMs",
  },
  {
    // A master that has run a script with keys is ready.
    name: "the sign that a Cluster's master is ready",
    violates: ["needless pause"],
    where: "ServerHistory.noteReady",
    anchor: "Math.min(this.#readyMs,",
    replacement: "Math.max(this.#readyMs,",
  },
  {
    // A holder's next extension may come after the pause of others.
    name: "the holders' own reconnection",
    violates: ["news"],
    where: "Reconnector.#tryServer",
    anchor: "$connection.reconnect();",
    replacement: "",
  },
  {
    // A process that starts during an outage has never read the server that holders have lost.
    name: "the time for holders after an outage before the first reading",
    violates: ["holders first"],
    where: "ServerHistory.noteRun",
    anchor: "hasSeenOutage && !this.#known",
    replacement: "false",
  },
  {
    // The first lock is sent beside the first reading.
    name: "the doubt about the first lock after an outage",
    violates: ["holders first"],
    where: "KnownServers.chooseRestartOptions",
    anchor: "this.#hasSeenOutage($history)",
    replacement: "false",
  },
  {
    // A new server must not pause the locks of a process that has seen no outage.
    name: "the need for a sign of an outage",
    violates: ["needless pause"],
    where: "ServerHistory.noteRun",
    anchor: "hasSeenOutage && !this.#known",
    replacement: "!this.#known",
  },
  {
    // A refused connection may be all that a process sees of an outage.
    name: "a refused connection as a sign of an outage",
    violates: ["holders first"],
    where: "KnownServers.noteFailedConnection",
    anchor: "this.noteOutage($address);",
    replacement: "",
  },
  {
    // A master of a Cluster gives its first reading before it rejects the first lock.
    name: "CLUSTERDOWN after the first reading as a sign of an outage",
    violates: ["holders first"],
    where: "CheckedServer.noteClusterDown",
    anchor: "this.#history.noteClusterDown();",
    replacement: "",
  },
  {
    // A Cluster stays open if it loses a master.
    name: "the search for the lost master of a Cluster",
    violates: ["news"],
    where: "Supervisor.constructor",
    anchor: "onServerLost: () => this.#reconnector?.start(),",
    replacement: "",
  },
  {
    // A shard that stays down must not keep the holders of another one from their master.
    name: "a probe for each lost master",
    violates: ["news"],
    where: "MasterSearch.tryMasters",
    anchor: "this.cluster.findAddress?.($key)",
    replacement: "undefined",
  },
  {
    // The failure of one master says nothing about the others.
    name: "the limit of an outage to its master",
    violates: ["needless pause"],
    where: "KnownServers.#hasSeenOutage",
    anchor: "this.#outages.has(address)",
    replacement: "this.#outages.size > 0",
  },
  {
    // The first lock is sent beside the first reading, and a new process may have seen no outage.
    name: "the age of a server that was never read",
    violates: ["least age"],
    where: "CheckedServer.#mayBeYoung",
    anchor: ": !this.isRead",
    replacement: ": false",
  },
  {
    // A server is still young after its first reading.
    name: "the age of a server that was read",
    violates: ["least age"],
    where: "CheckedServer.#mayBeYoung",
    anchor: "$nowMs < this.#history.youngUntilMs",
    replacement: "false",
  },
  {
    // The uptime can show a second right after the start.
    name: "the time for holders after any start",
    violates: ["least age"],
    where: "LEAST_AGE_MS",
    anchor: "2 * POLL_MS",
    replacement: "0",
  },
  {
    // The time in which a master of a Cluster rejects keys is of no use to holders.
    name: "the later age of a Cluster's master",
    violates: ["least age"],
    where: "estimateYoungUntilMs",
    anchor: "? CLUSTER_START_MS",
    replacement: "? 0",
  },
  {
    // Reading the age takes a script longer than the lock itself.
    name: "the end of the doubt about a server's age",
    violates: ["needless delay"],
    where: "CheckedServer.#mayBeYoung",
    anchor: "$nowMs < this.#history.youngUntilMs",
    replacement: "true",
  },
  {
    // A holder of many locks may need seconds until it handles the reply.
    name: "the notice that a reading leaves",
    violates: ["keys first"],
    where: "CheckedServer.#readAndLeaveNotices",
    anchor: "this.#readUnlessRefused($key, $args)",
    replacement: "this.#readUnlessRefused($key)",
  },
  {
    // A notice is short, in case its holder dies.
    name: "the renewal of a notice",
    violates: ["keys first"],
    where: "ReturnNotice.#update",
    anchor: "this.#send(this.#route, $leftMs);",
    replacement: "",
  },
  {
    // The notice of many locks would outlive their return by seconds.
    name: "the removal of a notice",
    violates: ["surplus notice"],
    where: "ReturnNotice.#update",
    anchor: "this.#send(this.#route, 0);",
    replacement: "",
  },
  {
    // Keys that never come back must not stop all locks.
    name: "the limit of a notice",
    violates: ["surplus notice"],
    where: "ReturnNotice.keep",
    anchor: "+ MAX_PAUSE_MS",
    replacement: "+ Infinity",
  },
  {
    // A new process sends its first lock beside its first reading.
    name: "the look for a notice on a server that was never read",
    violates: ["keys first"],
    where: "CheckedServer.#mayHaveNotice",
    anchor: ": !this.isRead",
    replacement: ": false",
  },
  {
    // Holders can need much longer than a server is young.
    name: "the look for a notice after a server has come of age",
    violates: ["keys first"],
    where: "ServerHistory.noticesUntilMs",
    anchor: "+ MAX_PAUSE_MS",
    replacement: "",
  },
  {
    // A promoted replica is old, and the pause of a short TTL ends early.
    name: "the look for a notice after a failover",
    violates: ["keys first"],
    where: "ServerHistory.noticesUntilMs",
    anchor: "this.#replacedMs,",
    replacement: "",
  },
  {
    // Only the notice itself tells a new process of a failover.
    name: "the look for a notice that was met before",
    violates: ["keys first"],
    where: "ServerHistory.noticesUntilMs",
    anchor: ", this.#noticePollMs",
    replacement: "",
  },
  {
    // The option keeps a script from its shortest path.
    name: "the end of the look for a notice",
    violates: ["surplus notice"],
    where: "CheckedServer.#mayHaveNotice",
    anchor: "$nowMs < this.#history.noticesUntilMs",
    replacement: "true",
  },
  {
    // The key of a notice belongs to only one master.
    name: "the absence of notices in a Cluster",
    violates: ["surplus notice"],
    where: "ServerHistory.allowsNotices",
    anchor: "this.address === undefined &&",
    replacement: "",
  },
  {
    // Holders can remove their notice at any time.
    name: "the short sleep behind a notice",
    violates: ["surplus notice"],
    where: "ServerHistory.planNoticePoll",
    anchor: "Math.max(POLL_MS,",
    replacement: "Math.max(MAX_PAUSE_MS,",
  },
];

/** Rules by which an adapter pauses new locks after a restart or failover. They are in `packages/connection`. */
export const SERVER_CHECK: readonly Mutation[] = RULES.map((rule) => ({
  ...rule,
  name: `${rule.name} (server check)`,
  world: "server-check",
}));
