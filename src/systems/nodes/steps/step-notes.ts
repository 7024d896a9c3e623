/** Tells what a node writes in a step, and what a crash loses. A step's label only counts effects, since replays go by it. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { diskAfter, disksAfterCrash, type NodeDisk } from "../calls/disk.ts";
import type { CachedNodeCall, NodeHostingSetup } from "../calls/node-calls.ts";
import { pendingInputsAfter } from "../calls/open-inputs.ts";
import { printJson } from "../calls/print-json.ts";
import { type LocalState, printAddressedInput } from "../calls/values.ts";
import type { Stored } from "../hosts/host.ts";
import type { NodeMove } from "./node-moves.ts";

/** Lines such as `written: vote = 2`, in the order of the effects.  @param before the node that moves */
export function diskWriteAndLossNotes(
  { inputs }: NodeHostingSetup,
  before: LocalState,
  { parts, lostWrites }: NodeMove,
): string[] {
  const notes: string[] = [];
  const lost = (effect: CachedNodeCall["effects"][number], stored: Stored): string => {
    if (typeof effect === "number") return `lost message: ${printAddressedInput(inputs.decode(effect))}`;
    if (effect.kind === "store") return `lost write: ${printWrite(stored, effect.values)}`;
    if (effect.kind === "sync") return "lost sync";
    if (effect.kind === "job") return `lost job: ${printAddressedInput(effect)}`;
    return `lost answer: c${effect.id} = ${printJson(effect.result)}`;
  };
  let disk: NodeDisk = before._host;
  let { open = [] } = before._host;
  for (const part of parts) {
    if (part === undefined) {
      const jobs = open.filter(({ kind }) => kind === "job");
      notes.push(...jobs.map((job) => `lost job: ${printAddressedInput(job)}`));
      const stored = disksAfterCrash(disk)[lostWrites]!;
      const deleted = Object.fromEntries(Object.keys(stored).map((key) => [key, null]));
      if (lostWrites > 0)
        notes.push(`lost for lack of a sync: ${printWrite(stored, { ...deleted, ...disk.stored })}`);
      notes.push(`stored at the crash: ${printWrite({}, stored) || "nothing"}`);
      disk = { stored };
      continue;
    }
    const done = part.call.effects.slice(0, part.effects).filter((effect) => typeof effect !== "number");
    open = pendingInputsAfter(open, inputs.decode(part.call.input), done);
    let wanted = disk;
    for (const [i, effect] of part.call.effects.entries()) {
      if (i >= part.effects) notes.push(lost(effect, wanted.stored));
      else notes.push(...notesOnWrite(effect, wanted.stored));
      wanted = diskAfter(wanted, [effect]);
      if (i < part.effects) disk = wanted;
    }
  }
  return notes;
}

function notesOnWrite(effect: CachedNodeCall["effects"][number], stored: Stored): string[] {
  if (typeof effect === "number") return [];
  if (effect.kind !== "store") return effect.kind === "sync" ? ["synced"] : [];
  return [`written${effect.unsynced ? " without a sync" : ""}: ${printWrite(stored, effect.values)}`];
}

/** `term = 2; vote deleted`, without the keys that keep their values. */
function printWrite(before: Stored, values: Stored): string {
  return Object.entries(values)
    .filter(([key, value]) => !hasSameJsonText(before[key] ?? null, value))
    .map(([key, value]) => (value === null ? `${key} deleted` : `${key} = ${printJson(value)}`))
    .join("; ");
}
