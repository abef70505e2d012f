import type { Cluster } from "../cluster/cluster.ts";
import type { Happening } from "../cluster/happening.ts";

/** How much a happening matters to the viewer: `alert` is also read out by screen readers. */
type Weight = "alert" | "news";

export interface Sentence {
  readonly text: string;
  readonly weight: Weight;
}

const news = (text: string): Sentence => ({ text, weight: "news" });
const alert = (text: string): Sentence => ({ text, weight: "alert" });

/** Says in a plain sentence what has just happened. Undefined for what the viewer need not know. */
export function describeHappening(happening: Happening, cluster: Cluster): Sentence | undefined {
  if ("node" in happening) return describeNodeFault(happening.node, happening.kind);
  const { worker } = happening;
  switch (happening.kind) {
    case "started": {
      const granted = cluster.ballots.get(worker)?.count("granted") ?? 0;
      return news(`${worker} has the lock. ${granted} of ${cluster.nodes.length} nodes said yes.`);
    }
    case "wrote":
      return news(`${worker} has counted to ${cluster.counter.value}, and gives the lock back.`);
    case "split":
      return news(`The votes are split. ${worker} has no majority, and tries again.`);
    case "no-quorum":
      return alert("Too few nodes answer to give anybody the lock.");
    case "lost":
      return alert(`${worker} has lost the lock, knows it, and does not write.`);
    case "lost-after-write":
      return alert(`${worker} learns only after its write that it had lost the lock.`);
    case "refused":
      return alert(`${worker} wrote too late, and was refused: its fencing token is old.`);
    case "overwrote":
      return alert(`${worker} has replaced an update that it had not seen. That update is lost.`);
    case "two-holders":
      return alert(`${happening.other} and ${worker} have the lock at the same time.`);
    case "pause":
      return alert(`The process of ${worker} is paused.`);
    case "continue":
      return alert(`The process of ${worker} continues.`);
    default:
      return undefined;
  }
}

function describeNodeFault(node: string, fault: Happening["kind"]): Sentence | undefined {
  switch (fault) {
    case "kill":
      return alert(`${node} is killed.`);
    case "hang":
      return alert(`${node} hangs. It takes messages, and answers none.`);
    case "cut-off":
      return alert(`${node} is cut off from the workers.`);
    case "forget":
      return alert(`${node} has restarted without its data.`);
    case "clock-ahead":
      return alert(`The clock of ${node} jumps forward by a minute.`);
    case "recover":
      return alert(`${node} is repaired.`);
    default:
      return undefined;
  }
}
