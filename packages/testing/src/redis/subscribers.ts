/** Receives a message. The core passes listeners without an argument. */
export type MessageListener = (message: string) => void;

/** The subscribers of a node's channels. */
export class Subscribers {
  readonly #channels = new Map<string, Set<{ readonly listener: MessageListener }>>();

  add(channel: string, listener: MessageListener): () => void {
    // A new object for each subscription, so that a listener that subscribes twice is called twice.
    const subscription = { listener };
    const subscriptions = this.#channels.getOrInsertComputed(channel, () => new Set());
    subscriptions.add(subscription);
    return () => {
      subscriptions.delete(subscription);
      if (subscriptions.size === 0 && this.#channels.get(channel) === subscriptions) {
        this.#channels.delete(channel);
      }
    };
  }

  /** Delivers a message in a microtask, never within the command that published it. Returns the number of receivers. */
  publish(channel: string, message: string): number {
    const subscriptions = this.#channels.get(channel);
    for (const subscription of subscriptions ?? []) {
      Promise.resolve().then(() => {
        if (subscriptions?.has(subscription)) subscription.listener(message);
      });
    }
    return subscriptions?.size ?? 0;
  }

  /** The number of subscriptions to all channels. */
  get size(): number {
    let size = 0;
    for (const subscriptions of this.#channels.values()) size += subscriptions.size;
    return size;
  }
}
