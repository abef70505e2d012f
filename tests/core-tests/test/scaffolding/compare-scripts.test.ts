// @ts-nocheck
// biome-ignore-all lint: scaffolding, which a later commit removes.
// Compares the scripts with those of PARENT on a real server. Each version builds its own calls, and has a database of
// its own. A prefix of each script replaces the server's time and expiry by virtual ones, and logs the commands.
import { execSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it } from "vitest";

const PARENT = "57a4ea8e";
const SEEDS = Number(process.env.SEEDS ?? 20);
const root = fileURLToPath(new URL("../../../../", import.meta.url));
const parent = `${root}.cache/parent/`;

const SHIM = `local real, NOW, LOG, given = redis, tonumber(ARGV[#ARGV]), {}, ARGV
local ARGV, KEYS = {unpack(given, 1, #given - 1)}, {unpack(KEYS)}
local function run(how, name, key, ...)
  local a = {...}
  LOG[#LOG + 1] = table.concat({name, key, ...}, ' ')
  if name == 'TIME' then return {tostring(math.floor(NOW / 1000)), tostring(NOW % 1000 * 1000 + 7)} end
  if name == 'INFO' then return key and real.call(name, key) or real.call(name) end
  if name == 'PTTL' then
    local at = real.call('HGET', '~expiry', key)
    return real.call('EXISTS', key) == 0 and -2 or at and at - NOW or -1
  end
  local result = real[how](name, key, ...)
  local ms = name == 'PEXPIRE' and result == 1 and a[1] or name == 'SET' and result and a[2] == 'PX' and a[3]
  if name == 'SET' and result or name == 'DEL' then real.call('HDEL', '~expiry', key) end
  if ms then real.call('PERSIST', key) real.call('HSET', '~expiry', key, string.format('%.0f', NOW + ms)) end
  return result
end
local redis = setmetatable({call = function(...) return run('call', ...) end,
  pcall = function(...) return run('pcall', ...) end}, {__index = real})
for _, key in ipairs(real.call('HKEYS', '~expiry')) do
  if real.call('EXISTS', key) == 0 or tonumber(real.call('HGET', '~expiry', key)) < NOW then
    real.call('DEL', key) real.call('HDEL', '~expiry', key)
  end
end
local isOk, reply = pcall(function()
`;
const DUMP = `
end)
if not isOk then reply = 'raised ' .. tostring(type(reply) == 'table' and reply.err or reply):gsub('.*user_script:%d+:', '') end
if type(reply) == 'table' then reply = 'error ' .. reply.err end
local data, keys = {}, real.call('KEYS', '[^~]*')
table.sort(keys)
for _, key in ipairs(keys) do
  local kind = real.call('TYPE', key).ok
  data[#data + 1] = {key, real.call('HGET', '~expiry', key), kind == 'string' and real.call('GET', key)
    or kind == 'hash' and real.call('HGETALL', key) or real.call('ZRANGE', key, 0, -1, 'WITHSCORES')}
end
return {reply or false, data, LOG}`;

let pool, versions;

async function load(base, isOld, db) {
  const files = `base/settings nodes/script primitives/mutex/mutex primitives/permit/permit primitives/reader/reader
    quorum/restart-guard waiting/lines waiting/place once/result-lock fencing/fence-guard
    ../../redis-semaphore/src/primitives/mutex ../../redis-semaphore/src/primitives/semaphore
    ${isOld ? "primitives/reader/reader-scripts election/leader-record election/counter/counter-scripts quorum/same-server ../../redis-semaphore/src/primitives/semaphore-scripts" : "lua/scripts.generated"}`;
  const m = {};
  for (const file of files.split(/\s+/)) Object.assign(m, await import(`${base}packages/core/src/${file}.ts`));
  const inline = (file, name) =>
    eval(new RegExp(`const ${name} = (\`[^\`]*\`)`).exec(readFileSync(`${base}packages/${file}.ts`, "utf8"))[1].replace("${CHECK_MARKER}", () => "${inline(file, 'CHECK_MARKER')}"));
  const other = async (name) => import(`${base}packages/${name}/src/lua/scripts.generated.ts`);
  const raw = isOld
    ? { list: m.LIST_READERS, announce: m.ANNOUNCE_WRITER, record: m.RECORD, leader: m.LEADER, campaign: m.CAMPAIGN, resign: m.RESIGN, elected: m.READ_LEADER, compare: m.COMPARE, leave: m.LEAVE, members: m.LIST,
        examine: inline("core/src/quorum/restart-guard", "EXAMINE"), drop: inline("drop-in/src/release", "RELEASE"),
        sizes: inline("cli/src/lock-status/count-permit-waiters", "FIND_SIZES"), last: inline("cli/src/lock-status/find-permits", "FIND_LAST") }
    : { list: m.READER_LIST, announce: m.READER_ANNOUNCE_WRITER, record: m.ELECTION_WRITE_RECORD, leader: m.ELECTION_READ_LEADER, campaign: m.COUNTER_ELECTION_CAMPAIGN, resign: m.COUNTER_ELECTION_RESIGN, elected: m.COUNTER_ELECTION_READ_LEADER, compare: m.NODES_COMPARE, members: (await other("redis-semaphore")).SEMAPHORE_LIST,
        examine: m.NODES_EXAMINE, drop: (await other("drop-in")).RELEASE, sizes: (await other("cli")).FIND_LINE_SIZES, last: (await other("cli")).FIND_LAST_PERMIT };
  return {
    m, isOld,
    client: new Redis(pool.servers[0].url, { db }),
    shas: new Map(),
    text: (call) => call.text ?? (isOld ? m.scriptText(call.lua) : call.script.lua),
    raw: (name, keys, args) => ({ [isOld ? "lua" : "script"]: raw[name], keys, args }),
    publishing: (call, channels) => ({ ...call, args: [...call.args, ...(isOld ? channels : m.publishOptions(channels))] }),
  };
}

beforeAll(async () => {
  mkdirSync(parent, { recursive: true });
  execSync(`git archive ${PARENT} packages/*/src | tar -x -C ${parent}`, { cwd: root });
  pool = await startServers(1);
  versions = [await load(parent, true, 0), await load(root, false, 1)];
});
afterAll(async () => {
  for (const { client } of versions) client.disconnect();
  await pool.stop();
});

function generator(seed) {
  let state = seed * 7919 + 1;
  const uniform = () => (state = (state * 48271) % 2147483647) / 2147483647;
  for (let i = 0; i < 5; i++) uniform();
  return { uniform, pick: (...all) => all[Math.floor(uniform() * all.length)] };
}

const node = { name: "node" };

/** Yields the same sequence of [label, time, call] for each version. */
function* sequence(v, family, seed) {
  const { m } = v;
  const { uniform, pick } = generator(seed);
  let now = 1_760_000_000_000;
  const settings = { ...m.resolveOptions({}), random: { uniform }, wakeUp: seed % 4 > 0, freeShare: pick(0, 0.5), fencing: family === "once" || seed % 3 === 0, restartGuard: seed % 5 < 2 && { maxTtlMs: 300, durable: seed % 2 } };
  const guard = (call) => (settings.restartGuard ? m.withRestartGuard(call, settings) : call);
  const setup = `300${seed % 2 ? "-durable" : ""}:`;
  const create = (id) => {
    const kind = family === "mixed" ? pick("mutex", "reader", "reader") : family;
    const sent = [];
    const nodeGroup = { nodes: [node], clock: { monotonicMs: () => now } };
    const lines = new m.Lines(nodeGroup);
    lines.identify(`process ${id}`);
    const primitive = kind === "reader" ? m.createReader("a", settings) : kind === "permit" ? m.createPermit("s", 3, settings) : new m.MutexPrimitive(kind === "several" ? pick(["a"], ["a", "b"], ["b", "c"], ["a", "b", "c"]) : ["a"], settings);
    return { kind, lines, primitive, place: new m.Place(lines, primitive, settings), value: `token${id}${pick("", ":owner")}` };
  };
  const clients = [0, 1, 2, 3, 4, 5].map(create);
  let ticket = 0;
  const result = (grants) => grants;
  for (let step = 0; step < 400; step++) {
    now += pick(0, 0, 1, 3, 10, 10, 30, 30, 80, uniform() < 0.1 ? pick(700, 6000, 40000) : 5);
    const id = pick(0, 1, 2, 3, 4, 5);
    const { kind, lines, primitive, place, value } = clients[id];
    const fence = settings.fencing ? now * 1000 + pick(0, 0, 0, 5, -50_000, -900_000, 2e7, -2e7) : undefined;
    const contents = { value, fence };
    const ttl = pick(40, 200, 1000, 5000);
    const emit = (label, call) => [`${kind} ${label}`, now, call];
    const plain = (text, keys) => ({ text, keys, args: [] });
    if (uniform() < 0.03) { yield emit("examine", v.raw("examine", ["restart-guard:lock:"], [pick(setup, setup, setup, "9:"), "300", pick("", "trust", "trust")])); continue; }
    if (uniform() < 0.02) {
      const line = m.Lines && (family === "permit" ? "lock:{s}#of3:line%7B%7D" : "lock:a:line{lock:a}");
      yield emit("damage", pick(
        plain("return redis.call('DEL', KEYS[1])", [pick(line, "lock:a", "restart-guard:lock:", "fence-4b6a:lock:a")]),
        plain("return redis.call('SET', KEYS[1], 'foreign', 'PX', 60) and 1", [pick(line, "lock:a", "fence-4b6a:lock:a", "term")]),
        plain("redis.call('DEL', KEYS[1]) redis.call('HSET', KEYS[1], 'a', 'b') return redis.call('PEXPIRE', KEYS[1], 60)", [line]),
        plain(`local t = redis.pcall('GET', KEYS[1]) return type(t) == 'string' and redis.call('SET', KEYS[1], ${pick("t:sub(1, -18)", "t:sub(1, 6) .. t:sub(7):reverse()")}, 'PX', 5000) and 1`, [line])));
      continue;
    }
    if (family === "others") {
      const members = [`m${id}_0`, `m${id}_1`].slice(0, 1 + (id % 2));
      const semaphore = m.createSemaphore("sem", "", 3, members, ttl);
      const mutex = m.createMutex("mutex", `id${id % 3}`);
      const how = pick("acquire", "acquire", "extend", "repair", "release", "remove", "read");
      const [label, call] = pick(
        [`semaphore ${how}`, semaphore[how](node, contents, ttl)], [`mutex ${how}`, mutex[how](node, contents, ttl)],
        [`semaphore ${how}`, semaphore[how](node, contents, ttl)], [`mutex ${how}`, mutex[how](node, contents, ttl)],
        ...[["members", ["sem", "{sem}:timeouts"], [`${ttl}`, "3"]], ["record", ["mutex", "term"], [pick(value, `id${id % 3}`), `t ${step}`, pick("0", "500")]], ["leader", ["mutex", "term"], []],
          ["campaign", ["count"], [`c${id % 2}`, pick("0", "0", "1", "2", "10"), "300"]], ["campaign", ["count"], [`c${id % 2}`, pick("0", "1", "9"), "300"]], ["resign", ["count"], [`c${id}`]], ["elected", ["count"], []],
          ["compare", ["test"], [`:${id}`, "50"]], ["drop", ["mutex", "test"], [pick(value, `:${id}`)]], ["sizes", ["sem", "mutex", "test"], []], ["last", ["mutex", "test"], []],
        ].map(([name, keys, args]) => [name, v.raw(name, keys, args)]));
      yield emit(label, call);
      continue;
    }
    if (family === "once") {
      const grants = pick("always", "without result", "without result", "never");
      const mutex = new m.MutexPrimitive(["a"], settings);
      const keys = [...mutex.read(node, contents).keys, "record"];
      const withRecord = (call, script, grants) => v.isOld
        ? { lua: v.results.withRecord(call.lua), keys, args: [...call.args, grants ?? "always"] }
        : { script, keys, args: [...call.args, ...(grants ? ["grants", grants] : [])] };
      const record = `${fence} ${pick(0, 100)} ${pick("", "payload")}`;
      const store = v.isOld ? { lua: v.results.STORE, keys, args: [value, "0", `${fence}`, record, `${ttl}`] }
        : { script: m.ONCE_STORE, keys, args: [value, "0", "token", `${fence}`, "record", record, "recordTtl", `${ttl}`] };
      const [label, call] = pick(["acquire", guard(withRecord(mutex.acquire(node, contents, ttl), m.ONCE_ACQUIRE, grants))],
        ["extend", withRecord(mutex.extend(node, contents, ttl), m.ONCE_EXTEND)], ["store", v.publishing(store, pick([], ["lock:a"]))]);
      yield emit(label, call);
      if (uniform() < 0.2) yield emit(label, call);
      continue;
    }
    const release = () => v.publishing(primitive.release(node, contents, pick(0, 0, 0, 0, 30)), pick([], primitive.channels, primitive.channels));
    const what = pick("take", "take", "take", "take", "take", "ticket", "ticket", "release", "release", "release", "undo", "pass", "extend", "repair", "read", "count", "leave", "more");
    if (what === "take" || what === "pass") yield emit(what, place[what](node, guard(primitive.acquire(node, contents, ttl))));
    else if (what === "ticket" && !place.hasTicket) {
      if (uniform() < 0.15) place.goFirst("");
      else place.update([{ line: Math.floor(uniform() * primitive.lines.length), ahead: 1, lastTicket: (ticket += pick(0, 1, 1)) }], "", pick(0, 3.5));
    } else if (what === "undo") yield emit(what, place.undo(node, release()));
    else if (what === "release") {
      const wrap = place.release(pick(0, 20, 150, 3000), pick(true, false));
      const call = release();
      yield emit(what, wrap?.(node, call) ?? call);
      if (uniform() < 0.3) clients[id] = create(id);
    } else if (what === "extend" || what === "repair" || what === "read") yield emit(what, primitive[what](node, contents, ttl));
    else if (what === "count") {
      const read = new m.MutexPrimitive(["a"], settings).read(node, { value: "nobody" });
      yield emit(what, v.isOld ? lines.wrap(node, read, primitive.lines, "count") : lines.addVisit(node, read, { lines: primitive.lines }));
    } else if (what === "leave" && place.hasTicket) {
      const waiter = place.take(node, primitive.acquire(node, contents, ttl));
      const keys = [primitive.key, ...waiter.keys.filter((key) => key.includes(":line"))];
      yield emit(what, v.isOld ? { lua: v.line.lineScript("return 0"), keys, args: ["", "leave", "0", ...waiter.args.slice(-3)] }
        : { script: m.LINE_LEAVE, keys, args: ["", "0", ...waiter.args.slice(waiter.args.indexOf("lines")), "action", "leave"] });
      clients[id] = create(id);
    } else if (what === "more" && kind === "reader") yield emit("list", v.raw("list", m.readerKeys(node, "lock:a"), ["\n"]));
    else if (what === "more" && family === "mixed") yield emit("announce", v.publishing(v.raw("announce", ["lock:a", m.waitingKey(node, "lock:a")], [value, pick("0", "100")]), pick([], ["lock:a"])));
  }
}

async function run(v, call, now) {
  const text = v.text(call);
  if (!v.shas.has(text)) v.shas.set(text, await v.client.script("LOAD", SHIM + text + DUMP));
  const [reply, data, log] = await v.client.evalsha(v.shas.get(text), call.keys.length, ...call.keys, ...call.args, now);
  return { outcome: { reply, data, messages: log.filter((line) => line.startsWith("PUBLISH")) }, log };
}

it.each(["mutex", "several", "permit", "mixed", "once", "others"])("old and new scripts agree: %s", async (family) => {
  versions[0].results = await import(`${parent}packages/core/src/once/result-scripts.ts`);
  versions[0].line = await import(`${parent}packages/core/src/waiting/line-script.ts`);
  const replies = new Set();
  const otherCommands = new Map();
  let steps = 0, messages = 0;
  for (let seed = 0; seed < SEEDS; seed++) {
    await versions[0].client.flushall();
    const [old, fresh] = versions.map((v) => [...sequence(v, family, seed)]);
    expect(fresh.length).toBe(old.length);
    for (const [at, [label, now, call]] of old.entries()) {
      const [a, b] = await Promise.all([run(versions[0], call, now), run(versions[1], fresh[at][2], now)]);
      if (JSON.stringify([a.outcome, call.keys]) !== JSON.stringify([b.outcome, fresh[at][2].keys]))
        expect([b.outcome, fresh[at][2].keys], `${seed} ${at} ${label} ${call.args} | ${fresh[at][2].args}`).toEqual([a.outcome, call.keys]);
      steps++;
      messages += a.outcome.messages.length;
      replies.add(String(a.outcome.reply).replace(/[0-9a-f]{40}|\d+/g, "N").replace(/tokenN(:owner)?/g, "T").slice(0, 30));
      const names = ({ log }) => log.map((line) => line.split(" ")[0]);
      const [removed, added] = [names(a), []];
      for (const name of names(b)) removed.includes(name) ? removed.splice(removed.indexOf(name), 1) : added.push(name);
      const change = `${label} -${removed} +${added}`;
      if (removed.length + added.length) otherCommands.set(change, (otherCommands.get(change) ?? 0) + 1);
    }
  }
  console.log(family, steps, "steps", messages, "messages", replies.size, "forms of reply", otherCommands);
});

it("fenceGuard returns the same text", () => {
  expect(versions[1].m.fenceGuard("return 1")).toBe(versions[0].m.fenceGuard("return 1"));
});

it.runIf(process.env.COSTS)("prints the server's costs", async () => {
  const rows = {};
  for (let round = 0; round < 6; round++) for (const v of versions) {
    const { m, client } = v;
    for (const name of ["free lock", "fenced lock", "permit", "refused tryAcquire", "line of 100"]) {
      await client.flushall();
      const settings = { ...m.resolveOptions({}), random: { uniform: () => 0.5 } };
      const primitive = name === "permit" ? m.createPermit("s", 10, settings) : new m.MutexPrimitive(["a"], settings);
      const place = (id) => { const lines = new m.Lines({}); lines.identify(`${id}`); const p = new m.Place(lines, primitive, settings); p.adopt(id); return p; };
      const pipeline = client.pipeline();
      const send = async (call) => { const text = v.text(call); if (!v.shas.has(`-${text}`)) v.shas.set(`-${text}`, await client.script("LOAD", text)); pipeline.evalsha(v.shas.get(`-${text}`), call.keys.length, ...call.keys, ...call.args); };
      const isHeld = /line|refused/.test(name);
      if (isHeld) await client.set("lock:a", "other", "PX", 60000);
      const waiters = Array.from({ length: name === "line of 100" ? 100 : 1 }, (_, id) => place(name === "line of 100" ? id + 1 : 0));
      for (let i = 0; i < (name === "line of 100" ? 200 : 500); i++) {
        const contents = { value: "token", fence: name === "fenced lock" ? Date.now() * 1000 + i * 1000 : undefined };
        const waiter = waiters[i % waiters.length];
        await send(waiter[name.startsWith("refused") ? "pass" : "take"](node, primitive.acquire(node, contents, 10000)));
        const release = v.publishing(primitive.release(node, contents, 0), primitive.channels);
        if (!isHeld) await send(waiter.release(5, false)?.(node, release) ?? release);
      }
      const cpu = async () => [...(await client.info("cpu")).matchAll(/used_cpu_(?:sys|user):(\S+)/g)].reduce((sum, [, s]) => sum + s * 1e6, 0);
      const before = await cpu();
      await pipeline.exec();
      const usec = ((await cpu()) - before) / (name === "line of 100" ? 200 : 500);
      const row = (rows[name] ??= { old: Infinity, new: Infinity });
      row[v.isOld ? "old" : "new"] = Math.min(row[v.isOld ? "old" : "new"], usec);
    }
  }
  console.log("microseconds of CPU per cycle, best of 6", rows);
});
