/** Turns the options that `drive` has had since fast-check 4 into the plugins that replace them in fast-check 5. */

import * as fc from "fast-check";
import { congruential32 } from "pure-rand/generator/congruential32";
import { mersenne } from "pure-rand/generator/mersenne";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

/** The options of `fc.assert`, with shorthands for its plugins. Times are in milliseconds. */
export interface RunnerOptions extends Omit<fc.Parameters<unknown>, "randomType"> {
  readonly randomType?: NonNullable<fc.Parameters["randomType"]> | keyof typeof GENERATORS;
  /** A run fails if it takes longer. */
  readonly timeout?: number;
  readonly skipAllAfterTimeLimit?: number;
  readonly interruptAfterTimeLimit?: number;
  readonly markInterruptAsFailure?: boolean;
  readonly skipEqualValues?: boolean;
  readonly ignoreEqualValues?: boolean;
  readonly unbiased?: boolean;
  /** Gets the outcome in place of the default report, and throws if the test is to fail. */
  readonly reporter?: (details: fc.RunDetails<unknown>) => void;
  readonly asyncReporter?: (details: fc.RunDetails<unknown>) => Promise<void>;
  /** Whether the message has the trace, which is otherwise in its `cause`. True unless given. */
  readonly includeErrorInReport?: boolean;
}

const GENERATORS = {
  congruential: congruential32,
  congruential32,
  mersenne,
  xoroshiro128plus,
  xorshift128plus,
};

/** The parameters of `fc.assert`. It ignores the shorthands among them. */
export function runnerParameters({ randomType, ...options }: RunnerOptions): fc.Parameters<unknown> {
  return {
    ...options,
    ...(randomType && { randomType: typeof randomType === "string" ? GENERATORS[randomType] : randomType }),
    noDefaultPlugins: true,
    plugins: [...(options.plugins ?? []), ...pluginsFor(options)],
  };
}

/** Each plugin wraps those after it. */
function* pluginsFor(options: RunnerOptions): Generator<fc.Plugin<unknown>> {
  const { timeout, skipAllAfterTimeLimit, interruptAfterTimeLimit, includeErrorInReport = true } = options;
  const reporter = options.asyncReporter ?? options.reporter;
  if (reporter !== undefined) yield () => ({ onAllRunsComplete: reporter });
  else if (!options.noDefaultPlugins) yield fc.defaultReporter({ includeErrorInReport });
  if (options.ignoreEqualValues) yield fc.ignoreEqualValues();
  if (options.skipEqualValues) yield fc.skipEqualValues();
  if (interruptAfterTimeLimit !== undefined) {
    const failOnInterrupt = options.markInterruptAsFailure ?? false;
    yield fc.interruptAfterTimeLimit(interruptAfterTimeLimit, { failOnInterrupt });
  }
  if (skipAllAfterTimeLimit !== undefined) yield skipAllFrom(performance.now() + skipAllAfterTimeLimit);
  if (options.unbiased) yield fc.unbiased();
  if (timeout !== undefined) yield fc.timeout(timeout);
}

function skipAllFrom(deadline: number): fc.Plugin<unknown> {
  return () => ({
    decorateRun: (run) => (values, context) =>
      performance.now() < deadline ? run(values, context) : new fc.PreconditionFailure(),
  });
}
