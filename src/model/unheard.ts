/**
 * Notices answers that nobody hears. What a function given to `forEach` returns goes nowhere, and a promise counts as true wherever
 * one is asked for true or false: a guard or a property written so lets everything pass, and no compiler objects.
 */

import { promiseHooks } from "node:v8";
import { Misread } from "../schema/drafts/type.ts";

const FOR_EACH =
  "forEach does nothing with what its function returns: write every(…) or some(…), or a loop, for (const … of …)";
const PROMISE = "an async function was called, for which nobody waits: its promise counts as true";

type Each = (this: unknown, call: (...given: unknown[]) => unknown, self?: unknown) => void;

/** Calls `look`, which calls what it is given to have a {@link Misread} thrown if a promise was made since. */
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

/** Whether a function returns what it says it does: `(x) => (all &&= x)` returns a value, too, but for nobody. */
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
