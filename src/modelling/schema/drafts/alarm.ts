/**
 * Passes errors and audit requests from model code to the engine. A `catch` in the model could swallow the error for a
 * full list or a misspelt field, and the step would count. Such an error is therefore also noted here, and the engine
 * throws it again.
 */

export const alarm: {
  /** The first error that was noted since the last {@link takeError}. */
  error: Error | undefined;
  /** Whether the code did something for the first time, so that its state should be audited. */
  wantsAudit: boolean;
  /** Whether the code runs on a state that need not be reachable. */
  isMuted: boolean;
} = { error: undefined, wantsAudit: false, isMuted: false };

/** Notes an error that is about to be thrown into model code. */
export function noteError<E extends Error>(error: E): E {
  alarm.error ??= error;
  return error;
}

/** Removes and returns the noted error. */
export function takeError(): Error | undefined {
  const { error } = alarm;
  alarm.error = undefined;
  return error;
}

/** Calls model code.  @throws the error that it threw, or else a noted error that it swallowed */
export function rethrowSwallowed<T>(code: () => T): T {
  const earlier = takeError();
  try {
    const answer = code();
    if (alarm.error !== undefined) throw alarm.error;
    return answer;
  } finally {
    alarm.error = earlier;
  }
}

/** Calls model code on a state that may be unreachable, and discards whatever it notes. */
export function runMuted<T>(code: () => T): T {
  const { error, wantsAudit, isMuted } = alarm;
  alarm.isMuted = true;
  try {
    return code();
  } finally {
    alarm.error = error;
    alarm.wantsAudit = wantsAudit;
    alarm.isMuted = isMuted;
  }
}
