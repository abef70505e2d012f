type ToJson = (this: unknown) => unknown;

/** Newer runtimes have values that stand for a given JSON text. */
const json: JSON & { isRawJSON?(value: object): value is { readonly rawJSON: string } } = JSON;

/**
 * Writes the same text as `JSON.stringify`, with two differences. It stops as soon as the text is too long, and it
 * throws where JSON would drop a function, or turn NaN into null and a Map or a Response into `{}`.
 *
 * A replacer cannot do this: it sees a Buffer only after `toJSON` has made an array of all its bytes.
 */
export class JsonWriter {
  readonly #maxLength: number;
  /** The objects and arrays that have been begun, and not yet ended. */
  readonly #ancestors: object[] = [];
  #text = "";
  #isTooLong = false;

  /** @param maxLength - In UTF-16 units. */
  constructor(maxLength: number) {
    this.#maxLength = maxLength;
  }

  /**
   * Returns the text, or undefined if it would be too long. Call it only once.
   *
   * @throws TypeError if the value is not JSON, and what its getters and `toJSON` methods throw.
   */
  write(value: object): string | undefined {
    try {
      this.#writeValue(this.#callToJson(value, ""));
      return this.#text;
    } catch (error) {
      if (this.#isTooLong) return undefined;
      throw error;
    }
  }

  #callToJson(value: unknown, key: string | number): unknown {
    const mayHaveMethod = Object(value) === value || typeof value === "bigint";
    if (!mayHaveMethod) return value;
    const { toJSON } = value as { readonly toJSON?: unknown };
    if (typeof toJSON !== "function") return value;
    if (this.#isLargeBuffer(value, toJSON as ToJson)) this.#stop();
    return toJSON.call(value, String(key));
  }

  /** A program's own `toJSON` may make little of many bytes, so this tries the method on none. */
  #isLargeBuffer(value: unknown, toJSON: ToJson): boolean {
    if (!ArrayBuffer.isView(value) || value.byteLength <= this.#maxLength) return false;
    const empty = (value as Partial<Uint8Array>).subarray?.(0, 0);
    return empty !== undefined && Array.isArray(Object(toJSON.call(empty)).data);
  }

  #writeValue(value: unknown): void {
    if (typeof value === "string") this.#writeString(value);
    else if (typeof value === "boolean" || value === null) this.#append(String(value));
    else if (Number.isFinite(value)) this.#append(String(value));
    else if (isContainer(value)) this.#writeContainer(value);
    else if (isBoxed(value)) this.#writeValue(value.valueOf());
    else throw new TypeError("JSON has no such type");
  }

  #writeString(text: string): void {
    this.#checkRoom(text.length);
    this.#append(JSON.stringify(text));
  }

  #writeContainer(value: object): void {
    if (this.#ancestors.includes(value)) throw new TypeError("JSON has no cycles");
    this.#ancestors.push(value);
    if (Array.isArray(value)) this.#writeElements(value);
    else if (json.isRawJSON?.(value)) this.#append(value.rawJSON);
    else this.#writeProperties(value as Record<string, unknown>);
    this.#ancestors.pop();
  }

  #writeElements(array: readonly unknown[]): void {
    this.#append("[");
    const { length } = array;
    for (let index = 0; index < length; index++) {
      if (index > 0) this.#append(",");
      this.#writeValue(this.#callToJson(array[index], index) ?? null);
    }
    this.#append("]");
  }

  #writeProperties(object: Readonly<Record<string, unknown>>): void {
    this.#append("{");
    let isFirst = true;
    for (const key of Object.keys(object)) {
      const value = this.#callToJson(object[key], key);
      if (value === undefined) continue;
      if (!isFirst) this.#append(",");
      isFirst = false;
      this.#writeString(key);
      this.#append(":");
      this.#writeValue(value);
    }
    this.#append("}");
  }

  #append(text: string): void {
    this.#checkRoom(text.length);
    this.#text += text;
  }

  #checkRoom(length: number): void {
    if (this.#text.length + length > this.#maxLength) this.#stop();
  }

  #stop(): never {
    this.#isTooLong = true;
    throw new RangeError("the text is too long");
  }
}

function isContainer(value: unknown): value is object {
  const tag = Object.prototype.toString.call(value);
  return tag === "[object Object]" || tag === "[object Array]";
}

function isBoxed(value: unknown): value is object {
  const tag = Object.prototype.toString.call(value);
  return tag === "[object String]" || tag === "[object Boolean]";
}
