/** The interfaces through which `Checks` evaluates a single property. */

interface Memoizing {
  /** Drops the memoized results. */
  forget(): void;
}

/** Evaluates a property on states. */
export interface StatePropertyCheck extends Memoizing {
  state(state: Int32Array, depth: number): void;
}

/** Evaluates a property on steps. */
export interface StepPropertyCheck extends Memoizing {
  /** Called before the steps of a state are reported. */
  source(state: Int32Array): void;
  edge(action: number, before: Int32Array, after: Int32Array, depth: number): void;
  /** Called after the steps of a state that change a bit of `edgeMask` were reported. */
  afterSteps?(state: Int32Array, depth: number): void;
}
