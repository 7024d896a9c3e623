/**
 * A prepared start: runs begin with the inputs of a script, each when all is quiet, and with no other input or fault. Once all is
 * quiet again, they are free.
 */

import { verdictRemarkText } from "../../../base/explanations/remarks.ts";
import { BoundsError } from "../../../modelling/model/model.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";

/** Timers or `request`, each with the node that gets it. */
export type StartupScript = readonly (readonly [input: string, node: number])[];

/** Where a state is in the preparation. From 0 on, it is quiet and waits for that line of the script. */
export const PHASE_AFTER_STARTUP_SCRIPT = -2;
export const PHASE_AWAITING_QUIESCENCE = -1;

/** @param used how many inputs with a budget a run has had, which are all the script's while it is not free */
export function startupScriptPhase(script: StartupScript, used: number, isQuiet: boolean): number {
  if (!isQuiet) return PHASE_AWAITING_QUIESCENCE;
  return used < script.length ? used : PHASE_AFTER_STARTUP_SCRIPT;
}

export const startupScriptRemark = (script: StartupScript): string =>
  verdictRemarkText("prepared", {
    script: script.map(([input, node]) => `${input} at ${roundOwnerText(node)}`).join(", then "),
  });

export const SCRIPT_NEVER_ENDS_MESSAGE =
  "no run gets through the script of prepared=1, because the nodes never get quiet or its node is down: leave out prepared";

/** @param inputs the total of a run, or 0  @throws BoundsError if the bounds leave no room for the script */
export function requireBoundsFitScript(
  model: string,
  script: StartupScript,
  bounds: { readonly [name: string]: number },
  inputs: number,
): void {
  const refuse = (lacking: string): never => {
    throw new BoundsError(`${model}: the script of prepared=1 needs at least ${lacking}`);
  };
  if (inputs > 0 && inputs < script.length) refuse(`inputs=${script.length}`);
  for (const [input, node] of script) {
    const times = script.filter(([other]) => other === input).length;
    if ((bounds[input] ?? 0) < times) refuse(`${input}=${times}`);
    if (node >= bounds.nodes!) refuse(`nodes=${node + 1}`);
  }
}
