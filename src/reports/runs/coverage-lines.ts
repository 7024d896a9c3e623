/** Formats how often each action, fault and event happened, for `--coverage`. */

import type { Coverage } from "../../verdicts/judge/run.ts";
import { formatCount } from "../text/figures.ts";
import { escapeUnprintable } from "../text/printable.ts";

export function coverageLines({ actions, faults, events }: Coverage): string[] {
  const table = (title: string, counts: { readonly [name: string]: number }): string[] => {
    const rows = Object.entries(counts).map(
      ([name, number]) => [escapeUnprintable(name), formatCount(number)] as const,
    );
    const width = Math.max(...rows.map(([, number]) => number.length));
    return rows.length === 0
      ? []
      : [`  ${title}:`, ...rows.map(([name, number]) => `    ${number.padStart(width)}  ${name}`)];
  };
  return [
    ...table("steps by action", actions),
    ...table("steps by fault", faults),
    ...table("steps by abstract event", events),
  ];
}
