/**
 * The type of a value after `JSON.stringify` and `JSON.parse`. A Date, and everything else with `toJSON`, becomes what
 * that method returns. Objects lose their methods, and `undefined` in an array becomes `null`.
 */
export type Jsonified<Value> = unknown extends Value
  ? Value
  : Value extends { toJSON(...args: never): infer Replacement }
    ? JsonifiedMembers<Replacement>
    : JsonifiedMembers<Value>;

/** A branded string or number is an object, too, so primitives come first. */
type JsonifiedMembers<Value> = Value extends string | number | boolean
  ? Value
  : Value extends readonly unknown[]
    ? JsonifiedArray<Value>
    : Value extends object
      ? { [Key in keyof Value as KeyOfData<Key, Value[Key]>]: Jsonified<Value[Key]> }
      : Value;

/** Only tuples are mapped. The compiler expands a mapped array at once, which never ends for a recursive type. */
type JsonifiedArray<List extends readonly unknown[]> = List[number][] extends List
  ? List extends unknown[]
    ? JsonifiedElement<List[number]>[]
    : readonly JsonifiedElement<List[number]>[]
  : { [Index in keyof List]: Jsonified<List[Index]> };

type JsonifiedElement<Element> = unknown extends Element
  ? Element
  : Element extends undefined
    ? null
    : Jsonified<Element>;

/** `Key`, unless its member is a method. */
type KeyOfData<Key, Member> = Member extends (...args: never) => unknown ? never : Key;

/**
 * `unknown` if JSON may change the type, and `never` if it does not. For a type parameter the compiler cannot decide it,
 * and then nothing is assignable to it either.
 */
export type IfChangedByJson<Value> = unknown extends Value
  ? unknown
  : [Jsonified<Value>] extends [Value]
    ? never
    : unknown;
