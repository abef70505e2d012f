import { quorumSize } from "../base/tally.ts";

/*
 * Two clients exclude each other if every majority of one's nodes shares a node with every majority of the other's.
 * That is so if the lists have more nodes in common than may fail in both together. To find out, each node has a key
 * with the names of all nodes of its list, as the first client calls them.
 */

/** The names on a node, one per line: "" if it has none, undefined if it denies the key or has not answered. */
export type StoredList = string | undefined;

/** Pools and sentinels of node-redis have such names in every process, whatever their servers are. */
const isPlaceholder = (name: string): boolean => /^node-redis-\d+$/.test(name);

/** Only some adapters name the default port. */
const dropDefaultPort = (name: string): string => name.replace(/:6379\b/, "");

const countPlaceholders = (names: readonly string[]): number => names.filter(isPlaceholder).length;

/** How many nodes may fail. */
const spareNodes = ({ length }: readonly unknown[]): number => length - quorumSize(length);

const parse = (lists: readonly StoredList[]): string[][] =>
  lists.flatMap((list) => (list ? [list.split("\n")] : []));

/** Returns a stored list whose clients can hold the same lock as a client of `names`. Both arguments are by node. */
export function findConflict(
  names: readonly string[],
  lists: readonly StoredList[],
): readonly string[] | undefined {
  return parse(lists).find((others) => isInConflict(names, lists, others));
}

/** How many nodes store a list of this client's servers, in any spelling, whatever the silent nodes may answer. */
export function countOwnLists(names: readonly string[], lists: readonly StoredList[]): number {
  const worstCase = names.map((_, at) => lists[at] ?? "");
  return parse(lists).filter((others) => namesSameServers(names, worstCase, others)).length;
}

/**
 * Returns the list to store. An earlier spelling stays, unless ours identifies more servers. A list in conflict is
 * replaced only if a majority has ours, so that its clients are refused from then on.
 */
export function chooseList(
  names: readonly string[],
  lists: readonly StoredList[],
): string | undefined {
  if (findConflict(names, lists) && countOwnLists(names, lists) < quorumSize(names.length))
    return undefined;
  const earlier = parse(lists).filter((others) => namesSameServers(names, lists, others));
  return (earlier.at(-1) ?? names.toSorted()).join("\n");
}

/** Whether `others` is a spelling of this client's list that identifies at least as many servers. */
function namesSameServers(
  names: readonly string[],
  lists: readonly StoredList[],
  others: readonly string[],
): boolean {
  const isAsPrecise = countPlaceholders(others) <= countPlaceholders(names);
  return others.length === names.length && isAsPrecise && !isInConflict(names, lists, others);
}

function isInConflict(
  names: readonly string[],
  lists: readonly StoredList[],
  others: readonly string[],
): boolean {
  return countShared(names, lists, others) <= spareNodes(names) + spareNodes(others);
}

/** How many of our nodes may be among `others`. */
function countShared(
  names: readonly string[],
  lists: readonly StoredList[],
  others: readonly string[],
): number {
  const otherNames = others.map(dropDefaultPort);
  const isNamed = (name: string): boolean =>
    !isPlaceholder(name) && otherNames.includes(dropDefaultPort(name));
  const placeholders = countPlaceholders(others);
  // A list of the same length without a common name is taken for the same servers under other names.
  if (others.length === names.length && !placeholders && !names.some(isNamed)) return names.length;
  const list = others.join("\n");
  // A server may have another name here, or may not show its list. One that has lost its data keeps its name.
  const mayBeShared = (own: StoredList, at: number): boolean =>
    own === undefined || own === list || isNamed(names[at] as string);
  const unknown = lists.filter((own, at) => !mayBeShared(own, at));
  // A placeholder may stand for a server that has a newer list, or for a minority that has lost its data.
  const empty = unknown.filter((own) => own === "").length;
  const excused = Math.min(placeholders, unknown.length - (empty > spareNodes(names) ? empty : 0));
  return Math.min(names.length - unknown.length + excused, others.length);
}
