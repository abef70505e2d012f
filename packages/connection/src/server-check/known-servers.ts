import { GRACE_MS } from "../time-limits.ts";
import { NEVER_PROMOTED, type Run } from "./reading.ts";
import { type Contact, ServerHistory } from "./server-history.ts";

/** The servers of one node, by their addresses. Only a Cluster has several. They outlive the node's connections. */
export class KnownServers {
  /** The key of the first reading. Later ones use it, too, because a proxy chooses its server by the key. */
  key: string | undefined;
  /** Whether the server has refused the last reading, so that scripts need not ask. */
  isUnreadable = false;
  readonly #histories = new Map<string, ServerHistory>();

  find(address: string): ServerHistory {
    if (!this.#histories.has(address)) this.#histories.set(address, new ServerHistory());
    return this.#histories.get(address) as ServerHistory;
  }

  /**
   * The options with which a script abstains if its server may have replaced another one after `sinceMs`. They serve
   * until `contact` has its first reading, and may suspect too much.
   */
  suspectChange(address: string, contact: Contact, sinceMs: number): string[] {
    const history = this.find(address);
    if (history.mayHaveChanged(contact, sinceMs)) {
      const id = history.run?.replicationId;
      return id ? ["expects", `master_replid:${id}`] : ["abstains", "1"];
    }
    const mayBeSuccessor = this.#listOthers(address).some(
      ([, other]) => other.answeredMs > sinceMs,
    );
    return mayBeSuccessor ? ["expects", NEVER_PROMOTED] : [];
  }

  /** Notes the run that `contact` has read. */
  compare(address: string, run: Run, contact: Contact): void {
    const history = this.find(address);
    const isNewMaster = run.replicationId !== history.run?.replicationId;
    history.compare(run, contact);
    if (isNewMaster && run.formerMasterId) this.#followFailover(address, run);
  }

  /** In a Cluster, the successor of a master has another address. A master that only gets slots was not its replica. */
  #followFailover(address: string, { formerMasterId }: Run): void {
    const others = this.#listOthers(address);
    const former = others.find(([, { run }]) => run?.replicationId === formerMasterId);
    const candidates = former ? [former] : others.filter(([, other]) => mayBeReplaced(other));
    for (const [, { answeredMs }] of candidates) this.find(address).noteChange(answeredMs);
    if (former) this.#histories.delete(former[0]);
  }

  #listOthers(address: string): [address: string, history: ServerHistory][] {
    return [...this.#histories].filter(([other]) => other !== address);
  }
}

/** A master that had no replica at its reading has got another replication ID since. So only its silence tells. */
const mayBeReplaced = ({ run, endedMs }: ServerHistory): boolean =>
  !run?.hasBacklog && performance.now() - endedMs > GRACE_MS;
