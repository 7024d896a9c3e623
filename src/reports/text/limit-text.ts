import { earlyEndText, type Limit } from "../../verdicts/judge/run.ts";

/** Says which limit ended a run, and names its option. */
export function limitText(limit: Limit | null): string {
  if (limit === null || limit === "interrupted") return earlyEndText(limit);
  return `${earlyEndText(limit)} (--${limit === "runs" ? limit : `max-${limit === "time" ? "seconds" : limit}`})`;
}
