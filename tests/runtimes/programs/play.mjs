import { conformanceCases, lockScenarios, silenceCases } from "redlatch/testing/conformance";

/** Scenarios mostly wait. But if all of them ran at once, they would delay each other. */
const AT_ONCE = 6;

/** These scenarios need much CPU time or measure a delay, so nothing runs beside them. */
const ALONE = /^(many cycles|no update of|a semaphore never has|a waiter gets in soon)/;

/**
 * These scenarios send many commands, and each reply may take a quarter of the TTL. They never wait for a lease to
 * expire, so a long TTL costs no time. Do not raise it further: "many cycles" waits half of it for its keys to be
 * deleted, and those expire by themselves after 10 s.
 */
const MANY_COMMANDS = /^(many cycles|no update of|a semaphore never has)/;
const LONG_TTL_MS = 12_000;

/**
 * Runs all cases on the first node, and the scenarios on all nodes, some of them at the same time.
 *
 * With `casesOnly` it runs neither scenarios nor the cases for silent servers. This is for a cluster, of which only a
 * part could be made silent.
 *
 * @param connect - Creates `{ node, close }` from the settings of one server.
 */
export async function play(connect, { servers, context, casesOnly }) {
  const connections = await Promise.all(servers.map((server) => connect(server)));
  const nodes = connections.map(({ node }) => node);
  const results = [];
  const note = async ({ name }, run) => {
    const startedMs = performance.now();
    let fault;
    try {
      await run();
    } catch (error) {
      fault = String(error?.stack ?? error);
    }
    results.push({ name, tookMs: Math.round(performance.now() - startedMs), fault });
  };
  const send = (node, ...command) => {
    const { signal } = new AbortController();
    return node.send(command, { key: command[1], signal });
  };
  await Promise.all(nodes.map((node) => send(node, "EXISTS", "connected")));
  const [node] = nodes;
  const silence = (ms) => send(node, "CLIENT", "PAUSE", String(ms));
  for (const one of casesOnly ? conformanceCases : [...conformanceCases, ...silenceCases]) {
    await note(one, () => one.run(node, { silence }));
  }
  const scenarios = casesOnly ? [] : lockScenarios;
  const runScenario = (one) => {
    const ttlMs = MANY_COMMANDS.test(one.name) ? LONG_TTL_MS : context.ttlMs;
    return note(one, () => one.run(nodes, { ...context, ttlMs }));
  };
  const alone = scenarios.filter(({ name }) => ALONE.test(name));
  const others = scenarios.filter((one) => !alone.includes(one));
  const inLine = async () => {
    for (let one = others.shift(); one; one = others.shift()) await runScenario(one);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, inLine));
  for (const one of alone) await runScenario(one);
  await Promise.all(connections.map(({ close }) => close()));
  return results;
}
