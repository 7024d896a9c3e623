/** Muchado: describe a replicated system, say what should be true of it, and have it checked. */

export {
  type AdoEvent,
  type AdoR,
  type AdoROptions,
  apply,
  best,
  branch,
  type Method,
  type Position,
  persist,
  type Round,
  refusal,
} from "./ado/ado-r.ts";
export { smrSpecification } from "./ado/smr.ts";
export { replaySorted } from "./ado/sorted.ts";
export { type CheckFileOptions, type CheckOptions, check } from "./embed/check.ts";
export type { CheckResult, Counterexample, ProofResult } from "./embed/check-result.ts";
export { type ProveOptions, prove } from "./embed/prove.ts";
export { type SweepOptions, sweep } from "./embed/sweep.ts";
export { findDeadValues, NoDeadValues } from "./explore/dead/find-dead-values.ts";
export type { DeadValues } from "./explore/dead/rules.ts";
export {
  type Exploration,
  type ExploreHereOptions,
  type ExploreOptions,
  explore,
  exploreParallel,
  type ParallelOptions,
  type Progress,
} from "./explore/explore.ts";
export type { Finding } from "./explore/properties/finding.ts";
export { findSymmetry, NoSymmetry } from "./explore/reduce/interchangeable.ts";
export { findRoles } from "./explore/reduce/roles.ts";
export type { IdGroup } from "./explore/reduce/symmetry.ts";
export {
  type Budget,
  type Config,
  type ConfiguredLog,
  type ConfiguredMutant,
  type ConfiguredRun,
  defineConfig,
} from "./gate/config.ts";
export {
  type HistoryFileOptions,
  parseHistory,
  type RecordedHistory,
} from "./history/formats/history-file.ts";
export { HistoryFileError } from "./history/formats/text-cursor.ts";
export { type Explanation as HistoryExplanation, explain } from "./history/linearizability/explain.ts";
export { type Linearizability, linearize } from "./history/linearizability/linearize.ts";
export { type NondeterministicObject, nondeterministic } from "./history/objects/nondeterministic.ts";
export {
  builtInSpecifications,
  type Specification as HistorySpecification,
} from "./history/objects/specifications.ts";
export type { History, Operation } from "./history/operations/history.ts";
export { HistoryRecorder } from "./history/operations/history-recorder.ts";
export {
  type Recording,
  recordingOf,
  type Shape as RecordedShape,
  shapes,
} from "./history/operations/recording.ts";
export type { SequentialObject } from "./history/operations/sequential-object.ts";
export { canonicalText, type Value } from "./history/operations/value.ts";
export type { CatalogEntry, Mutant, PinnedRun } from "./model/catalog.ts";
export type { AdoImplementation, Cluster, Election, Leadership, Over } from "./model/implementation.ts";
export { type Instance, instantiateInHand as instantiate } from "./model/instance.ts";
export type { ModelReference } from "./model/load.ts";
export {
  type Action,
  type Bound,
  BoundsError,
  type Fairness,
  type Fault,
  type Model,
  model,
  type Parameters,
  type Parts,
  type State,
  type System,
  system,
  type Vocabulary,
} from "./model/model.ts";
export type {
  Answer,
  Explanation,
  Hints,
  Invariant,
  Property,
  Refines,
  Specification,
} from "./model/property.ts";
export type { AdoView, Answered } from "./refine/ado-view.ts";
export type { Entry, Observation } from "./refine/observation.ts";
export {
  adoSpecification,
  type HeldLog,
  matchesBranch,
  type RefinesAdoOptions,
} from "./refine/refines-ado.ts";
export { withConjuncts } from "./refine/with-conjuncts.ts";
export { type HistoryParts, withHistory } from "./refine/with-history.ts";
export { type ObserveOptions, withObserver } from "./refine/with-observer.ts";
export type { Domain } from "./schema/domain.ts";
export { isBoundless } from "./schema/drafts/boundless.ts";
export { OutOfRange } from "./schema/drafts/errors.ts";
export type { Scalar } from "./schema/drafts/type.ts";
export { equal } from "./schema/equal.ts";
export type { Head } from "./schema/heads.ts";
export { elementOf, received } from "./schema/received.ts";
export {
  array,
  bags,
  channels,
  flag,
  interchangeable,
  interned,
  list,
  majority,
  messages,
  node,
  oneOf,
  option,
  range,
  record,
  sequence,
  set,
  subset,
  volatile,
} from "./schema/schema.ts";
export type { Cells } from "./schema/types/array.ts";
export type { ListDraft } from "./schema/types/list.ts";
export { forget } from "./schema/types/record.ts";
export type { Elements } from "./schema/types/set-drafts.ts";
export { type SimulationResult, simulate } from "./simulate/simulate.ts";
export type { SimulationOptions } from "./simulate/simulation.ts";
export { STRATEGIES, type StrategyName } from "./simulate/strategy.ts";
export { documentTrace, type Finding as TraceFinding, type Origin } from "./trace/document-trace.ts";
export { type Refusal as ReplayRefusal, type Replay, replay } from "./trace/replay.ts";
export { type Arrow, layOut, type SpaceTime } from "./trace/space-time.ts";
export type { DocumentedStep, Trace, Transfer } from "./trace/trace.ts";
export { decodeTrace, encodeTrace, type TraceEncoding, UnreadableTrace } from "./trace/trace-bytes.ts";
export type { TraceDocument } from "./trace/trace-document.ts";
export {
  type Known,
  type KnownSequence,
  type LoggedEvent,
  type Mapping,
  MappingError,
} from "./validate/mapping.ts";
export { type ValidateOptions, type Validation, validate } from "./validate/validate.ts";
export type { Circumstances } from "./verdict/blank-run.ts";
export { judge } from "./verdict/judge.ts";
export { exitCodeOf, findingsOf, type Run, type Verdict, verdictOf } from "./verdict/run.ts";
