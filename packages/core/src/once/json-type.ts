/**
 * The type of a value after `JSON.stringify` and `JSON.parse`. A Date, and everything else with `toJSON`, becomes what
 * that method returns. Objects lose their methods, and `undefined` in an array becomes `null`.
 *
 * The type does not show that JSON loses the getters of a class.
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
type JsonifiedArray<List extends readonly unknown[]> = number extends List["length"]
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

/** `Value` with `never` in place of each part that JSON changes. Renames no keys, so that type parameters stay visible. */
type PlainParts<Value> = unknown extends Value
  ? Value
  : Value extends { toJSON(...args: never): unknown } | ((...args: never) => unknown)
    ? never
    : Value extends string | number | boolean
      ? Value
      : Value extends readonly unknown[]
        ? readonly PlainParts<Exclude<Value[number], undefined>>[]
        : Value extends object
          ? { [Key in keyof Value]: PlainParts<Value[Key]> }
          : Value;

/**
 * `unknown` if JSON changes the type or a member of its union, and `never` if it does not. If the type contains a type
 * parameter, the compiler cannot decide the two comparisons, and nothing is assignable to the result either.
 */
export type IfChangedByJson<Value> = unknown extends Value
  ? unknown
  : Value extends unknown
    ? [Value] extends [PlainParts<Value>]
      ? never
      : [Value] extends [AnyParts<Value>]
        ? unknown
        : never
    : never;

/** The same as `Value`, but the compiler can tell that only if it contains no type parameter. */
type AnyParts<Value> = Value extends string | number | boolean | ((...args: never) => unknown)
  ? Value
  : Value extends readonly unknown[]
    ? readonly AnyParts<Value[number]>[]
    : Value extends object
      ? { [Key in keyof Value]: AnyParts<Value[Key]> }
      : Value;
