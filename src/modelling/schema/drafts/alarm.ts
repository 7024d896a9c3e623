/**
 * Passes errors and audit requests from model code to the engine. A `catch` in the model could swallow the error for a
 * full list or a misspelt field, and the step would count. Such an error is therefore also noted here, and the engine
 * throws it again.
 */

export const pendingModelCodeReports: {
  /** The first error that was noted since the last {@link takePendingError}. */
  error: Error | undefined;
  /** Whether the code did something for the first time, so that its state should be audited. */
  wantsAudit: boolean;
  /** Whether the code runs on a state that need not be reachable. */
  isMuted: boolean;
} = { error: undefined, wantsAudit: false, isMuted: false };

/** Notes an error that is about to be thrown into model code. */
export function recordPendingError<E extends Error>(error: E): E {
  pendingModelCodeReports.error ??= error;
  return error;
}

/** Removes and returns the noted error. */
export function takePendingError(): Error | undefined {
  const { error } = pendingModelCodeReports;
  pendingModelCodeReports.error = undefined;
  return error;
}

/** Calls model code.  @throws the error that it threw, or else a noted error that it swallowed */
export function runRethrowingSwallowed<T>(code: () => T): T {
  const earlier = takePendingError();
  try {
    const answer = code();
    if (pendingModelCodeReports.error !== undefined) throw pendingModelCodeReports.error;
    return answer;
  } finally {
    pendingModelCodeReports.error = earlier;
  }
}

/** Calls model code on a state that may be unreachable, and discards whatever it notes. */
export function runDiscardingModelReports<T>(code: () => T): T {
  const { error, wantsAudit, isMuted } = pendingModelCodeReports;
  pendingModelCodeReports.isMuted = true;
  try {
    return code();
  } finally {
    pendingModelCodeReports.error = error;
    pendingModelCodeReports.wantsAudit = wantsAudit;
    pendingModelCodeReports.isMuted = isMuted;
  }
}
