/** Runs the statements of JavaScript on symbolic values. A jump removes its states from the path, until its target is reached. */

import type {
  AnyNode,
  BlockStatement,
  Expression,
  ForOfStatement,
  ForStatement,
  IfStatement,
  Pattern,
  Statement,
  SwitchStatement,
  VariableDeclaration,
} from "acorn";
import { getOrCreate } from "../../../base/get-or-create.ts";
import { childrenOf, isFunction, namesBoundByPattern } from "../../../base/javascript/syntax-tree.ts";
import { and, equals, not, or, simplifyGiven } from "../logic/formulas.ts";
import { minus } from "../logic/sums.ts";
import { FALSE, type Term, TRUE, ZERO } from "../logic/term.ts";
import { iterateModelLoop } from "../loops/iterate.ts";
import type { EarlyExit } from "../loops/pass.ts";
import { strictEquals } from "../values/equality.ts";
import {
  noteBranchWatchpoint,
  noteConditionBranches,
  noteHazard,
  noteLoopCounts,
  refuseToProve,
  runUnderCondition,
  symbolicExecution,
} from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { integerSpanSegments } from "../values/segment.ts";
import { firstMatchingValue, isTruthy, type Value } from "../values/value.ts";
import { countingLoopOf } from "./counting.ts";
import {
  declarePatternVariables,
  evaluateBranchCondition,
  evaluateExpression,
  syntaxTypeInWords,
} from "./expressions.ts";
import { symbolicItemsOf } from "./lists.ts";
import { isNonNegative, type LoopMeasure, type LoopStatement, loopMeasureOf } from "./measure.ts";
import { LexicalScope } from "./scope.ts";

/** The paths on which statements have jumped. */
interface Jumps {
  readonly returns: EarlyExit[];
  readonly breaks: Term[];
  readonly continues: Term[];
}

const noJumps = (): Jumps => ({ returns: [], breaks: [], continues: [] });

const countOf = ({ returns, breaks, continues }: Jumps): number =>
  returns.length + breaks.length + continues.length;

const hoisted = new WeakMap<AnyNode, Pattern[]>();

/** What hides an outer variable in a whole function, even if it never runs: `var`, and outside strict mode `function`. */
function hoistedIn(node: AnyNode): Pattern[] {
  if (node.type === "VariableDeclaration" && node.kind === "var")
    return node.declarations.map(({ id }) => id);
  if (node.type === "FunctionDeclaration" && node.id) return [node.id];
  return isFunction(node) ? [] : childrenOf(node).flatMap(hoistedIn);
}

/**
 * Outside strict mode, a function in an inner block or another case would replace the one of its name among these statements.
 * @returns what is hoisted in their owner
 */
function requireDistinctFunctions(owner: AnyNode, statements: readonly Statement[]): Pattern[] {
  const all = hoistedIn(owner);
  const names = all.flatMap(namesBoundByPattern);
  for (const one of statements)
    if (one.type === "FunctionDeclaration" && names.filter((name) => name === one.id.name).length > 1)
      refuseToProve(`a proof cannot follow two declarations of ${one.id.name} in one function: rename one`);
  return all;
}

/** Runs the body of a function.  @returns its result */
export function executeFunctionBody(body: BlockStatement, scope: LexicalScope): Value {
  const { path } = symbolicExecution;
  const jumps = noJumps();
  for (const pattern of getOrCreate(hoisted, body, () => requireDistinctFunctions(body, body.body)))
    scope.reserve(pattern);
  runAll(body.body, scope, jumps);
  const exits = [...jumps.returns, { when: symbolicExecution.path, value: undefined }].filter(
    ({ when }) => when !== FALSE,
  );
  symbolicExecution.path = path;
  return firstMatchingValue(exits.map(({ when, value }) => ({ when: simplifyGiven(when, path), value })));
}

/** Hides the outer variables that the statements of a block declare again. */
function reserve(statements: readonly Statement[], scope: LexicalScope): void {
  for (const one of statements) {
    if (one.type === "LabeledStatement" && /^(Labeled|Function)/.test(one.body.type))
      refuseToProve("a proof cannot follow a label on a function or on another label");
    if (one.type === "ClassDeclaration" || one.type === "FunctionDeclaration") scope.reserve(one.id);
    if (one.type !== "VariableDeclaration") continue;
    for (const { id } of one.declarations) scope.reserve(id, { isConstant: one.kind === "const" });
  }
}

function runAll(statements: readonly Statement[], scope: LexicalScope, jumps: Jumps): void {
  reserve(statements, scope);
  for (const one of statements)
    if (one.type === "FunctionDeclaration") scope.declare(one.id.name, scope.surroundings.close(one, scope));
  const earlier = countOf(jumps);
  const skippable = new Map<Pattern, Term>();
  for (const one of statements) {
    if (one.type === "VariableDeclaration" && countOf(jumps) > earlier)
      for (const { id } of one.declarations) skippable.set(id, symbolicExecution.path);
    run(one, scope, jumps);
  }
  for (const [pattern, path] of skippable) scope.restrict(pattern, path);
}

function jump(paths: Term[]): void {
  paths.push(symbolicExecution.path);
  symbolicExecution.path = FALSE;
}

/** Goes on where any of `paths` has arrived, all of which lie within `start`. */
function rejoin(start: Term, paths: readonly Term[]): void {
  symbolicExecution.path = and(start, or(...paths.map((path) => simplifyGiven(path, start))));
}

function run(node: Statement, scope: LexicalScope, jumps: Jumps): void {
  if (symbolicExecution.path === FALSE) return;
  scope.visit(node);
  switch (node.type) {
    case "EmptyStatement":
    case "FunctionDeclaration":
      break;
    case "ExpressionStatement":
      evaluateExpression(node.expression, scope);
      break;
    case "VariableDeclaration":
      requireLexical(node);
      for (const { id, init } of node.declarations)
        declarePatternVariables(id, init ? evaluateExpression(init, scope) : undefined, scope);
      break;
    case "BlockStatement":
      runAll(node.body, new LexicalScope(scope), jumps);
      break;
    case "IfStatement":
      runIf(node, scope, jumps);
      break;
    case "ReturnStatement":
      jumps.returns.push({
        value: node.argument ? evaluateExpression(node.argument, scope) : undefined,
        when: symbolicExecution.path,
      });
      jump([]);
      break;
    case "ThrowStatement":
      noteHazard("throws", TRUE, "this error is thrown");
      jump([]);
      break;
    case "BreakStatement":
    case "ContinueStatement":
      jump(node.type === "BreakStatement" ? jumps.breaks : jumps.continues);
      break;
    case "SwitchStatement":
      runSwitch(node, new LexicalScope(scope), jumps);
      break;
    case "ForOfStatement":
      runForOf(node, scope, jumps);
      break;
    case "ForStatement":
      runFor(node, new LexicalScope(scope), jumps);
      break;
    case "WhileStatement":
    case "DoWhileStatement":
      unroll(node, new LexicalScope(scope), jumps);
      break;
    default:
      refuseToProve(
        `a proof cannot follow this ${syntaxTypeInWords(node.type)}: write it with if, for … of, and functions that return`,
      );
  }
}

function runIf(node: IfStatement, scope: LexicalScope, jumps: Jumps): void {
  const { path } = symbolicExecution;
  const test = noteConditionBranches(isTruthy(evaluateBranchCondition(node, node.test, scope)));
  const sides = [[test, node.consequent] as const, [not(test), node.alternate] as const].map(
    ([condition, side]) => {
      const start = and(path, condition);
      symbolicExecution.path = start;
      if (side) run(side, scope, jumps);
      return { start, end: symbolicExecution.path };
    },
  );
  rejoin(path, sides.every(({ start, end }) => start === end) ? [path] : sides.map(({ end }) => end));
}

function runSwitch(node: SwitchStatement, scope: LexicalScope, jumps: Jumps): void {
  const { discriminant, cases } = node;
  const { path } = symbolicExecution;
  const value = evaluateBranchCondition(node, discriminant, scope);
  const breaks = [] as Term[];
  // What one case declares, another cannot rely on.
  const statements = cases.flatMap(({ consequent }) => consequent);
  reserve(statements, scope);
  getOrCreate(hoisted, node, () => requireDistinctFunctions(node, statements));
  let isUnmatched = TRUE;
  const entries = cases.map(({ test }) => {
    if (!test) return undefined;
    const matches = and(
      isUnmatched,
      runUnderCondition(isUnmatched, () => strictEquals(value, evaluateExpression(test, scope)), FALSE),
    );
    isUnmatched = and(isUnmatched, not(matches));
    noteBranchWatchpoint("this case applies", () => matches, scope.surroundings.placeOf(test));
    return matches;
  });
  noteBranchWatchpoint("no case applies", () => isUnmatched, scope.surroundings.placeOf(discriminant));
  symbolicExecution.path = FALSE;
  for (const [i, { consequent }] of cases.entries()) {
    rejoin(path, [symbolicExecution.path, entries[i] ?? isUnmatched]);
    runAll(consequent, new LexicalScope(scope), { ...jumps, breaks });
  }
  rejoin(path, [symbolicExecution.path, ...breaks, entries.includes(undefined) ? FALSE : isUnmatched]);
}

/** Runs a loop over an array. `pass` runs one iteration.  @returns whether it jumps out */
function runOverItems(items: SymbolicArray, jumps: Jumps, pass: (item: Value, inner: Jumps) => void): Term {
  const { when, value } = iterateModelLoop(items, (item) => {
    const { path } = symbolicExecution;
    const inner = noJumps();
    pass(item, inner);
    symbolicExecution.path = path;
    const returns = inner.returns.map(({ when, value }) => ({ when: simplifyGiven(when, path), value }));
    const isReturn = or(...returns.map(({ when }) => when));
    const isBreak = or(...inner.breaks.map((one) => simplifyGiven(one, path)));
    const outcome = SymbolicRecord.of({
      isReturn: isBreak === FALSE ? TRUE : isReturn,
      result: firstMatchingValue(returns),
    });
    return { when: or(isReturn, isBreak), value: outcome };
  });
  if (!(value instanceof SymbolicRecord)) return when;
  const returns = and(when, isTruthy(value.get("isReturn")));
  if (returns !== FALSE)
    jumps.returns.push({ when: and(symbolicExecution.path, returns), value: value.get("result") });
  symbolicExecution.path = and(symbolicExecution.path, not(returns));
  return when;
}

function requireLexical({ kind }: VariableDeclaration): void {
  if (kind !== "let" && kind !== "const") refuseToProve(`a proof cannot follow ${kind}: write let or const`);
}

function runForOf(node: ForOfStatement, scope: LexicalScope, jumps: Jumps): void {
  const { left, right, body, await: waits } = node;
  if (left.type !== "VariableDeclaration" || waits) refuseToProve("a proof needs for (const … of …) here");
  requireLexical(left);
  const withNames = (): LexicalScope => {
    const own = new LexicalScope(scope);
    reserve([left], own);
    return own;
  };
  const items = symbolicItemsOf(evaluateExpression(right, withNames()));
  scope.visit(node);
  runOverItems(items, jumps, (item, inner) => {
    const own = withNames();
    declarePatternVariables(left.declarations[0]!.id, item, own);
    run(body, own, inner);
  });
}

function runFor(node: ForStatement, scope: LexicalScope, jumps: Jumps): void {
  const { init } = node;
  if (init?.type === "VariableDeclaration") runAll([init], scope, jumps);
  else if (init) evaluateExpression(init, scope);
  const loop = countingLoopOf(node, scope);
  scope.visit(node);
  // A function that `init` has made keeps the variables from before the first iteration.
  if (loop === undefined) unroll(node, scope.copy(), jumps);
  else
    runOverItems(loop.items, jumps, (item, inner) =>
      loop.within(item, (own) => {
        for (const condition of loop.conditions) leaveUnless(condition, own, inner.breaks);
        const { path } = symbolicExecution;
        run(node.body, own, inner);
        rejoin(path, [symbolicExecution.path, ...inner.continues]);
      }),
    );
}

function leaveUnless(test: Expression, scope: LexicalScope, breaks: Term[]): void {
  if (symbolicExecution.path === FALSE) return;
  const holds = noteConditionBranches(
    isTruthy(evaluateExpression(test, scope)),
    "the condition",
    scope.surroundings.placeOf(test),
  );
  breaks.push(and(symbolicExecution.path, not(holds)));
  symbolicExecution.path = and(symbolicExecution.path, holds);
}

/** The most iterations that run one by one: in all, and of those that may or may not happen. */
const MAX_ITERATIONS = { all: 10_000, uncertain: 24, uncertainIfFinite: 256 };

/** Runs a loop one iteration after another, until no state is left on the path or its measure must take over. */
function unroll(node: LoopStatement, first: LexicalScope, jumps: Jumps): void {
  const { path } = symbolicExecution;
  const breaks = [] as Term[];
  const returned = jumps.returns.length;
  /** The path at the start of each iteration. */
  const starts: Term[] = [];
  let scope = first;
  let uncertain = 0;
  let isMeasured = false;
  for (let count = 0; symbolicExecution.path !== FALSE; count++) {
    const before = symbolicExecution.path;
    if (node.test && (count > 0 || node.type !== "DoWhileStatement")) {
      const measure = loopMeasureOf(node, scope);
      const isLong = !symbolicExecution.isFinite && uncertain === MAX_ITERATIONS.uncertain;
      const left = measure?.(scope);
      isMeasured =
        left !== undefined && (left.literal === undefined || (isLong && (left.literal as number) > 0));
      if (isMeasured) {
        runMeasured(node, measure!, scope.copy(), jumps);
        break;
      }
      leaveUnless(node.test, scope, breaks);
    }
    const start = symbolicExecution.path;
    const continues = [] as Term[];
    const jumped = breaks.length + jumps.returns.length;
    starts.push(start);
    run(node.body, scope, { returns: jumps.returns, breaks, continues });
    rejoin(
      start,
      jumped === breaks.length + jumps.returns.length ? [start] : [symbolicExecution.path, ...continues],
    );
    if (symbolicExecution.path !== before && symbolicExecution.path !== FALSE) uncertain++;
    scope = scope.copy();
    if (node.type === "ForStatement" && node.update && symbolicExecution.path !== FALSE)
      evaluateExpression(node.update, scope);
    scope.visit(node);
    if (
      count > MAX_ITERATIONS.all ||
      uncertain > MAX_ITERATIONS[symbolicExecution.isFinite ? "uncertainIfFinite" : "uncertain"]
    )
      refuseToProve(
        "a proof cannot tell how often this loop runs: let its test compare a number with a limit, as in i < n",
      );
  }
  symbolicExecution.path = path;
  const [once = FALSE, twice = FALSE] = starts;
  if (!isMeasured)
    noteLoopCounts({ none: () => not(once), one: () => and(once, not(twice)), several: () => twice });
  symbolicExecution.path = and(
    path,
    ...jumps.returns.slice(returned).map(({ when }) => not(simplifyGiven(when, path))),
  );
}

const STALLS =
  "a proof needs each iteration of this loop to bring the number in its test nearer to the limit";

/** Goes through the values of the measure from the first down to 1. Where the measure has that value, an iteration runs. */
function runMeasured(node: LoopStatement, measure: LoopMeasure, scope: LexicalScope, jumps: Jumps): void {
  const requireEnd = (own: LexicalScope): void => {
    const goesOn = isTruthy(evaluateExpression(node.test!, own));
    own.visit(node);
    noteHazard("limit", goesOn, STALLS, { mayBeEndless: true });
  };
  const most = measure(scope);
  scope.visit(node);
  const hasLeft = runOverItems(
    new SymbolicArray(integerSpanSegments({ low: ZERO, high: most })),
    jumps,
    (passed, inner) => {
      const level = measure(scope);
      symbolicExecution.path = and(symbolicExecution.path, equals(level, minus(most, passed as Term)));
      const own = scope.copy();
      leaveUnless(node.test!, own, inner.breaks);
      const { path } = symbolicExecution;
      run(node.body, own, inner);
      rejoin(path, [symbolicExecution.path, ...inner.continues]);
      if (symbolicExecution.path === FALSE) return;
      const next = own.copy();
      if (node.type === "ForStatement" && node.update) evaluateExpression(node.update, next);
      scope.follow(next);
      const stalls = simplifyGiven(isNonNegative(minus(measure(next), level)), symbolicExecution.path);
      runUnderCondition(stalls, () => requireEnd(next), undefined);
      inner.breaks.push(and(symbolicExecution.path, stalls));
    },
  );
  runUnderCondition(not(hasLeft), () => requireEnd(scope), undefined);
}
