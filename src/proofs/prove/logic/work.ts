/** Counts the steps of synchronous work, such as a translation, so that a limit or an interrupt can stop it. */

/** The work needs more steps than it was given. */
export class TooMuchWork extends Error {
  override readonly name = "TooMuchWork";
}

/** No number of steps would do, since a list has no end. */
export class UnboundedWork extends TooMuchWork {}

const STEPS_BETWEEN_POLLS = 4096;

const meter = { steps: 0, limit: Infinity, nextPoll: 0, poll: (): void => {} };

/** How many steps all work has taken so far. */
export const workStepsSpent = (): number => meter.steps;

/** Counts some steps.  @throws TooMuchWork, or what the function given to {@link runWithPolling} throws */
export function spendWorkSteps(steps: number): void {
  meter.steps += steps;
  if (meter.steps > meter.limit) throw new TooMuchWork();
  if (meter.steps < meter.nextPoll) return;
  meter.nextPoll = meter.steps + STEPS_BETWEEN_POLLS;
  meter.poll();
}

export const spendOneWorkStep = (): void => spendWorkSteps(1);

/** Runs `code`.  @returns `undefined` if it needs more than so many steps */
export function runWithinWorkBudget<T>(steps: number, code: () => T): T | undefined {
  const { limit } = meter;
  meter.limit = Math.min(limit, meter.steps + steps);
  try {
    return code();
  } catch (error) {
    if (error instanceof TooMuchWork) return undefined;
    throw error;
  } finally {
    meter.limit = limit;
  }
}

/** Runs `code`, and calls `poll` every few milliseconds meanwhile. */
export function runWithPolling<T>(poll: () => void, code: () => T): T {
  const outer = meter.poll;
  meter.poll = poll;
  try {
    return code();
  } finally {
    meter.poll = outer;
  }
}
