/** Converts the validation of a log to a `Run`, so that `muchado ci` reports it like a search. */

import { blankRunResultWithoutModel } from "../../verdicts/judge/blank-run.ts";
import type { Run } from "../../verdicts/judge/run.ts";
import type { Validation } from "../../verdicts/validate/validate.ts";
import { logRejectionText } from "./validation.ts";

/** What a report needs besides the validation itself. */
export interface LogValidationRunContext {
  readonly log: string;
  readonly target: string;
  readonly seconds: number;
  readonly repeat: string;
}

/** The name of the property that the log is a run of its model. */
const EXPLAINED = "explained";

/** The validation as a run. Each step is an event of the log, or was filled in. */
export function runFromLogValidation(validation: Validation, context: LogValidationRunContext): Run {
  const { verdict, limit, events, others, explained, filled, violations, instance } = validation;
  const isViolated = verdict === "not explained" || violations.length > 0;
  const isKnown = { explained: "holds", "not explained": "violated", inconclusive: "inconclusive" } as const;
  return {
    ...unvalidatedLogRun(context),
    bounds: instance.bounds,
    verdict: isViolated ? "violated" : isKnown[verdict],
    limit: limit === "places" ? "states" : limit,
    vacuous: events === 0 ? ["the log has no event that maps to the model"] : [],
    properties: [
      {
        name: EXPLAINED,
        kind: "always",
        verdict: isKnown[verdict],
        trace: null,
        why: verdict === "explained" ? null : logRejectionText(validation),
      },
      ...violations.map(({ property, why, explanation, event }) => ({
        name: property,
        kind: "always" as const,
        verdict: "violated" as const,
        trace: null,
        why: event === undefined ? `${why} (in the first state)` : `${why} (after ${event.place})`,
        ...(explanation && { explanation }),
      })),
    ],
    states: explained + filled + 1,
    transitions: explained + filled,
    depth: explained + filled,
    log: { events, others, explained, filled },
  };
}

/** An inconclusive run, for a log that has not been validated. */
export function unvalidatedLogRun({ log, target, seconds, repeat }: LogValidationRunContext): Run {
  return {
    ...blankRunResultWithoutModel({ target: `${log} by ${target}`, workers: 1, seconds, repeat }),
    theorem: `the log is a run of ${target}`,
  };
}
