/**
 * Detects results that are silently lost. `forEach` discards what its callback returns, and a promise is always truthy.
 * A guard or property with either mistake always passes, and the compiler does not object.
 */

import { promiseHooks } from "node:v8";
import { Misread } from "../schema/drafts/type.ts";

const FOR_EACH =
  "forEach does nothing with what its function returns: write every(…) or some(…), or a loop, for (const … of …)";
const PROMISE = "an async function was called, for which nobody waits: its promise counts as true";

type Each = (this: unknown, call: (...given: unknown[]) => unknown, self?: unknown) => void;

/** Calls `look` with a function that throws a {@link Misread} if a promise has been created in the meantime. */
export function listen<T>(look: (check: () => void) => T): T {
  let promised: Misread | undefined;
  const stop = promiseHooks.onInit(() => {
    promised ??= new Misread(PROMISE);
  }) as () => void;
  const kinds = [Array.prototype, Set.prototype, Map.prototype] as unknown as { forEach: Each }[];
  const original = kinds.map((kind) => kind.forEach);
  for (const [i, kind] of kinds.entries()) kind.forEach = hearing(original[i]!);
  try {
    return look(() => {
      const first = promised;
      promised = undefined;
      if (first !== undefined) throw first;
    });
  } finally {
    for (const [i, kind] of kinds.entries()) kind.forEach = original[i]!;
    stop();
  }
}

function hearing(forEach: Each): Each {
  return function (call, self) {
    if (typeof call !== "function") return forEach.call(this, call, self);
    return forEach.call(
      this,
      function (this: unknown, ...given) {
        const answer = call.apply(this, given);
        const isAnswer = typeof answer === "boolean" || typeof answer === "string";
        if (isAnswer && hasStatements(call)) throw new Misread(FOR_EACH);
      },
      self,
    );
  };
}

/** Whether a function's returns are explicit. `(x) => (all &&= x)` returns a value only by accident. */
function hasStatements(call: (...given: unknown[]) => unknown): boolean {
  const text = Function.prototype.toString.call(call);
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    if ("([{".includes(text[i]!)) depth++;
    else if (")]}".includes(text[i]!)) depth--;
    else if (depth === 0 && text.startsWith("=>", i)) return /^\s*\{/.test(text.slice(i + 2));
  }
  return true;
}
