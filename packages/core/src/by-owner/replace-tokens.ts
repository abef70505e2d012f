import { shortestTimeoutMs } from "../base/settings.ts";
import { keyValue, type Vote } from "../base/vote.ts";
import { BY_OWNER_EXTEND } from "../lua/scripts.generated.ts";
import { asExtension, describeAcquisition } from "../nodes/acquisition.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { requestVote } from "../nodes/run-script.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { KeyStates } from "../quorum/key-states.ts";
import { type Overtime, REPEATED } from "../quorum/overtime.ts";
import { explainAbstention, withRestartGuard } from "../quorum/restart-guard.ts";
import type { Round } from "../quorum/round.ts";
import { sendBesideSuspects } from "../quorum/suspects.ts";
import type { SendToNode } from "../quorum/timed-round.ts";
import type { OwnerCall } from "./owner-call.ts";
import { listOwnersTokens, parseOwnersVote } from "./owner-mutex.ts";

/**
 * Starts a round that extends the owner's keys and gives them new tokens. Nobody undoes it if it fails, because the
 * keys may be those of an earlier call that has succeeded.
 *
 * @param tokensToUnify - The keys with these tokens all get the same new one.
 */
export function replaceTokens(
  call: OwnerCall,
  overtime: Overtime,
  tokensToUnify: readonly string[] = [],
): Round {
  const { engine, settings, mutex } = call;
  const { nodeGroup } = engine;
  const command = buildCommand(call, tokensToUnify);
  const timeoutMs = shortestTimeoutMs(nodeGroup.nodes, settings);
  // The owner's work may follow, so a driver has to prepare its client's reads as for a new lock.
  const acquisition = asExtension(describeAcquisition(settings.clock, timeoutMs, () => true));
  const servers = new SeparateServers(nodeGroup);

  const send: SendToNode = (node, index, onVote, options) => {
    options.acquisition = acquisition;
    options.checksSilence = overtime !== REPEATED;
    requestVote(node, command, options, (vote) => {
      servers.noteVote(index, vote);
      if (vote.outcome === "failed") explainAbstention(node, vote, settings).then(onVote);
      else onVote(vote);
    });
  };
  return sendBesideSuspects(nodeGroup, servers.keyStates, {
    key: mutex.key,
    settings,
    send,
    overtime,
  });
}

function buildCommand(
  { settings, mutex }: OwnerCall,
  tokensToUnify: readonly string[],
): ScriptCommand {
  const value = keyValue(settings.random.token(), settings.owner);
  const command = {
    script: BY_OWNER_EXTEND,
    keys: [mutex.key],
    args: [value, String(settings.ttlMs), "seen", tokensToUnify.join(" ")],
    parse: parseOwnersVote,
    isRepeatable: true,
  };
  return settings.restartGuard ? withRestartGuard(command, settings) : command;
}

/**
 * Tells a round which nodes are certainly separate servers. It compares the others before it counts their votes.
 *
 * A server with two names replaces its token twice, and so replies with two different ones. As long as all replies have
 * the same token, each therefore comes from a server of its own.
 */
class SeparateServers {
  readonly keyStates: KeyStates;
  readonly #votes: Vote[] = [];

  constructor(nodeGroup: NodeGroup) {
    this.keyStates = new KeyStates(nodeGroup);
    for (const index of nodeGroup.nodes.keys()) this.keyStates.noteSeparate(index, true);
  }

  noteVote(index: number, vote: Vote): void {
    this.#votes.push(vote);
    const doTokensDiffer = listOwnersTokens(this.#votes).length > 1;
    if (doTokensDiffer) this.keyStates.noteSeparate(index, false);
  }
}
