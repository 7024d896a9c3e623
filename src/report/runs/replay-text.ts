/** Formats the result of `muchado replay`. */

import { ASSUMPTION, unshownBy } from "../../trace/assumed-state.ts";
import type { Refusal, Replay } from "../../trace/replay.ts";
import { isJustRun, type TraceDocument } from "../../trace/trace-document.ts";
import { plural } from "../text/figures.ts";
import type { Painter } from "../text/paint.ts";
import { printable, printableLines } from "../text/printable.ts";
import { shownReason } from "../traces/shown-reason.ts";
import { configuration } from "./run-text.ts";

/** The maximum number of lines of a list. */
const MAX_LINES = 12;

/** @param target the model the trace was run on, as it was named. */
export function replayText(
  { outcome, step, why, refusal, difference }: Replay,
  { property, bounds, faults, trace }: TraceDocument,
  { target, paint }: { target: string; paint: Painter },
): string {
  const isRun = isJustRun({ property });
  const isWitness = property.verdict === "holds" && !isRun;
  const all = trace.steps.length;
  const where = `${paint.strong(printable(target))}${configuration({ bounds, faults })}`;
  const name = printable(property.name);
  const lines: string[] = [];
  if (outcome === "fails") {
    const [reason, ...more] = printableLines(shownReason(why, { trace }) ?? "");
    const early = step !== null && step < all ? ` already at step ${step} of ${all}` : ` at step ${step}`;
    if (isWitness)
      lines.push(`${paint.good("still a witness")} of ${name}: ${where}, after ${plural(all, "step")}`);
    else
      lines.push(
        `${paint.bad("still fails")}: ${where},${early}`,
        `  ${paint.bad(name)}: ${reason}`,
        ...more.map((line) => `    ${line}`),
        ...(trace.first.isAssumed
          ? [`  not inductive: ${printable(unshownBy(trace, property.name))}`, `  ${ASSUMPTION}`]
          : []),
      );
  } else if (outcome === "holds") {
    const what = isRun ? "can be followed" : isWitness ? "no longer a witness" : "no longer fails";
    lines.push(
      `${paint[isWitness ? "doubtful" : "good"](what)}: ${where}`,
      `  ${all === 1 ? "its step" : `all ${all} steps`} can be taken, ${why === null ? `and ${name} ${isWitness ? "is not seen at the end" : "holds in each"}` : `but ${printable(why)}`}`,
    );
  } else {
    lines.push(
      `${paint.doubtful("diverges")}: ${where}, at step ${step} of ${all}`,
      ...(trace.first.isAssumed && step === 0
        ? ["the model's conjuncts or types now exclude the assumed state"]
        : refusalLines(refusal!)
      ).map((line) => `  ${line}`),
    );
  }
  if (difference !== null) {
    lines.push(
      difference.step === 0
        ? "  the first state differs:"
        : `  from step ${difference.step} on, the states differ:`,
      ...(difference.fields.length === 0
        ? ["    in a way that does not show when they are printed"]
        : cut(difference.fields).map((line) => `    ${line}`)),
    );
  }
  return `${lines.join("\n")}\n`;
}

/** Why a step cannot be taken, followed by what its guard read or by the available choices. */
export function refusalLines(refusal: Refusal): string[] {
  switch (refusal.kind) {
    case "first state":
      return ["the model does not start in the first state of the trace"];
    case "no action":
      return [`${printable(refusal.action)}: there is no such action or fault`];
    case "other parameters":
      return [
        `${printable(refusal.label)} cannot be taken: ${[
          ...refusal.missing.map((name) => `it does not say what ${printable(name)} is`),
          ...refusal.unknown.map((name) => `there is no parameter ${printable(name)}`),
        ].join(", and ")}`,
      ];
    case "no choice":
      return choiceLines(refusal);
    case "guard":
      return [
        `${printable(refusal.label)} cannot be taken: its guard refuses${refusal.read.length === 0 ? "" : ", having read"}`,
        ...cut(refusal.read).map((line) => `  ${line}`),
      ];
  }
}

function choiceLines({
  label,
  parameter,
  choices,
  standing = [],
}: Refusal & { kind: "no choice" }): string[] {
  const open = `${printable(parameter)} can be ${choices.length === 0 ? "nothing here" : "only"}`;
  const begin = `${printable(label)} cannot be taken: `;
  return [
    ...(standing.length === 0
      ? [`${begin}${open}`]
      : [`${begin}the state has`, ...cut(standing).map((line) => `  ${line}`), open]),
    ...cut(choices).map((choice) => `  ${choice}`),
  ];
}

export function cut(lines: readonly string[]): string[] {
  const shown = lines.slice(0, MAX_LINES).map(printable);
  return lines.length > MAX_LINES ? [...shown, `and ${lines.length - MAX_LINES} more`] : shown;
}

/** What `muchado replay --json` prints. */
export function replayDocument(
  answer: Replay,
  { bounds, faults, property: { name, verdict } }: TraceDocument,
  { tool, target, exitCode }: Pick<TraceDocument, "tool" | "target"> & { readonly exitCode: number },
) {
  return { tool, target, bounds, faults, property: { name, verdict }, ...answer, exitCode };
}
