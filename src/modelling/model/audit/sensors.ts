/**
 * The runtime of the *sensors*: the calls that `instrument.ts` inserts into a model file, under names that begin with `$probe`. A sensor
 * changes no result. It asks for an audit of the current state when its branch runs for the first time, or when it sees `===` tell two
 * equal objects apart.
 */

import { pendingModelCodeReports } from "../../schema/drafts/alarm.ts";
import {
  beforeArrayPredicateCall,
  beforeSpreadPredicateCall,
  noteArrayPredicateCall,
} from "../../schema/drafts/array-queries.ts";
import {
  elementAssignmentKey,
  elementAssignmentTarget,
  latestAssignmentTarget,
} from "../../schema/drafts/guarded-arrays.ts";
import { equal } from "../../schema/equal.ts";
import { isHashConsed } from "../../schema/plain/hash-consing.ts";
import { cachedCanonicalText, canonicalTextOfValue } from "./content.ts";
import { unwrapStrictView } from "./strict/strict-values.ts";

export { originalFunctionText } from "../../../base/javascript/function-source.ts";

/** What sensors have seen since {@link resetAuditSensors}. */
export const auditSensorReadings: {
  /** The packed states in which a sensor in a property has asked for an audit, and whether it was about a step. */
  states: { readonly state: Int32Array; readonly hasSteps: boolean }[];
  /** The model's own objects that were compared with an equal part or value, and whether that `===` was ever true. */
  constants: Map<object, () => boolean>;
  /** Holds the stack of the latest comparison of equal objects, while `keepsStack` is set. */
  comparison: Error | undefined;
  keepsStack: boolean;
  /** How many branches were reached, and how many runs they have reported; see {@link countNextBranchRuns}. */
  branches: number;
  branchRuns: number;
} = {
  states: [],
  constants: new Map(),
  comparison: undefined,
  keepsStack: false,
  branches: 0,
  branchRuns: 0,
};

const MAX_CONSTANTS = 64;

/** The sensors of each loaded file. */
const files: {
  /** Whether a sensor at a branch is silent, or how often one at a comparison has seen equal objects. */
  readonly counts: Int32Array;
  /** How many runs a sensor at a branch has reported since it was last woken, plus 1; 0 until it is reached. */
  readonly runs: Int32Array;
}[] = [];

/** A sensor at a branch falls silent after so many runs. */
let reportedRuns = 1;

/** Lets each branch count its next `times` runs in `seen.branchRuns`. Only its very first run asks for an audit. */
export function countNextBranchRuns(times: number): void {
  reportedRuns = times;
  for (const { counts, runs } of files)
    for (const sensor of runs.keys()) if (runs[sensor]! > 0) [counts[sensor], runs[sensor]] = [0, 1];
}

/** Whether this thread has loaded a file with sensors. */
export const hasAuditSensors = (): boolean => files.length > 0;

/** The objects that code has compared with equal ones. Sentinels, for which the comparison was sometimes true, are left out. */
export const comparedConstants = (): object[] =>
  [...auditSensorReadings.constants].filter(([, wasSame]) => !wasSame()).map(([constant]) => constant);

/** Resets all sensors, so that each asks for an audit again. */
export function resetAuditSensors(): void {
  for (const { counts, runs } of files) for (const numbers of [counts, runs]) numbers.fill(0);
  reportedRuns = 1;
  auditSensorReadings.states.length = 0;
  auditSensorReadings.constants.clear();
  pendingModelCodeReports.wantsAudit = false;
}

/** The functions for the `count` sensors of one file. */
export function createFileAuditSensors(count: number) {
  const counts = new Int32Array(new ArrayBuffer(4 * count));
  const runs = new Int32Array(count);
  files.push({ counts, runs });
  const wasSame = new Uint8Array(count);
  let leftValue: unknown;

  function compare(sensor: number, a: unknown, b: object | null): void {
    if (typeof a !== "object" || a === null || b === null) return;
    if (a === b) {
      wasSame[sensor] = 1;
      return;
    }
    if (pendingModelCodeReports.isMuted) {
      if (auditSensorReadings.keepsStack && areMistaken(unwrapStrictView(a), unwrapStrictView(b)))
        auditSensorReadings.comparison = new Error();
      return;
    }
    if (!areMistaken(a, b)) return;
    const times = ++counts[sensor]!;
    // A valid test of identity comes here again and again.
    if ((times & (times - 1)) !== 0) return;
    pendingModelCodeReports.wantsAudit = true;
    for (const one of [a, b])
      if (!isOfState(one) && auditSensorReadings.constants.size < MAX_CONSTANTS)
        auditSensorReadings.constants.set(one, () => wasSame[sensor] === 1);
  }

  function search(sensor: number, among: unknown, sought: object | null): void {
    if (Array.isArray(among)) for (let i = 0; i < among.length; i++) compare(sensor, among[i], sought);
  }

  function reach(sensor: number): void {
    if (pendingModelCodeReports.isMuted) return;
    auditSensorReadings.branchRuns++;
    if (runs[sensor] === 0) {
      runs[sensor] = 1;
      auditSensorReadings.branches++;
      pendingModelCodeReports.wantsAudit = true;
    }
    if (++runs[sensor]! > reportedRuns) counts[sensor] = 1;
  }

  // These are tiny, so that V8 inlines them, and drops their tests for numbers.
  return {
    queried: beforeArrayPredicateCall,
    spread: beforeSpreadPredicateCall,
    query: noteArrayPredicateCall,
    counts,
    reach,
    target: elementAssignmentTarget,
    latestTarget: latestAssignmentTarget,
    key: elementAssignmentKey,
    present: <V>(value: V, sensor: number): V => {
      if (counts[sensor] === 0 && value !== null && value !== undefined) reach(sensor);
      return value;
    },
    left: <V>(value: V): V => {
      leftValue = value;
      return value;
    },
    right: <V>(value: V, sensor: number): V => {
      if (typeof value === "object") compare(sensor, leftValue, value);
      return value;
    },
    sought: <V>(value: V, sensor: number): V => {
      if (typeof value === "object") search(sensor, leftValue, value);
      return value;
    },
  };
}

const isOfState = (thing: object): boolean => "$path" in thing || isHashConsed(thing);

/** Whether two distinct objects are equal in content, so that comparing them by `===` is probably a mistake. */
function areMistaken(a: object, b: object): boolean {
  const [one, other] = [cachedCanonicalText(a), cachedCanonicalText(b)];
  if (one !== undefined && other !== undefined) return a !== b && one === other;
  if (isHashConsed(a) && isHashConsed(b))
    return a !== b && canonicalTextOfValue(a) === canonicalTextOfValue(b);
  if (!isOfState(a) && !isOfState(b)) return false;
  if (isRow(a) && isRow(b) && a.$path !== b.$path) return false;
  const isData = (thing: object): boolean =>
    isOfState(thing) || Array.isArray(thing) || Object.getPrototypeOf(thing) === Object.prototype;
  return isData(a) && isData(b) && equal(a, b);
}

const isRow = (thing: object): thing is { readonly $path: string } =>
  !(Symbol.iterator in thing) && "$path" in thing && (thing.$path as string).endsWith("]");
