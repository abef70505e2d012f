/*
 * Names are resolved while compiling: a local is a slot in its function's frame. A local that an inner
 * function uses lives in a cell, so that both see one variable. Which locals those are is known only
 * after the whole chunk was read, hence the chunk is compiled a second time when there are any.
 */

/** What is known about a whole script. `captured` is kept after the first pass. */
export interface ChunkNotes {
  /** Local variables that inner functions use, by the order of their declaration. */
  readonly captured: Set<number>;
  declared: number;
}

/** A local variable. */
export interface Local {
  readonly kind: "local";
  readonly id: number;
  readonly slot: number;
  readonly inCell: boolean;
}

/** A local variable of an outer function. */
export interface Upvalue {
  readonly kind: "upvalue";
  readonly index: number;
}

/** The names in a function while it is compiled. */
export class FunctionScope {
  readonly notes: ChunkNotes;
  readonly outer: FunctionScope | undefined;
  /** The variables of the outer function from which the upvalues are taken when this function is created. */
  readonly origins: (Local | Upvalue)[] = [];
  /** The number of slots that a frame needs. */
  size = 0;
  readonly #upvalues = new Map<string, Map<Local | Upvalue, Upvalue>>();
  readonly #blocks: Map<string, Local>[] = [new Map()];

  constructor(notes: ChunkNotes, outer?: FunctionScope) {
    this.notes = notes;
    this.outer = outer;
  }

  /** Compiles something in a new block. */
  block<T>(compile: () => T): T {
    this.#blocks.push(new Map());
    try {
      return compile();
    } finally {
      this.#blocks.pop();
    }
  }

  declare(name: string): Local {
    const id = this.notes.declared++;
    const inCell = this.notes.captured.has(id);
    const local: Local = { kind: "local", id, slot: this.size++, inCell };
    this.#blocks[this.#blocks.length - 1]!.set(name, local);
    return local;
  }

  /** Finds the variable for a name. Returns undefined if it is global. */
  resolve(name: string): Local | Upvalue | undefined {
    for (let depth = this.#blocks.length - 1; depth >= 0; depth--) {
      const local = this.#blocks[depth]!.get(name);
      if (local) return local;
    }
    const origin = this.outer?.resolve(name);
    return origin && this.#upvalue(name, origin);
  }

  #upvalue(name: string, origin: Local | Upvalue): Upvalue {
    if (origin.kind === "local") {
      this.notes.captured.add(origin.id);
    }
    const known = this.#upvalues.getOrInsertComputed(name, () => new Map());
    return known.getOrInsertComputed(origin, () => {
      const index = this.origins.length;
      this.origins.push(origin);
      return { kind: "upvalue", index };
    });
  }
}
