// A layout describes the modules of an application. An import is "locks", "queue", "global queue", "promised queue",
// "shared queue" or another module. All imports of "shared queue" are the same module. `imports` stand in the @Module()
// decorator, and `dynamic` are the imports of a dynamic module. The processor belongs to the module that imports the
// queue, unless `hasProcessor` is false.
//
// A module `X` exports "XService". It `injects` such services, "queue", "locks" or "registrar". The root's `factory` has
// the `imports` and `inject` of RedlockModule.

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

const worker = mail({ imports: ["shared queue"] });
const producer = (name, more) => ({
  name,
  imports: ["shared queue"],
  injects: ["queue"],
  hasProcessor: false,
  ...more,
});
const events = (more) => producer("Events", { isGlobal: true, ...more });
const relay = producer("Relay");
const usesRelay = { imports: [relay], injects: ["RelayService"] };
const injecting = (imports, factory) => ({ ...app(imports), factory });
const QUEUE = { imports: ["shared queue"], inject: ["queue"] };
/** Like `TypeOrmModule.forRoot()`, this is a dynamic module that imports the global module with the connection. */
const database = (more) => ({
  name: "Database",
  imports: [],
  dynamic: [
    { name: "DatabaseCore", imports: [], dynamic: [], isGlobal: true, isDatabase: true, ...more },
  ],
});
const billing = { name: "Billing", imports: [], isGlobal: true, injects: ["locks"] };
const settings = { name: "Settings", imports: [], isGlobal: true };

/** From Nest 12.8 on, these stop the queue after RedlockModule. In `@nestjs/bull`, the queue is also the worker. */
export const LATE_QUEUE = {
  "the factory injects the queue": injecting([database(), "locks", worker], QUEUE),
  "the factory injects from a module that injects the queue": injecting(["locks", worker], {
    imports: [relay, settings],
    inject: ["SettingsService", "RelayService"],
  }),
  "the factory injects from a later global module": injecting(["locks", events(), worker], {
    inject: ["EventsService"],
  }),
  "the factories of two imports inject the queue": injecting(["locks", core(), worker], QUEUE),
  "an earlier global module injects the queue": app([events(), "locks", worker]),
  "an earlier global module injects it into a property": app([
    events({ via: "property" }),
    "locks",
    worker,
  ]),
  "an earlier global module injects it into a controller": app([
    events({ via: "controller" }),
    "locks",
    worker,
  ]),
  "an earlier global module injects it through another module": app([
    events(usesRelay),
    "locks",
    worker,
  ]),
  "an earlier global module has the processor": app([events({ hasProcessor: true }), "locks"]),
  "the database injects the queue": app([
    database({ imports: ["shared queue"], injects: ["queue"], hasProcessor: false }),
    "locks",
    worker,
  ]),
  "the database injects from a later global module that injects the queue": app([
    settings,
    database({ injects: ["SettingsService", "EventsService"] }),
    "locks",
    events(),
    worker,
  ]),
  "a dynamic root imports a global module that injects the queue": app(
    [database(), "locks", worker],
    [events()],
  ),
  "both the factory and an earlier global module inject it": injecting(
    [events(), "locks", worker],
    QUEUE,
  ),
  "a global root injects the queue": producer("AppModule", {
    imports: ["locks", "shared queue", worker],
    isGlobal: true,
  }),
};

/** These look similar, but stop the worker first. */
export const EARLY_QUEUE = {
  "a later global module injects the queue": app([database(), "locks", billing, events(), worker]),
  "a later global module has the processor": app(["locks", events({ hasProcessor: true })]),
  "a module that is not global injects the queue": app([database(), "locks", relay, worker]),
  "an earlier global module injects the locks before the queue": app([
    events({ injects: ["locks", "queue"] }),
    "locks",
    worker,
  ]),
  "an earlier global module registers the queue again": app([
    events({ imports: ["queue"] }),
    "locks",
    worker,
  ]),
  "the factory injects settings": injecting([settings, "locks", worker], {
    inject: ["SettingsService"],
  }),
  "the factory only imports the queue": injecting(["locks", worker], { imports: ["shared queue"] }),
};

/** The provider of `@nestjs/bullmq` that starts the workers is in the module that stops them. */
export const INJECTED_REGISTRAR = injecting(["locks", worker], { inject: ["registrar"] });

export const DATABASE_LAYOUTS = {
  advised: app([database(), "locks", billing]),
  afterRedlockModule: app(["locks", database()]),
  afterLockingModule: app([billing, database(), "locks"]),
  usesLocks: app([database({ injects: ["locks"] }), "locks"]),
  injectsFromLockingModule: app([database({ injects: ["BillingService"] }), "locks", billing]),
  globalRootUsesLocks: { ...app([database(), "locks"]), isGlobal: true, injects: ["locks"] },
  globalRootImportsLockingModule: { ...app([database(), "locks", billing]), isGlobal: true },
  inDynamicRoot: app([], [database(), "locks"]),
  inDynamicModule: app([core({ imports: [], dynamic: [database(), "locks"] })]),
  locksFirstInDynamicRoot: app([database()], ["locks"]),
  lockingModuleInDynamicRoot: app([], [core({ imports: [database(), "locks"] }), billing]),
};

/** With `@nestjs/bullmq`, Nest finds the module that stops the workers before RedlockModule in these layouts. */
export const REFUSED_DATABASE_LAYOUTS = {
  staticRoot: app(["queue", database(), "locks"]),
  queueInDynamicRoot: app([database(), "locks"], ["queue"]),
  allInDynamicRoot: app([], ["queue", database(), core(), billing]),
  wrappedDatabaseInDynamicRoot: app(["locks"], [outer(database()), "queue"]),
};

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

/** Every layout with a queue also has its processor. */
export const hasWorker = (layout) =>
  listModules(layout).some(({ imports, dynamic = [] }) => [...imports, ...dynamic].some(isQueue));

const PLACE =
  /put (?:your database module first and )?RedlockModule (second|last), directly in the imports of the @Module\(\) decorator of (\w+), and import RedlockModule nowhere else/;
const DYNAMIC =
  /move all imports of the dynamic module \{ module: (\w+), imports \} to its @Module\(\) decorator/;
const PROCESSORS = /move the @Processor classes of (\w+) into a module that it imports/;
const INJECT = /remove (.+?) from the inject option of RedlockModule/;
const GLOBAL =
  /make (\w+) non-global, and move what it exports into a global module that it imports/;
const DATABASE =
  /The database module and the modules that it injects from must not use locks or queues/;
const DATABASE_INJECTS = /DatabaseCore \(injects (\w+Service) from (\w+)\)/;

const hasDatabase = (item) =>
  typeof item !== "string" && listModules(item).some(({ isDatabase }) => isDatabase);

/** Takes the queue out of the database module, and moves the service that the message names into a new module. */
function separateDatabase(find, message) {
  const database = find("DatabaseCore");
  const [, service, host] = DATABASE_INJECTS.exec(message) ?? [];
  database.imports = database.imports.filter((item) => !isQueue(item));
  database.injects = (database.injects ?? []).filter(
    (token) => token !== "queue" && token !== service,
  );
  if (!service) return;
  find(host).imports.push({ name: "Extracted", imports: [], isGlobal: true });
  database.injects.push("ExtractedService");
}

/** Returns the layout of a user who has done exactly what the error says. */
export function followAdvice(layout, message) {
  if (!INJECT.test(message) && !PLACE.test(message))
    throw new Error(`This error has no advice: ${message}`);
  const changed = remove(layout, (item) => item === "locks" && PLACE.test(message));
  const find = (wanted) => listModules(changed).find(({ name }) => name === wanted);

  const [, names] = INJECT.exec(message) ?? [];
  if (names) {
    const tokens = names
      .replace(/BullQueue_[\w-]+/, "queue")
      .replace("BullRegistrar", "registrar")
      .split(", ");
    const inject = changed.factory.inject.filter((token) => !tokens.includes(token));
    changed.factory = { ...changed.factory, inject };
  }
  const [, global] = GLOBAL.exec(message) ?? [];
  if (global) {
    find(global).isGlobal = false;
    find(global).imports.unshift(events());
  }
  const [, parent] = PROCESSORS.exec(message) ?? [];
  if (parent) {
    find(parent).hasProcessor = false;
    find(parent).imports.push({ name: "WorkerModule", imports: [], hasProcessor: true });
  }
  const [, dynamic] = DYNAMIC.exec(message) ?? [];
  if (dynamic) find(dynamic).imports.push(...find(dynamic).dynamic.splice(0));
  if (DATABASE.test(message) && hasDatabase(changed)) separateDatabase(find, message);

  const [, position, root] = PLACE.exec(message) ?? [];
  if (!position) return changed;
  const { imports } = find(root);
  const databases = imports.filter(hasDatabase);
  const others = imports.filter((item) => !databases.includes(item));
  find(root).imports =
    position === "last" ? [...imports, "locks"] : [...databases, "locks", ...others];
  return changed;
}
