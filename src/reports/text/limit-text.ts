import { earlyEndText, type SearchLimitKind } from "../../verdicts/judge/run.ts";

/** Says which limit ended a run, and names its option. */
export function limitReachedText(limit: SearchLimitKind | null): string {
  if (limit === null || limit === "interrupted") return earlyEndText(limit);
  return `${earlyEndText(limit)} (--${limit === "runs" ? limit : `max-${limit === "time" ? "seconds" : limit}`})`;
}
