/** The place of an item in a {@link LinkedList}. */
export interface Link<Item> {
  item?: Item | undefined;
  previous: Link<Item>;
  next: Link<Item>;
}

/**
 * Items that come and go all the time, in the order of their arrival. A Set would keep them in memory until the next full
 * garbage collection, which doubles the core's CPU time with 64 locks at once: V8 replaces the table of a Set after
 * every few dozen changes, and the old tables live until that collection.
 */
export class LinkedList<Item> {
  /** Stands before the first link and after the last one. */
  readonly #end = {} as Link<Item>;
  #size = 0;

  constructor() {
    this.#end.previous = this.#end.next = this.#end;
  }

  get size(): number {
    return this.#size;
  }

  get isEmpty(): boolean {
    return this.#end.next === this.#end;
  }

  add(item: Item): Link<Item> {
    const link = { item, previous: this.#end.previous, next: this.#end };
    link.previous.next = link.next.previous = link;
    this.#size++;
    return link;
  }

  /** Does nothing the second time. */
  delete(link: Link<Item>): void {
    if (link.next === link) return;
    this.#size--;
    link.previous.next = link.next;
    link.next.previous = link.previous;
    link.previous = link.next = link;
    // V8 may have allocated the link in its old generation, where it would keep the item in memory.
    link.item = undefined;
  }

  toArray(): Item[] {
    const items: Item[] = [];
    for (let link = this.#end.next; link !== this.#end; link = link.next)
      items.push(link.item as Item);
    return items;
  }
}
