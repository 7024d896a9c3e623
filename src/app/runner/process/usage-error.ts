/** The errors for a user's mistakes. Only their message is printed, and the exit code is 64. */
export class UsageError extends Error {
  override readonly name: string = "UsageError";
}

/** Errors in a program or a harness. Each has several lines: what is wrong, where it is, and what to write instead. */
export class ProgramError extends UsageError {
  override readonly name = "ProgramError";
}

/** A server that a command needs has failed. Only the message is printed, and the exit code is 70. */
export class ServiceError extends Error {
  override readonly name = "ServiceError";
}
