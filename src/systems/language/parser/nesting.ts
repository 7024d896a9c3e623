/** Limits nesting depth so that recursive passes do not overflow the stack. */

import type { Declaration, Span } from "../syntax/ast.ts";
import type { ReportError } from "../syntax/errors.ts";
import type { Token } from "../syntax/tokens.ts";

/** How deep brackets and quantifiers may nest. */
const maxNesting = 100;

/** Reports the first token that stands too deep, so that whatever goes through the program by recursion has an end. Quantifiers
 *  nest without brackets, as far as the bracket that they are in, or their statement, goes. */
export function reportExcessNesting(tokens: readonly Token[], report: ReportError): boolean {
  const outside: number[] = [];
  let depth = 0;
  for (const { kind, span } of tokens) {
    if (kind === "(" || kind === "[" || kind === "{") outside.push(depth++);
    else if (kind === ")" || kind === "]" || kind === "}") depth = outside.pop() ?? 0;
    else if (kind === "forall" || kind === "exists") depth++;
    else if (kind === ";") depth = (outside.at(-1) ?? -1) + 1;
    if (depth <= maxNesting) continue;
    report(span, `more than ${maxNesting} brackets are open here`, "split the program up");
    return true;
  }
  return false;
}

/** How many statements and expressions may stand one in another, each operator in a row in the next. */
const maxDepth = 500;

/** Whether no part of `declaration` stands too deep for what goes through it by recursion; the first that does is reported. */
export function isWithinNestingLimit(declaration: Declaration, report: ReportError): boolean {
  let level: object[] = [declaration];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > maxDepth) {
      const { span } = level[0] as { span: Span };
      report(span, `more than ${maxDepth} expressions stand one in another here`, "assign parts to locals");
      return false;
    }
    const inner: object[] = [];
    // Lists and the like are no level by themselves: what is in them is looked at in the same round.
    for (const part of level) {
      for (const [name, value] of Object.entries(part)) {
        if (name !== "span" && typeof value === "object") ("kind" in value ? inner : level).push(value);
      }
    }
    level = inner;
  }
  return true;
}
