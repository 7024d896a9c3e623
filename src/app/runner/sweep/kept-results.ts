/** The results of earlier sweeps of the same model, in a file of JSON lines to which each search adds one. */

import { appendFileSync, existsSync, readFileSync, realpathSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { throwIfDiskFull, writeFailureOf } from "../../../base/write-error.ts";
import type { Assignments } from "../../../modelling/model/assignments.ts";
import { hasBlackBoxes } from "../../../modelling/model/black-box.ts";
import { executableDigestsByCode, foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import { theoremOfInstance } from "../../../systems/language/theorem/theorem-of.ts";
import type { SweepTaskReport } from "../../../verdicts/sweep/turn.ts";
import { type ViolationSignature, violationId } from "../../../verdicts/triage/signature.ts";
import { searchIdentityOf } from "../checkpoints/identity.ts";
import { externalInputsOf } from "../checkpoints/model-inputs.ts";
import { makeFolder } from "../files/make-folder.ts";
import { safeFileName } from "../files/run-name.ts";
import { tryToWriteFile } from "../files/try-to-keep.ts";
import type { PlannedRun } from "../plan/plan.ts";
import { printRemark } from "../process/notices.ts";
import { UsageError } from "../process/usage-error.ts";
import { sha256 } from "../targets/model-digest.ts";
import { environmentAccessOf } from "../targets/model-reach.ts";
import { SweepViolationStore } from "./kept-violations.ts";
import type { SweepRow } from "./table.ts";

/** What is known of one choice. */
export interface SweepChoiceResult extends SweepTaskReport {
  /** Whether a check gave it, and not a scout. */
  readonly isChecked: boolean;
  /** Set if it holds. */
  readonly row?: SweepRow;
}

/** The place of one choice in the file. */
export interface SweepCacheEntry {
  readonly result: SweepChoiceResult | undefined;
  keep(result: SweepChoiceResult): void;
}

const FORMAT = 1;
/** The first version whose results still stand. Raise it when a release corrects a search that could hold falsely. */
const RESULTS_SINCE = "0.2.0";
const HEAD_START = '{"format":';
const MAX_NAME_BYTES = 160;

export class SweepResultCache {
  readonly violations: SweepViolationStore;
  readonly #file: string;
  /** Each key depends on this digest too, since a sweep of an older model may still be adding to the file. */
  readonly #model: string;
  readonly #mayHaveChanged: boolean;
  readonly #results = new Map<string, SweepChoiceResult>();
  /** After a failed write, the file may lack its head or end within a line. So this sweep adds nothing more to it. */
  #canAppend = true;

  /** Results of another model, or of a version before {@link RESULTS_SINCE}, are dropped.  @throws UsageError */
  static async open(folder: string, plan: PlannedRun): Promise<SweepResultCache> {
    const { code, inputs } = await searchIdentityOf(plan);
    const model = sha256(JSON.stringify([RESULTS_SINCE, code, inputs]));
    const mayHaveChanged = await canChangeUnseen(plan);
    try {
      makeFolder(folder);
      const target = targetFrom(folder, plan);
      const stem = join(folder, safeFileName(target, MAX_NAME_BYTES));
      const violations = new SweepViolationStore(`${stem}.violations.json`, target, plan.sweep!);
      violations.dropKnown(plan.known?.source?.entries ?? []);
      violations.forget(plan.sweep?.forgets ?? []);
      return new SweepResultCache(`${stem}.sweep.jsonl`, model, { violations, mayHaveChanged });
    } catch (error) {
      throwIfDiskFull(error);
      throw new UsageError(`--results: ${folder} cannot be used: ${(error as Error).message}`);
    }
  }

  private constructor(
    file: string,
    model: string,
    known: { violations: SweepViolationStore; mayHaveChanged: boolean },
  ) {
    this.#file = file;
    this.#model = model;
    this.violations = known.violations;
    this.#mayHaveChanged = known.mayHaveChanged;
    const head = JSON.stringify({ format: FORMAT, model });
    // The last line may end within a character, which `readText` would refuse.
    const text = existsSync(file) ? new TextDecoder().decode(readFileSync(file)) : undefined;
    const [first = "", ...lines] = (text ?? head).split(/\r?\n/);
    if (!HEAD_START.startsWith(first.slice(0, HEAD_START.length)))
      throw new Error(`${file} was not written by a sweep: move it away`);
    if (first !== head) printRemark(`${file} is of another model or version: the sweep begins anew`);
    for (const line of first === head ? lines : []) {
      try {
        const [key, given] = JSON.parse(line) as [string, SweepChoiceResult & { readonly seconds?: number }];
        // Version 0.2.0 has timed its searches.
        const { seconds, work = seconds!, ...result } = given;
        if (work >= 0) this.#results.set(key, { ...result, work });
      } catch {
        // A sweep that was killed may have left half a line.
      }
    }
    const tidied = [head, ...Array.from(this.#results, (one) => JSON.stringify(one)), ""].join("\n");
    if (tidied === text) return;
    try {
      writeAtomically(file, tidied);
    } catch (error) {
      if (!writeFailureOf(error).isDiskFull) throw error;
      printRemark((error as Error).message);
      this.#canAppend = false;
    }
  }

  /**
   * `undefined` if nothing can be kept for these bounds. A novelty search has an entry apart from that of the full search, and so has a search
   * that has `passed` some violations.
   */
  async entryFor(
    plan: PlannedRun,
    isNovelty = false,
    passed: readonly ViolationSignature[] = [],
  ): Promise<SweepCacheEntry | undefined> {
    const ofChoice = await keyOf(this.#model, plan);
    if (ofChoice === undefined) return undefined;
    const ofSearch =
      passed.length === 0 ? ofChoice : sha256([ofChoice, ...passed.map(violationId).sort()].join());
    const key = isNovelty ? `${ofSearch} novelty` : ofSearch;
    const keep = (result: SweepChoiceResult): void => {
      this.#results.set(key, result);
      const line = `${JSON.stringify([key, result])}\n`;
      this.#canAppend &&= tryToWriteFile(this.#file, () => appendFileSync(this.#file, line));
    };
    const result = this.#results.get(key);
    return { result: result && this.#mayHaveChanged ? asScouted(result) : result, keep };
  }
}

/** A name that depends neither on the working directory nor on the other models of a file. */
function targetFrom(folder: string, { target, file, sweep }: PlannedRun): string {
  if (file === undefined) return target;
  const path = relative(realpathSync(folder), realpathSync(file)).replaceAll(sep, "/");
  return sweep!.export === "default" ? path : `${path}:${sweep!.export}`;
}

/** A library, or a model that reads files, can depend on what no digest covers. So its rows need a check in each sweep. */
const canChangeUnseen = async ({ instance, file, origin }: PlannedRun): Promise<boolean> =>
  hasBlackBoxes(instance) || (file !== undefined && (await environmentAccessOf(origin)).isOpen);

const asScouted = ({ row: _row, ...result }: SweepChoiceResult): SweepChoiceResult => ({
  ...result,
  isChecked: false,
});

/** At other bounds, a model may read other files, and a library may run other code. */
async function keyOf(model: string, plan: PlannedRun): Promise<string | undefined> {
  const { instance, properties, reductions } = plan;
  // To watch a library load would start its harness for each choice.
  const inputs = hasBlackBoxes(instance) ? [] : await externalInputsOf(plan);
  const code = foreignCodeDigestsIn(instance.root).map((one) => [one, executableDigestsByCode.get(one)]);
  const budgets = budgetsThatMatter(instance);
  return (
    inputs && sha256(JSON.stringify([model, instance.bounds, budgets, properties, reductions, inputs, code]))
  );
}

/** A program with `late=0` is the same search as one that does not name that fault. */
function budgetsThatMatter(instance: Instance): Assignments {
  const { late, ...others } = instance.budgets;
  return late === 0 && theoremOfInstance(instance) !== undefined ? others : instance.budgets;
}
