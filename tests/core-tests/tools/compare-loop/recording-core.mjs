import * as core from "real-core";

export * from "real-core";

export const log = [];
const EVENTS = ["acquired", "refused", "waiting", "released", "lost"];

export class Redlock extends core.Redlock {
  constructor(nodes, options) {
    // The simulator records the scripts with a Redlock on the real clock.
    const note = (...what) =>
      options?.clock && log.push(JSON.stringify([options.clock.monotonicMs(), ...what]));
    const record = (node) =>
      new Proxy(node, {
        get(_, name) {
          if (typeof node[name] !== "function") return node[name];
          return (first, ...rest) => {
            note(node.name, name, first?.[0] === "EVAL" ? first.with(1, first[1].length) : first);
            return node[name](first, ...rest);
          };
        },
      });
    super(nodes.map(record), options);
    for (const name of EVENTS) this.on(name, (event) => note(name, event));
  }
}
