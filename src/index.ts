/** Muchado: describe a replicated system, say what should be true of it, and have it checked. */

export { type CheckFileOptions, type CheckOptions, check } from "./app/embed/check.ts";
export type { CheckResult, Counterexample, ProofResult } from "./app/embed/check-result.ts";
export { type ProveOptions, prove } from "./app/embed/prove.ts";
export { type SweepOptions, sweep } from "./app/embed/sweep.ts";
export type { CatalogEntry, Mutant, PinnedRun } from "./modelling/model/catalog.ts";
export type {
  AdoImplementation,
  Cluster,
  Election,
  Leadership,
  Over,
} from "./modelling/model/implementation.ts";
export { type Instance, instantiateUninstrumented as instantiate } from "./modelling/model/instance.ts";
export type { ModelReference } from "./modelling/model/load.ts";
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
  type Vocabulary,
} from "./modelling/model/model.ts";
export type {
  Answer,
  Explanation,
  Hints,
  Invariant,
  Property,
  Refines,
  Specification,
} from "./modelling/model/property.ts";
export { system } from "./modelling/model/vocabulary.ts";
export type { Domain } from "./modelling/schema/domain.ts";
export { isBoundless } from "./modelling/schema/drafts/boundless.ts";
export { OutOfRange } from "./modelling/schema/drafts/errors.ts";
export type { Scalar } from "./modelling/schema/drafts/type.ts";
export { equal } from "./modelling/schema/equal.ts";
export type { Head } from "./modelling/schema/heads.ts";
export { elementOf, received } from "./modelling/schema/received.ts";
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
} from "./modelling/schema/schema.ts";
export type { Cells } from "./modelling/schema/types/array.ts";
export type { ListDraft } from "./modelling/schema/types/list.ts";
export { forget } from "./modelling/schema/types/record.ts";
export type { Elements } from "./modelling/schema/types/set-drafts.ts";
export { findDeadValues, NoDeadValues } from "./search/explore/dead/find-dead-values.ts";
export type { DeadValues } from "./search/explore/dead/rules.ts";
export {
  type Exploration,
  type ExploreHereOptions,
  type ExploreOptions,
  explore,
  exploreParallel,
  type ParallelOptions,
  type Progress,
} from "./search/explore/explore.ts";
export type { Finding } from "./search/explore/properties/finding.ts";
export { findSymmetry, NoSymmetry } from "./search/explore/reduce/interchangeable.ts";
export { findRoles } from "./search/explore/reduce/roles.ts";
export type { IdGroup } from "./search/explore/reduce/symmetry.ts";
export { type SimulationResult, simulate } from "./search/simulate/simulate.ts";
export type { SimulationOptions } from "./search/simulate/simulation.ts";
export { STRATEGIES, type StrategyName } from "./search/simulate/strategy.ts";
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
} from "./specifications/ado/ado-r.ts";
export { smrSpecification } from "./specifications/ado/smr.ts";
export { replaySorted } from "./specifications/ado/sorted.ts";
export {
  type HistoryFileOptions,
  parseHistory,
  type RecordedHistory,
} from "./specifications/history/formats/history-file.ts";
export { HistoryFileError } from "./specifications/history/formats/text-cursor.ts";
export {
  type Explanation as HistoryExplanation,
  explain,
} from "./specifications/history/linearizability/explain.ts";
export { type Linearizability, linearize } from "./specifications/history/linearizability/linearize.ts";
export {
  type NondeterministicObject,
  nondeterministic,
} from "./specifications/history/objects/nondeterministic.ts";
export {
  builtInSpecifications,
  type Specification as HistorySpecification,
} from "./specifications/history/objects/specifications.ts";
export type { History, Operation } from "./specifications/history/operations/history.ts";
export { HistoryRecorder } from "./specifications/history/operations/history-recorder.ts";
export {
  type RecordedMethodFormat as RecordedShape,
  type Recording,
  recordingOf,
  shapes,
} from "./specifications/history/operations/recording.ts";
export type { SequentialObject } from "./specifications/history/operations/sequential-object.ts";
export { canonicalText, type Value } from "./specifications/history/operations/value.ts";
export type { AdoView, Answered } from "./specifications/refine/ado-view.ts";
export type { Entry, Observation } from "./specifications/refine/observation.ts";
export {
  adoSpecification,
  type HeldLog,
  matchesBranch,
  type RefinesAdoOptions,
} from "./specifications/refine/refines-ado.ts";
export { withConjuncts } from "./specifications/refine/with-conjuncts.ts";
export { type HistoryParts, withHistory } from "./specifications/refine/with-history.ts";
export { type ObserveOptions, withObserver } from "./specifications/refine/with-observer.ts";
export {
  type Budget,
  type Config,
  type ConfiguredLog,
  type ConfiguredMutant,
  type ConfiguredRun,
  defineConfig,
} from "./verdicts/gate/config.ts";
export type { Circumstances } from "./verdicts/judge/blank-run.ts";
export { judge } from "./verdicts/judge/judge.ts";
export { exitCodeOf, findingsOf, type Run, type Verdict, verdictOf } from "./verdicts/judge/run.ts";
export { documentTrace, type Finding as TraceFinding, type Origin } from "./verdicts/trace/document-trace.ts";
export { type Replay, replay, type StepRefusalReason as ReplayRefusal } from "./verdicts/trace/replay.ts";
export { type Arrow, layOut, type SpaceTime } from "./verdicts/trace/space-time.ts";
export type { DocumentedStep, Trace, Transfer } from "./verdicts/trace/trace.ts";
export {
  decodeTrace,
  encodeTrace,
  type TraceEncoding,
  UnreadableTrace,
} from "./verdicts/trace/trace-bytes.ts";
export type { TraceDocument } from "./verdicts/trace/trace-document.ts";
export {
  type Known,
  type KnownSequence,
  type LoggedEvent,
  type Mapping,
  MappingError,
} from "./verdicts/validate/mapping.ts";
export { type ValidateOptions, type Validation, validate } from "./verdicts/validate/validate.ts";
