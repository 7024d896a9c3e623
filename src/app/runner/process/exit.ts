/** Ends the process, and reports it as a fault if a model file does so instead. */

import { userCodeLocation } from "../../../modelling/model/stack.ts";
import { EXIT_ERROR } from "../../../verdicts/judge/exit-codes.ts";
import { reportNoAnswer } from "./notices.ts";

let isExpected = false;

/** Ends the process. */
export function exitProcess(exitCode: number): never {
  isExpected = true;
  process.exit(exitCode);
}

/** Lets any code end the process from now on. A language server exits when its client asks it to, and the supervisor ends a blocked command. */
export function allowAnyExit(): void {
  isExpected = true;
}

/** Turns an exit that does not come from {@link exitProcess} into a fault, so that it cannot be mistaken for an answer. */
export function reportUnexpectedExit(): void {
  process.on("exit", (code) => {
    if (isExpected) return;
    const ended = `the process ended with exit code ${code} before there was an answer`;
    // The caller of `process.exit` is on the stack, unless an uncaught error ends the process.
    const place = userCodeLocation(new Error());
    process.exitCode = reportNoAnswer(
      EXIT_ERROR,
      place === undefined ? `${ended}; does a model file end it?` : `${place}: ${ended}`,
    );
  });
}
