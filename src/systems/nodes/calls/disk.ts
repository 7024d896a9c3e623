/** What a node has written, and what of that a crash can lose. Writes reach the disk in order, so a crash loses only the latest ones. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import type { Effect, Stored } from "../hosts/host.ts";

export interface NodeDisk {
  /** With all writes, synced or not. */
  readonly stored: Stored;
  /** What the disk has held since its last sync, from the latest back, each once and without `stored`. Absent if all is synced. */
  readonly earlier?: readonly Stored[];
}

/** The disk after some effects. A number stands for a send. */
export function diskAfter(
  { stored, earlier = [] }: NodeDisk,
  effects: readonly (Effect | number)[],
): NodeDisk {
  for (const effect of effects) {
    if (typeof effect === "number" || !isDiskEffect(effect)) continue;
    const next = effect.kind === "store" ? withValues(stored, effect.values) : stored;
    earlier = isSyncingEffect(effect)
      ? []
      : [stored, ...earlier].filter((one) => !hasSameJsonText(one, next));
    stored = next;
  }
  return { stored, ...(earlier.length > 0 && { earlier }) };
}

/** What a crash can leave. The index counts the writes that it loses. */
export const disksAfterCrash = ({ stored, earlier = [] }: NodeDisk): Stored[] => [stored, ...earlier];

type DiskEffect = Extract<Effect, { kind: "store" | "sync" }>;

export const isDiskEffect = (effect: { readonly kind: string }): effect is DiskEffect =>
  effect.kind === "store" || effect.kind === "sync";

export const isSyncingEffect = (effect: DiskEffect): boolean => effect.kind === "sync" || !effect.unsynced;

function withValues(stored: Stored, values: Stored): Stored {
  const latest = new Map([...Object.entries(stored), ...Object.entries(values)]);
  const all = [...latest].filter(([, value]) => value !== null);
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)));
}
