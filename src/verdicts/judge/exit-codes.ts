/** The exit codes of all commands. 0 means that everything holds. */

export const EXIT_VIOLATED = 1;
export const EXIT_INCONCLUSIVE = 2;
export const EXIT_VACUOUS = 3;
/** Wrong usage, or a model or file that cannot be read. */
export const EXIT_USAGE = 64;
/** The tool or a model is at fault. */
export const EXIT_ERROR = 70;
export const EXIT_INTERRUPTED = 130;

const FROM_THE_GRAVEST = [EXIT_ERROR, EXIT_USAGE, EXIT_VIOLATED, EXIT_VACUOUS, EXIT_INCONCLUSIVE];

/** The exit code with the highest precedence; 0 for an empty list. */
export function gravestExitCode(codes: readonly number[]): number {
  return FROM_THE_GRAVEST.find((code) => codes.includes(code)) ?? 0;
}
