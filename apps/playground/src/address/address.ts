import { DEFAULT_SETTINGS, type Settings } from "../cluster/settings.ts";
import { type Intervention, parseInterventions, printInterventions } from "./interventions.ts";

/** What the address says: a story or the settings of a cluster, and what the user has done to it. */
export interface Address {
  /** The name of a story. */
  readonly story?: string | undefined;
  readonly settings: Settings;
  readonly interventions: readonly Intervention[];
  /**
   * How many steps of the story were told before the first intervention. Its time does not say that, because the
   * cluster's time stands still while a step waits for the viewer.
   */
  readonly told?: number | undefined;
  readonly speed?: string | undefined;
}

/** The settings that are numbers, with their names in the address and their limits. */
const NUMBERS = [
  ["nodes", 1, 7],
  ["workers", 1, 5],
  ["ttlMs", 1_000, 10_000],
  ["seed", 1, 999_999],
] as const;

/** Reads the part of an address behind `#`. Ignores what it does not know, and values out of range. */
export function parseAddress(hash: string): Address {
  const parameters = new URLSearchParams(hash.replace(/^#/, ""));
  const numbers = NUMBERS.flatMap(([name, least, most]) => {
    const value = Number(parameters.get(name));
    return Number.isInteger(value) && value >= least && value <= most ? [[name, value]] : [];
  });
  const told = parameters.get("told") ?? "";
  return {
    story: parameters.get("story") ?? undefined,
    settings: {
      ...DEFAULT_SETTINGS,
      ...Object.fromEntries(numbers),
      fencing: parameters.has("fencing"),
      restartGuard: parameters.has("restartGuard"),
    },
    interventions: parseInterventions(parameters.get("do") ?? ""),
    ...(/^\d+$/.test(told) && { told: Number(told) }),
    ...(parameters.has("speed") && { speed: parameters.get("speed") ?? "" }),
  };
}

/** Writes an address that {@link parseAddress} reads. */
export function printAddress({ story, settings, interventions, told, speed }: Address): string {
  const parts: string[] = [];
  if (story) parts.push(`story=${story}`);
  else {
    parts.push(...NUMBERS.map(([name]) => `${name}=${settings[name]}`));
    if (settings.fencing) parts.push("fencing");
    if (settings.restartGuard) parts.push("restartGuard");
  }
  if (interventions.length > 0) parts.push(`do=${printInterventions(interventions)}`);
  if (interventions.length > 0 && told !== undefined) parts.push(`told=${told}`);
  if (speed) parts.push(`speed=${speed}`);
  return `#${parts.join("&")}`;
}
