import type { Engine } from "../acquire/engine.ts";

/** State that a feature keeps for each engine. In a Worker each call has its own engine, and so its own state. */
export interface FeatureState<State extends object> {
  /** Unique among all features. It is a string, so that every copy of the package finds the same state. */
  readonly name: string;
  readonly create: () => State;
}

/** Returns a feature's state, which is created at its first use. */
export function getFeatureState<State extends object>(
  engine: Engine,
  { name, create }: FeatureState<State>,
): State {
  engine.featureStates ??= new Map();
  return engine.featureStates.getOrInsertComputed(name, create) as State;
}
