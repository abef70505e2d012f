import type { Acquisition, RedisNode, SendOptions, ServerCheck } from "../base/redis-node.ts";
import type { ScriptForm } from "./script.ts";

/** What a driver receives in addition to a command. */
export class CommandOptions implements SendOptions {
  readonly key: string;
  acquisition: Acquisition | undefined;
  serverCheck: ServerCheck | undefined;
  checksSilence: boolean | undefined;
  /** Called when a command is sent again, because the node did not know its script. */
  onResend: (() => void) | undefined;
  #keepsSerials = false;
  /** By node. Usually no command is sent after `keepSerials`, and there is no map. */
  #serials: Map<RedisNode, number> | undefined;
  #controller: AbortController | undefined;
  #reason: Error | undefined;

  constructor(key: string) {
    this.key = key;
  }

  /** Created on demand, because most drivers ignore it. */
  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#reason) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  /** How to send the script with this hash. */
  chooseForm(_sha: string): ScriptForm {
    return "hash";
  }

  /** Called when the node has run the script with this hash. */
  noteRun(_sha: string, _form: ScriptForm): void {}

  /** Called when the node has replied NOSCRIPT. */
  noteUnknownScript(): void {}

  /** Called when a command is passed to the driver. */
  noteSend(node: RedisNode, serial: number): void {
    if (!this.#keepsSerials) return;
    this.#serials ??= new Map();
    this.#serials.set(node, serial);
  }

  /** Remembers the serial numbers of all further commands: those that were held back, or are sent again. */
  keepSerials(): void {
    this.#keepsSerials = true;
  }

  /** The serial number of the latest such command to a node. */
  findSerial(node: RedisNode): number | undefined {
    return this.#serials?.get(node);
  }

  /** Aborts the signal, because nobody needs the reply any more. */
  abort(reason: Error = new Error("the answer is late")): void {
    this.#reason ??= reason;
    this.#controller?.abort(reason);
  }
}
