/** Words what a run has passed over: known violations, and skipped properties. */

import { DEFAULT_VIOLATION_MESSAGE } from "../../modelling/model/violation.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import { groupNewViolations } from "../../verdicts/judge/violation-groups.ts";
import type { KnownViolationsSummary, Violation } from "../../verdicts/judge/violations.ts";
import { countWithNoun, formatCount } from "../text/figures.ts";
import { violationSignatureLines } from "../traces/violation-text.ts";

export const nothingViolatedText = ({ violations = [] }: Run): string =>
  violations.length > 0 ? "nothing new is violated" : "nothing is violated";

const PAST_VIOLATION =
  "to let a violation pass, the search goes on behind it, so the model must work there too: widen the type, or disable the action in such states";

const hasFailedPastViolation = ({ failure, properties }: Run): boolean =>
  failure?.blame !== undefined && properties.some(({ verdict }) => verdict === "violated");

/** The lines are neither indented nor printable yet. */
export function knownViolationLines(run: Run): string[] {
  const { violations = [], known, skipped, expected, repeat } = run;
  const passing = violations.filter(({ isKnown }) => isKnown);
  const fresh = violations.length - passing.length;
  const groups = groupNewViolations(violations).length;
  const inGroups = groups < fresh ? ` in ${countWithNoun(groups, "group")}` : "";
  const wordFor = ({ id }: Violation): string =>
    known?.accepted?.includes(id) ? "accepted" : expected === "violated" || !known ? "expected" : "known";
  // A model in hand has no name by which a file could know it.
  const isCommand = repeat.startsWith("muchado");
  const isOfRuns = ({ kind }: Violation): boolean => !["always", "atEnd", "step", "refines"].includes(kind);
  const mayHide = passing.filter(isOfRuns).map(({ signature }) => signature.property);
  return [
    ...passing.flatMap((one) => [
      `${wordFor(one)} ${one.id}: ${(one.explanation?.[0] ?? one.why ?? DEFAULT_VIOLATION_MESSAGE).split("\n")[0]}`,
      // The violations of a theorem often have the same message.
      ...(one.signature.procedures ? violationSignatureLines(one.signature).map((line) => `  ${line}`) : []),
    ]),
    ...(known?.gone ?? []).map((id) => `gone ${id}`),
    ...(known?.accepted && known.unmet.length > 0 ? [unmetLine(known)] : []),
    ...mayHide.map((name) => `only one violation of ${name} was sought, so a new one may lie behind it`),
    ...(skipped ? [`skipped, so not checked: ${skipped.join(", ")}`] : []),
    ...(known && hasFailedPastViolation(run) ? [PAST_VIOLATION] : []),
    ...(known && run.failure === null ? [tally(known, passing.length, fresh)] : []),
    ...(!known && fresh > 0 && expected === "holds" && isCommand
      ? [
          `${countWithNoun(fresh, "distinct violation")}${inGroups}; --accept lets ${fresh === 1 ? "it" : "them"} pass from now on`,
        ]
      : []),
  ];
}

/** Only a user who updates the file needs their ids. */
const unmetLine = ({ unmet }: KnownViolationsSummary): string =>
  `neither met nor ruled out: ${unmet.join(", ")}; if one is fixed, check its bounds from the file with --accept, or add --forget ID`;

/** `muchado.known.json: 1 new, 2 known, 1 gone; --accept updates it` */
function tally(
  { file, gone, unmet, accepted }: KnownViolationsSummary,
  passing: number,
  fresh: number,
): string {
  const parts = [
    [fresh, "new"],
    [accepted?.length ?? 0, "added"],
    [passing - (accepted?.length ?? 0), "known"],
    [gone.length, accepted ? "gone and removed" : "gone"],
    [unmet.length, "neither met nor ruled out"],
  ] as const;
  const counts = parts.flatMap(([number, what]) => (number > 0 ? `${formatCount(number)} ${what}` : []));
  const remedy = !accepted && fresh + gone.length > 0 ? "; --accept updates it" : "";
  return `${file}: ${counts.join(", ") || "nothing to add"}${remedy}`;
}
