import { HiddenField } from "./hidden-field.ts";

/**
 * Public properties with a getter and a setter, which `console.log` and the report of an uncaught error do not call.
 * JSON, copies and comparisons see normal properties.
 *
 * All owners share these functions. With the core's `hideFromLogs` each gets its own, which makes it a slow object: a
 * lock of `@redlatch/redlock` then took 40 % more CPU time.
 */
export class HiddenProperties<Values extends object> {
  readonly #values = new HiddenField<Values>();
  readonly #accessors: readonly { name: keyof Values; descriptor: PropertyDescriptor }[];

  constructor(...names: (keyof Values)[]) {
    this.#accessors = names.map((name) => ({ name, descriptor: describe(this.#values, name) }));
  }

  /** Adds the properties to an object. A class should only `declare` them: replacing a field also makes it slow. */
  define<Owner extends object>(owner: Owner, values: Values): Owner & Values {
    this.#values.set(owner, values);
    for (const { name, descriptor } of this.#accessors)
      Object.defineProperty(owner, name, descriptor);
    return owner as Owner & Values;
  }
}

const describe = <Values>(values: HiddenField<Values>, name: keyof Values): PropertyDescriptor => ({
  get() {
    return values.get(this)[name];
  },
  set(value) {
    values.get(this)[name] = value;
  },
  enumerable: true,
  configurable: true,
});
