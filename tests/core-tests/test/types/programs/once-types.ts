// Has to compile, and is never run. Each `@ts-expect-error` marks a mistake that the compiler has to find.
import {
  forget,
  type OnceOptions,
  type OnceResult,
  once,
  type Redlock,
  type Work,
} from "@redlatch/core";

declare const redlock: Redlock;
const KEEP = { keepMs: 1_000 };

type IsSame<A, B> = [A] extends [B]
  ? [B] extends [A]
    ? 0 extends 1 & A
      ? false
      : true
    : false
  : false;
declare function expectType<Expected>(): <Actual>(
  result: Promise<OnceResult<Actual>>,
  ...isSame: IsSame<Actual, Expected> extends true ? [] : [never]
) => void;
declare function returning<Value>(): () => Promise<Value>;

interface Token {
  text: string;
  expiresIn: number;
  scopes?: readonly string[];
}
interface Row {
  readonly id: number;
  createdAt: Date;
  deletedAt: Date | null;
  seenAt?: Date;
  visits: { at: Date }[];
}
interface StoredRow {
  readonly id: number;
  createdAt: string;
  deletedAt: string | null;
  seenAt?: string;
  visits: { at: string }[];
}
declare class Account {
  balance: number;
  isEmpty(): boolean;
}
declare class Money {
  cents: bigint;
  toJSON(): { amount: string };
}
interface Tree {
  name: string;
  children: Tree[];
}
interface History {
  at: Date;
  earlier?: History[];
}
type JsonColumn = string | number | boolean | null | JsonColumn[] | { [key: string]: JsonColumn };
type Id = string & { readonly brand: unique symbol };

export async function valuesThatJsonKeeps() {
  expectType<string>()(once(redlock, "a", KEEP, () => "text"));
  expectType<Token>()(once(redlock, "a", KEEP, returning<Token>()));
  expectType<Token | undefined>()(once(redlock, "a", KEEP, returning<Token | undefined>()));
  expectType<void>()(once(redlock, "a", KEEP, async () => {}));
  expectType<unknown>()(once(redlock, "a", KEEP, returning<unknown>()));
  expectType<Tree>()(once(redlock, "a", KEEP, returning<Tree>()));
  expectType<JsonColumn>()(once(redlock, "a", KEEP, returning<JsonColumn>()));
  expectType<[Id, number?]>()(once(redlock, "a", KEEP, returning<[Id, number?]>()));
  expectType<Record<string, unknown>>()(
    once(redlock, "a", KEEP, returning<Record<string, unknown>>()),
  );
  expectType<number>()(once(redlock, "a", KEEP, (lease) => lease.fencingToken));
  expectType<Token>()(once<Token>(redlock, "a", KEEP, returning<Token>()));
  const parsed = await once(redlock, "a", KEEP, () => JSON.parse("{}"));
  parsed.value.anything;
  await once(redlock, "a", KEEP, () => Promise.reject(new Error("failed")));
  await once(redlock, "a", KEEP, () => new Map([["a", 1]]));
  const literal: OnceResult<{ state: "paid" }> = await once(redlock, "a", KEEP, () => ({
    state: "paid",
  }));
  return literal;
}

export async function valuesThatJsonChanges() {
  expectType<string>()(once(redlock, "a", KEEP, () => new Date()));
  expectType<StoredRow>()(once(redlock, "a", KEEP, returning<Row>()));
  expectType<StoredRow>()(once<Row>(redlock, "a", KEEP, returning<Row>()));
  expectType<StoredRow[] | null>()(once(redlock, "a", KEEP, returning<Row[] | null>()));
  expectType<{ at: string }>()(
    once(redlock, "a", KEEP, async ({ deadline }) => ({ at: new Date(deadline) })),
  );
  expectType<{ balance: number }>()(once(redlock, "a", KEEP, returning<Account>()));
  expectType<{ amount: string }>()(once(redlock, "a", KEEP, returning<Money>()));
  expectType<[number, string]>()(once(redlock, "a", KEEP, returning<[number, Date]>()));
  expectType<(number | null)[]>()(once(redlock, "a", KEEP, returning<(number | undefined)[]>()));
  expectType<Record<string, string>>()(once(redlock, "a", KEEP, returning<Record<string, Date>>()));
  expectType<{ at: string; data: JsonColumn }>()(
    once(redlock, "a", KEEP, returning<{ at: Date; data: JsonColumn }>()),
  );
  const { value } = await once(redlock, "a", KEEP, returning<History>());
  value.earlier?.[0]?.at.toUpperCase();
  // @ts-expect-error It is a string.
  value.at.getTime();
}

export async function cached<Value>(key: string, load: () => Promise<Value>): Promise<Value> {
  return (await once(redlock, key, KEEP, load)).value;
}

export function wrapped<Value>(
  options: OnceOptions,
  work: Work<Value, true>,
): Promise<OnceResult<Value>> {
  return once(redlock, "a", { ...options, keepMs: options.keepMs * 2 }, work);
}

export async function rows<Entry extends { id: number }>(
  load: () => Entry[],
): Promise<{ all: Entry[] }> {
  const { value } = await once(redlock, "a", KEEP, (_lease) => ({ all: load() }));
  return value;
}

export async function expiring<Value>(
  load: () => Promise<Value>,
  keepMs: (value: Value) => number,
): Promise<Value> {
  return (await once(redlock, "a", { keepMs }, load)).value;
}

export async function keepMsAsFunction() {
  const fetchToken = returning<Token>();
  expectType<Token>()(once(redlock, "a", { keepMs: (token) => token.expiresIn * 900 }, fetchToken));
  expectType<Token>()(
    once(redlock, "a", { keepMs: (token) => token.expiresIn * 900 }, (_lease) => fetchToken()),
  );
  expectType<Token>()(
    once(redlock, "a", { keepMs: (token: Token) => token.expiresIn }, (_lease) => fetchToken()),
  );
  expectType<StoredRow>()(
    once(redlock, "a", { keepMs: (row) => row.createdAt.getTime() }, returning<Row>()),
  );
  // @ts-expect-error A token has no such property.
  await once(redlock, "a", { keepMs: (token) => token.expires }, fetchToken);
  // @ts-expect-error The work returns no row.
  await once(redlock, "a", { keepMs: (row: Row) => row.id }, fetchToken);
  // @ts-expect-error It has to return a number.
  await once(redlock, "a", { keepMs: (token) => token.text }, fetchToken);
  await forget(redlock, "a", { value: undefined, waitMs: 0 });
}

type Outcome<Value> = { value: Value } | { error: string };

export async function genericMembers<Value>(
  load: () => Value,
  attempt: () => Outcome<Value>,
): Promise<Value[]> {
  const boxed = await once(redlock, "a", KEEP, () => ({ data: load() }));
  const dated = await once(redlock, "a", KEEP, () => ({ data: load(), at: new Date() }));
  const { value: outcome } = await once(redlock, "a", KEEP, attempt);
  return [boxed.value.data, dated.value.data, "error" in outcome ? load() : outcome.value];
}

type Sum = number | [Sum, Sum];
declare class Secretive {
  private secret: string;
  id: number;
}

export async function unusualTypes() {
  expectType<Sum>()(once(redlock, "a", KEEP, returning<Sum>()));
  expectType<Secretive>()(once(redlock, "a", KEEP, returning<Secretive>()));
  expectType<StoredRow[]>()(once(redlock, "a", KEEP, returning<Row[] & { count: number }>()));
  const { value } = await once(
    redlock,
    "a",
    KEEP,
    returning<{ id: number } | { id: number; at: Date }>(),
  );
  // @ts-expect-error It is a string, also in only one member of a union.
  if ("at" in value) value.at.getTime();
}
