export interface WaitingCommand {
  readonly sinceMs: number;
  /** Writes the command, or rejects it if there is still no connection. */
  dispatch(): void;
}

/** The commands that wait for a connection, oldest first. */
export class WaitingCommands {
  #commands: WaitingCommand[] = [];

  get count(): number {
    return this.#commands.length;
  }

  get isEmpty(): boolean {
    return this.#commands.length === 0;
  }

  get oldestSinceMs(): number | undefined {
    return this.#commands[0]?.sinceMs;
  }

  add(command: WaitingCommand): void {
    this.#commands.push(command);
  }

  dispatchAll(): void {
    this.dispatchOlderThan(Infinity);
  }

  dispatchOlderThan(timeMs: number): void {
    const due = this.#commands.filter(({ sinceMs }) => sinceMs < timeMs);
    this.#commands = this.#commands.filter(({ sinceMs }) => sinceMs >= timeMs);
    for (const command of due) command.dispatch();
  }
}
