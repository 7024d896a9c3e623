/** Lowers statements to instructions. */

import type { Expression, Procedure, Span, Statement } from "../syntax/ast.ts";
import { assignedNames } from "../syntax/visit.ts";
import type { AccessPathSegment, Term } from "./control-flow-graph.ts";
import {
  containsProcedureCall,
  lowerCall,
  lowerExpression,
  lowerExpressions,
  storeInHiddenLocal,
} from "./lower-expression.ts";
import { EFFECT_VARIABLE_NAME, type LoweringContext } from "./lowering.ts";
import { abortedValue, failValue, unitValue, unsetValue } from "./values.ts";

/**
 * Lowers a body whose parameters are already in `lowering.locals`. Locals begin without a value. An inlined procedure (`isInner`)
 * may run repeatedly in a loop, so it gets instructions that unset its locals each time.
 */
export function lowerProcedureBody(lowering: LoweringContext, procedure: Procedure, isInner = false): void {
  for (const name of assignedNames(procedure.body)) {
    if (lowering.locals.has(name.text) || isTaken(lowering, name.text)) continue;
    const slot = lowering.slot(name.text);
    lowering.locals.set(name.text, slot);
    if (isInner) lowering.set(slot, { kind: "literal", value: unsetValue, span: name.span }, name.span);
  }
  lowerStatements(lowering, procedure.body);
}

/** Whether the name already refers to a field, variable, object, enumeration member or constant, so that it cannot be a local. */
function isTaken(lowering: LoweringContext, name: string): boolean {
  const { owner } = lowering;
  return (
    owner.owned.includes(name) ||
    owner.objects.has(name) ||
    owner.typed.names.members.has(name) ||
    owner.constants.has(name)
  );
}

function lowerStatements(lowering: LoweringContext, statements: readonly Statement[]): void {
  const invariants = [];
  for (const written of statements) {
    if (written.kind !== "invariant") lowerStatement(lowering, written);
    else if (lowering.owner.isForProof)
      invariants.push({ written, from: lowering.here, term: lowerExpression(lowering, written.predicate) });
  }
  lowering.notes.invariants.push(...invariants.map((one) => ({ ...one, to: lowering.here })));
}

function lowerStatement(lowering: LoweringContext, statement: Statement): void {
  switch (statement.kind) {
    case "assign": {
      const { target, value } = statement;
      const keepsKeys = value.kind === "apply" || containsProcedureCall(lowering, [value]);
      const { slot, path } = lowerPlace(lowering, target, keepsKeys);
      lowering.set(slot, lowerExpression(lowering, value), statement.span, path);
      break;
    }
    case "evaluate":
      if (statement.expression.kind === "call") lowerCall(lowering, statement.expression, false);
      else {
        const term = lowerExpression(lowering, statement.expression);
        // The value of `the(x);` is unused, but it must be evaluated, because it is an error if `x` is None.
        if (term.kind === "apply") storeInHiddenLocal(lowering, term);
      }
      break;
    case "if":
      lowerIf(lowering, statement);
      break;
    case "while":
      lowerWhile(lowering, statement);
      break;
    case "for-range":
      lowerRange(lowering, statement);
      break;
    case "for-each":
      lowerEach(lowering, statement);
      break;
    case "block":
      lowerStatements(lowering, statement.body);
      break;
    case "break":
      lowering.loops.at(-1)!.breaks.push(lowering.jump());
      break;
    case "continue":
      lowering.loops.at(-1)!.continues.push(lowering.jump());
      break;
    case "return":
      lowerReturn(lowering, statement);
      break;
    case "abort": {
      // Unlike `return`, `abort` also leaves the procedures into which this one is inlined.
      const { span } = statement;
      lowering.emit({ kind: "return", value: { kind: "literal", value: abortedValue, span }, span });
      break;
    }
    case "assert": {
      const { condition, span } = statement;
      storeInHiddenLocal(lowering, {
        kind: "apply",
        builtIn: "assert",
        argument: lowerExpression(lowering, condition),
        span,
      });
      break;
    }
    case "effect": {
      const { span } = statement;
      if (lowering.owner.isForProof)
        lowering.set(
          lowering.owner.owned.indexOf(EFFECT_VARIABLE_NAME),
          { kind: "literal", value: true, span },
          span,
        );
      break;
    }
  }
}

/**
 * The slot that an assignment to `target` changes, and the path to the changed part. With `keepsKeys`, keys are saved in hidden
 * locals, because code that is evaluated after them may change their variables.
 */
function lowerPlace(
  lowering: LoweringContext,
  target: Expression,
  keepsKeys = false,
): { slot: number; path: AccessPathSegment[] } {
  if (target.kind === "field") {
    const { slot, path } = lowerPlace(lowering, target.of, keepsKeys);
    return { slot, path: [...path, { kind: "field", name: target.name.text }] };
  }
  if (target.kind === "index") {
    const { slot, path } = lowerPlace(
      lowering,
      target.of,
      keepsKeys || containsProcedureCall(lowering, [target.key]),
    );
    const type = lowering.typeOf(target.of);
    if (type.kind === "tuple" && target.key.kind === "integer") {
      return { slot, path: [...path, { kind: "component", index: target.key.value }] };
    }
    const key = lowerExpression(lowering, target.key);
    const kept = keepsKeys && key.kind !== "literal" ? storeInHiddenLocal(lowering, key) : key;
    return { slot, path: [...path, { kind: "entry", key: kept, absent: lowering.absentOf(type) }] };
  }
  const place = lowerExpression(lowering, target);
  if (place.kind !== "slot") throw new Error("the checker lets only variables be assigned to");
  return { slot: place.slot, path: [] };
}

function lowerIf(lowering: LoweringContext, statement: Statement & { kind: "if" }): void {
  const ends: number[] = [];
  statement.branches.forEach((branch, i) => {
    const condition = lowerExpression(lowering, branch.condition);
    const skip = lowering.branch(condition, branch.condition.span);
    lowerStatements(lowering, branch.body);
    const isLast = i === statement.branches.length - 1 && statement.otherwise === undefined;
    if (!isLast) ends.push(lowering.jump());
    lowering.patchJumps([skip], lowering.here);
  });
  lowerStatements(lowering, statement.otherwise ?? []);
  lowering.patchJumps(ends, lowering.here);
}

function lowerWhile(lowering: LoweringContext, statement: Statement & { kind: "while" }): void {
  const start = lowering.here;
  const end = lowering.branch(lowerExpression(lowering, statement.condition), statement.condition.span);
  const { breaks, continues } = lowerLoopBody(lowering, statement.body);
  lowering.patchJumps(continues, start);
  lowering.jump(start);
  lowering.patchJumps([end, ...breaks], lowering.here);
}

/** Lowers `for i in a..b`. After the last iteration `i` is b, and after a `break` it keeps its value. */
function lowerRange(lowering: LoweringContext, statement: Statement & { kind: "for-range" }): void {
  const { span } = statement.variable;
  const [from, to] = lowerExpressions(lowering, [statement.from, statement.to]);
  const limit = to!.kind === "literal" ? to! : storeInHiddenLocal(lowering, to!);
  const { slot } = lowerPlace(lowering, nameExpression(statement.variable));
  lowering.set(slot, from!, span);
  const end = emitCountingLoop(lowering, slot, limit, span, () => lowerLoopBody(lowering, statement.body));
  if (from!.kind !== "literal" || limit.kind !== "literal") return;
  if ((from!.value as number) <= (limit.value as number))
    lowering.counted.push({ end, slot, limit: limit.value });
}

/** Lowers `for x in list`. The list is evaluated once, and its values come in the order of their keys. */
function lowerEach(lowering: LoweringContext, statement: Statement & { kind: "for-each" }): void {
  const { span } = statement.variable;
  const lowered = lowerExpression(lowering, statement.list);
  const list = isConstant(lowered) ? lowered : storeInHiddenLocal(lowering, lowered);
  const position = lowering.slot("#position");
  lowering.set(position, { kind: "literal", value: 0, span }, span);
  const length: Term =
    lowered.kind === "list"
      ? {
          kind: "literal",
          value: lowered.elements.length,
          span,
          ...(lowered.family && { origin: { kind: "size", family: lowered.family } }),
        }
      : { kind: "apply", builtIn: "len", argument: list, span };
  const { slot } = lowerPlace(lowering, nameExpression(statement.variable));
  emitCountingLoop(lowering, position, length, span, () => {
    lowering.set(slot, { kind: "nth", of: list, position: lowering.term(position, span), span }, span);
    return lowerLoopBody(lowering, statement.body);
  });
}

/** Emits a loop that runs `body` and increments the counter while it is below the limit.  @returns the index of its exit branch */
function emitCountingLoop(
  lowering: LoweringContext,
  counter: number,
  limit: Term,
  span: Span,
  body: () => { breaks: readonly number[]; continues: readonly number[] },
): number {
  const count = lowering.term(counter, span);
  const start = lowering.here;
  const end = lowering.branch({ kind: "binary", operator: "<", left: count, right: limit, span }, span);
  const { breaks, continues } = body();
  lowering.patchJumps(continues, lowering.here);
  const one: Term = { kind: "literal", value: 1, span };
  lowering.set(counter, { kind: "binary", operator: "+", left: count, right: one, span }, span);
  lowering.jump(start);
  lowering.patchJumps([end, ...breaks], lowering.here);
  return end;
}

function lowerLoopBody(lowering: LoweringContext, body: readonly Statement[]) {
  const loop = { breaks: [], continues: [] };
  lowering.loops.push(loop);
  lowerStatements(lowering, body);
  lowering.loops.pop();
  return loop;
}

/** `return;` in a procedure gives the call up and answers FAIL; in a method it answers nothing. */
function lowerReturn(lowering: LoweringContext, statement: Statement & { kind: "return" }): void {
  const { span } = statement;
  const gaveUp = lowering.owner.place === "procedure" ? failValue : unitValue;
  const value: Term =
    statement.value === undefined
      ? { kind: "literal", value: gaveUp, span }
      : lowerExpression(lowering, statement.value);
  if (lowering.expansion === undefined) lowering.emit({ kind: "return", value, span });
  else {
    lowering.set(lowering.expansion.result, value, span);
    lowering.expansion.returns.push(lowering.jump());
  }
}

function isConstant(term: Term): boolean {
  return term.kind === "literal" || (term.kind === "list" && term.elements.every(isConstant));
}

function nameExpression(name: { text: string; span: Span }): Expression {
  return { kind: "name", name: name.text, isOwn: false, span: name.span };
}
