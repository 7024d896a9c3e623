import { endAt, type Limit } from "../../verdicts/judge/run.ts";

/** Says which limit ended a run, and names its option. */
export function cutBy(limit: Limit | null): string {
  if (limit === null || limit === "interrupted") return endAt(limit);
  return `${endAt(limit)} (--${limit === "runs" ? limit : `max-${limit === "time" ? "seconds" : limit}`})`;
}
