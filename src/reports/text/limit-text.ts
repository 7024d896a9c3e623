import { type SearchLimitKind, searchStopReasonText } from "../../verdicts/judge/run.ts";

/** Says which limit ended a run, and names its option. */
export function limitReachedText(limit: SearchLimitKind | null): string {
  if (limit === null || limit === "interrupted") return searchStopReasonText(limit);
  return `${searchStopReasonText(limit)} (--${limit === "runs" ? limit : `max-${limit === "time" ? "seconds" : limit}`})`;
}
