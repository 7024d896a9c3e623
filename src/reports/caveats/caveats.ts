/** Sorts what weakens a verdict by how briefly it can be said: a few words, a line of its own, or only an id to look up. */

import { ASSUMPTIONS, matchAssumptionsToCatalog } from "../../base/explanations/assumptions.ts";
import { SEARCH_RESTRICTION_REMARKS, VERDICT_REMARKS } from "../../base/explanations/remarks.ts";
import { fillTemplate, matchTemplate, type TemplateValues } from "../../base/explanations/template.ts";
import { ASSUMPTION_PREFIX } from "../../modelling/model/foreign-code.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import { countWithNoun } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";

/**
 * A few words for each thing that weakens a run that holds, for a line or a row of a table, as in `only runs with a prepared start`,
 * `times ran out` or `assumes javascript, nodes, applied-log`. Empty if nothing does. They are printable.
 */
export function caveatsOf(run: Run): string[] {
  const { properties, proof } = run;
  const remarks = nonAssumptionRemarks(run);
  const unknown = remarks.filter((one) => !matchTemplate(one, VERDICT_REMARKS) && !one.startsWith(ONLY_RUNS));
  return [
    ...(properties.length === 0 && proof === undefined ? ["no property was checked"] : []),
    ...(run.uncheckedProperties ? [`not checked: ${abridgeNames(run.uncheckedProperties)}`] : []),
    ...searchRestrictionLines(run),
    // The gist of a property's remark comes before its conclusion.
    ...propertyRemarks(run).map((remark) => remark.split(", so ")[0]!),
    ...remarks.flatMap((remark) => {
      const found = matchTemplate(remark, VERDICT_REMARKS);
      return found?.entry.brief && !(found.id in SEARCH_RESTRICTION_REMARKS)
        ? fillTemplate(found.entry.brief, found.particulars)
        : [];
    }),
    // The faults that a run names stand beside its bounds, also if they are 0. Every real service has late requests.
    ...(run.otherFaults?.includes("late") ? ["not tried: late=1"] : []),
    ...(unknown.length > 0 ? [`${countWithNoun(unknown.length, "remark")} (--verbose)`] : []),
    ...(proof?.leftOut.length ? ["not at sizes where system throws"] : []),
    ...(proof?.invalidFrom ? ["not at sizes where the model is invalid"] : []),
    ...(proof?.uncovered.length ? [`not covered: ${abridgeNames(proof.uncovered)}`] : []),
    ...assumptionsBriefly(run),
  ].map(escapeUnprintable);
}

/** `assumes javascript, nodes, applied-log` */
function assumptionsBriefly(run: Run): string[] {
  const ids = assumptionIdsOfRun(run);
  const own = matchAssumptionsToCatalog(run.assumptions ?? []).filter(({ id }) => id === null).length;
  const more = Math.max(0, ids.length - MAX_CAVEAT_IDS);
  const rest = more > 0 ? [`${more + own} more`] : own > 0 ? [`${own} of its own`] : [];
  const all = [...ids.slice(0, MAX_CAVEAT_IDS), ...rest];
  return all.length > 0 ? [`assumes ${all.join(", ")}`] : [];
}

const MAX_CAVEAT_IDS = 4;
const ONLY_RUNS = "only runs ";

/** The remarks of a run that are no assumptions. */
export const nonAssumptionRemarks = ({ remarks = [] }: Run): string[] =>
  remarks.filter((one) => !one.startsWith(ASSUMPTION_PREFIX));

export const propertyRemarks = ({ properties }: Run): string[] =>
  properties.flatMap(({ name, remark }) => (remark === undefined ? [] : `${name}: ${remark}`));

/** The contracts of a run, and then the ids of its other assumptions. */
export function assumptionIdsOfRun({ assumptions = [] }: Run): string[] {
  const assumed = matchAssumptionsToCatalog(assumptions);
  const contracts = assumed.flatMap(({ contract }) => contract ?? []);
  return [...new Set([...contracts, ...assumed.flatMap(({ id, contract }) => (contract ? [] : (id ?? [])))])];
}

export const searchRestrictionIds = (run: Run): string[] =>
  nonAssumptionRemarks(run).flatMap((remark) => matchTemplate(remark, SEARCH_RESTRICTION_REMARKS)?.id ?? []);

/** Which runs were searched, unless all were: Muchado's restrictions in one line, and those that a model has worded as they are. */
export function searchRestrictionLines(run: Run): string[] {
  const remarks = nonAssumptionRemarks(run).filter((remark) => remark.startsWith(ONLY_RUNS));
  const found = remarks.map((remark) => matchTemplate(remark, SEARCH_RESTRICTION_REMARKS));
  const known = found.flatMap((one) => (one ? fillTemplate(one.entry.brief, one.particulars) : []));
  return [
    ...(known.length > 0 ? [`${ONLY_RUNS}with ${known.join(", and ")}`] : []),
    ...remarks.filter((_, i) => found[i] === undefined),
  ];
}

/** The faults and optional bounds that are 0, as the flags that try them. */
export function untriedFaultLines(run: Run): string[] {
  const faults = [
    ...Object.keys(run.faults).filter((name) => run.faults[name] === 0),
    ...(run.otherFaults ?? []),
  ];
  const off = nonAssumptionRemarks(run)
    .map((one) => matchTemplate(one, VERDICT_REMARKS))
    .find((one) => one?.id === "bounds-off");
  const [first, ...others] = off ? String(off.particulars.names).split(", ") : [];
  const flags = [
    ...(faults.length > 0 ? [`--faults ${faults.map((name) => `${name}=1`).join(",")}`] : []),
    ...(first
      ? [`--bound ${first}=1${others.length > 0 ? `, likewise ${abridgeNames(others, 1)}` : ""}`]
      : []),
  ];
  return flags.length > 0 ? [`not tried: ${flags.join("; ")}`] : [];
}

/** The lines that are particular to a run and can be acted on, each list from the most important. */
export function actionableNotesOfRun(run: Run): {
  /** What suggests that the model does not check what its author thinks. */
  readonly doubts: readonly string[];
  readonly assumed: readonly string[];
  readonly omissions: readonly string[];
} {
  const remarks = nonAssumptionRemarks(run).filter((remark) => !remark.startsWith(ONLY_RUNS));
  const isOmission = (remark: string): boolean => matchTemplate(remark, VERDICT_REMARKS)?.id === "omissions";
  const { assumptions = [] } = run;
  const isOwn = (sentence: string): boolean => matchTemplate(sentence, ASSUMPTIONS) === undefined;
  return {
    doubts: [
      ...propertyRemarks(run),
      ...noteLines(
        remarks.filter((one) => !isOmission(one)),
        VERDICT_REMARKS,
      ),
    ],
    assumed: [
      ...noteLines(
        assumptions.filter((one) => !isOwn(one)),
        ASSUMPTIONS,
      ),
      ...assumptions.filter(isOwn).map((sentence) => ASSUMPTION_PREFIX + sentence),
    ],
    omissions: noteLines(remarks.filter(isOmission), VERDICT_REMARKS),
  };
}

/** The notes of those sentences that have one. A sentence that is not among `entries` is its own note. */
function noteLines(
  sentences: readonly string[],
  entries: { readonly [id: string]: { readonly sentence: string; readonly note?: string } },
): string[] {
  return sentences.flatMap((sentence) => {
    const found = matchTemplate(sentence, entries);
    if (found === undefined) return sentence;
    return found.entry.note === undefined
      ? []
      : fillTemplate(found.entry.note, withFewNames(found.particulars));
  });
}

const withFewNames = (particulars: TemplateValues): TemplateValues =>
  typeof particulars.names === "string"
    ? { ...particulars, names: abridgeNames(particulars.names.split(", ")) }
    : particulars;

/** The first of some names, and how many more there are, unless that is no shorter. */
const abridgeNames = (names: readonly string[], most = 2): string =>
  names.length > most + 1
    ? `${names.slice(0, most).join(", ")} and ${names.length - most} more`
    : names.join(", ");
