// A layout describes the modules of an application. An import is "locks", "queue", "global queue", "promised queue" or
// another module. `imports` stand in the @Module() decorator, and `dynamic` are the imports of a dynamic module. The
// processor belongs to the module that imports the queue.

const app = (imports, dynamic) => ({ name: "AppModule", imports, dynamic });
const mail = (more) => ({ name: "MailModule", imports: ["queue"], ...more });
const core = (more) => ({ name: "CoreModule", imports: ["locks"], ...more });
const outer = (module) => ({ name: `Outer${module.name}`, imports: [module] });

/** Each function gets one that puts two imports in either order. */
const LAYOUTS = {
  flat: (order) => app(order("locks", "queue")),
  "feature module": (order) => app(order("locks", mail())),
  "dynamic root": (order) => app([], order("locks", "queue")),
  "half dynamic root": (order) => app(...order(["locks"], ["queue"])),
  "dynamic feature module in a dynamic root": (order) =>
    app(...order(["locks"], [mail({ imports: [], dynamic: ["queue"] })])),
  "nested locks": (order) => app(order(core(), "queue")),
  "deeply nested locks": (order) => app(order(outer(outer(core())), mail())),
  "dynamic parent of the locks": (order) =>
    app(order(core({ imports: [], dynamic: ["locks"] }), "queue")),
  "global parents": (order) => app(order(core({ isGlobal: true }), mail({ isGlobal: true }))),
  "global root": (order) => ({ ...app(order("locks", "queue")), isGlobal: true }),
  "global queue": (order) => app(order("locks", "global queue")),
  "promised queue in a dynamic root": (order) => app([], order("locks", "promised queue")),
  "second import of the locks": (order) => app([...order("locks", "queue"), core()]),
  "wrapped root, as in a test": (order) => outer(app(order("locks", "queue"))),
  "wrapped dynamic root": (order) => outer(app(...order(["locks"], ["queue"]))),
};

export const listLayouts = () =>
  Object.entries(LAYOUTS).flatMap(([name, create]) => [
    [`${name}, locks before queue`, create((a, b) => [a, b])],
    [`${name}, queue before locks`, create((a, b) => [b, a])],
  ]);

export const isQueue = (item) => typeof item === "string" && item.endsWith("queue");

/** Returns a copy of a layout without the imports that match. */
export function remove(module, matches) {
  const copy = (list) =>
    list
      ?.filter((item) => !matches(item))
      .map((item) => (typeof item === "string" ? item : remove(item, matches)));
  return { ...module, imports: copy(module.imports), dynamic: copy(module.dynamic) };
}

const listModules = (module) => [
  module,
  ...[...module.imports, ...(module.dynamic ?? [])]
    .filter((item) => typeof item !== "string")
    .flatMap(listModules),
];

const PLACE =
  /put RedlockModule (first|last), directly in the imports of (?:the @Module\(\) decorator of (\w+)|the dynamic module \{ module: (\w+), imports \}), and import it nowhere else/;
const PROCESSORS = /move the @Processor classes of (\w+) into a module that it imports/;

/** Returns the layout of a user who has done exactly what the error says. */
export function followAdvice(layout, message) {
  const [, position, decorated, dynamic] = PLACE.exec(message) ?? [];
  if (!position) throw new Error(`This error has no advice: ${message}`);
  const changed = remove(layout, (item) => item === "locks");
  const find = (wanted) => listModules(changed).find(({ name }) => name === wanted);

  const [, parent] = PROCESSORS.exec(message) ?? [];
  if (parent) {
    find(parent).hasMovedProcessor = true;
    find(parent).imports.push({ name: "WorkerModule", imports: [], hasProcessor: true });
  }
  const list = decorated ? find(decorated).imports : find(dynamic).dynamic;
  if (position === "first") list.unshift("locks");
  else list.push("locks");
  return changed;
}
