/** Finds the mutations of an `.ado` program: in the applications that its theorems are about, and in their objects. */

import { getOrCreate } from "../../base/get-or-create.ts";
import type {
  AdoDeclaration,
  DappDeclaration,
  Expression,
  Procedure,
  Program,
  Statement,
  Theorem,
} from "../../systems/language/syntax/ast.ts";
import { expressionsIn, statementsIn } from "../../systems/language/syntax/visit.ts";
import {
  dropGuardEdits,
  dropStatementEdit,
  forceConditionTo,
  offByOneLiteralEdits,
  offByOneThresholdEdits,
  replaceComparison,
} from "./edits.ts";
import {
  type Mutation,
  type MutationEdit,
  type SourceFile,
  sortDistinctEdits,
  type TextRange,
} from "./mutation.ts";

export interface ProgramMutation extends Mutation {
  /** The names of the theorems whose calls can lead to the changed code. */
  readonly theorems: readonly string[];
}

/** The mutations for these theorems of a program without errors. */
export function programMutations(program: Program, theorems: readonly Theorem[]): ProgramMutation[] {
  const systems = theorems.map((theorem) => ({ name: theorem.name.text, ...systemOf(program, theorem) }));
  const edits = [...new Set(systems.flatMap(({ all }) => all))].flatMap((procedure) => {
    const reaching = systems.filter(({ reached }) => reached.has(procedure)).map(({ name }) => name);
    return editsOf(program.source, procedure).map((edit) => ({ ...edit, theorems: reaching }));
  });
  const files = programFiles(program);
  return sortDistinctEdits(edits).map((edit) => {
    const { source, offset } = files.findLast(({ offset }) => offset <= edit.start)!;
    return { ...edit, source, start: edit.start - offset, end: edit.end - offset };
  });
}

/** The files of a program, each with the offset of its text in the program's source. */
export function programFiles({
  file,
  source,
  imported = [],
}: Program): { source: SourceFile; offset: number }[] {
  const starts = [{ file, start: 0 }, ...imported];
  return starts.map(({ file, start }, i) => {
    // A line break stands between two texts.
    const end = (starts[i + 1]?.start ?? source.length + 1) - 1;
    return { source: { file, text: source.slice(start, end) }, offset: start };
  });
}

/** The mutant, with the specifications of the original. One ADO may be both an object of the system and its specification. */
export function withUnmutatedSpecifications(original: Program, mutant: Program): Program {
  // No name in a program can have a space.
  const renamed = <N extends { readonly text: string }>(name: N): N => ({
    ...name,
    text: `${name.text} as specified`,
  });
  const specified = new Set<string>();
  const declarations = mutant.declarations.map((one) => {
    if (one.kind !== "theorem" || one.claim.kind !== "implements") return one;
    specified.add(one.claim.specification.text);
    return { ...one, claim: { ...one.claim, specification: renamed(one.claim.specification) } };
  });
  const specifications = original.declarations.flatMap((one) =>
    one.kind === "ado" && specified.has(one.name.text) ? { ...one, name: renamed(one.name) } : [],
  );
  return { ...mutant, declarations: [...specifications, ...declarations] };
}

/** All procedures and methods of what a theorem is about, and those that its calls can lead to. */
function systemOf(
  { declarations }: Program,
  { claim, given }: Theorem,
): { all: Procedure[]; reached: Set<Procedure> } {
  const named = (name: string) => declarations.filter((one) => one.name.text === name);
  const dapp = named(claim.subject.text).find((one): one is DappDeclaration => one.kind === "dapp");
  const types = dapp?.objects.flatMap(({ type }) => (type.kind === "named" ? type.name.text : [])) ?? [
    claim.subject.text,
  ];
  const ados = types.flatMap(named).filter((one): one is AdoDeclaration => one.kind === "ado");
  const methods = ados.flatMap((ado) => ado.methods);
  const procedures = dapp?.procedures ?? [];
  const calls = given.flatMap((item) => (item.kind === "setting" ? [] : item.steps.flat()));
  const [methodsNamed, proceduresNamed] = [byName(methods), byName(procedures)];
  const reached = new Set(
    calls.flatMap(({ procedure }) => (dapp ? proceduresNamed : methodsNamed).get(procedure.text) ?? []),
  );
  for (const { body } of reached)
    for (const expression of expressionsIn(body)) {
      if (expression.kind === "apply")
        for (const one of proceduresNamed.get(expression.name.text) ?? []) reached.add(one);
      if (expression.kind === "call")
        for (const one of methodsNamed.get(expression.operation.text) ?? []) reached.add(one);
    }
  return { all: [...methods, ...procedures], reached };
}

function byName(procedures: readonly Procedure[]): Map<string, Procedure[]> {
  const named = new Map<string, Procedure[]>();
  for (const one of procedures) getOrCreate(named, one.name.text, () => []).push(one);
  return named;
}

function editsOf(text: string, { body }: Procedure): MutationEdit[] {
  const asserted = expressionsIn(statementsIn(body).filter(({ kind }) => kind === "assert"));
  return [
    ...statementsIn(body).flatMap((statement) => editsOfStatement(text, statement)),
    ...expressionsIn(body)
      .filter((one) => !asserted.includes(one))
      .flatMap((expression) => editsOfExpression(text, expression)),
  ];
}

function editsOfStatement(text: string, statement: Statement): MutationEdit[] {
  switch (statement.kind) {
    case "assign":
    case "evaluate":
    case "break":
    case "continue":
    case "while":
    case "for-range":
    case "for-each":
      return [dropStatementEdit(statement.span)];
    case "if":
      return statement.branches.flatMap(({ condition, body }, i, { length }) => {
        const edits = dropGuardEdits({
          condition: stretchOf(text, condition),
          leaves: ["return", "abort", "break", "continue"].includes(body.at(-1)?.kind ?? ""),
          hasElse: statement.otherwise !== undefined || i < length - 1,
        });
        return edits.map((edit) => keepingOperations(text, condition, edit));
      });
    default:
      return [];
  }
}

/** A condition with operations, as in `if (o.push() == FAIL)`, still carries them out: only their answers are ignored. */
function keepingOperations(text: string, condition: Expression, edit: MutationEdit): MutationEdit {
  if (!expressionsIn(condition).some(({ kind }) => kind === "call" || kind === "apply")) return edit;
  const own = text.slice(edit.start, edit.end);
  const isLoose = condition.kind === "binary" && ["||", "==>"].includes(condition.operator);
  const operator = edit.replacement === "true" ? "||" : "&&";
  return { ...edit, replacement: `${isLoose ? `(${own})` : own} ${operator} ${edit.replacement}` };
}

/** The text of an expression. Its span lacks the opening parentheses of a first operand, as in `(a + b) < c`. */
function stretchOf(text: string, { span: { start, end } }: Expression): TextRange {
  const code = text.slice(start, end).replaceAll(/"(?:[^"\\]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\//g, "");
  let from = start;
  for (let open = code.split(")").length - code.split("(").length; open > 0; open--)
    from = text.lastIndexOf("(", from - 1);
  return { start: from, end };
}

function editsOfExpression(text: string, expression: Expression): MutationEdit[] {
  if (expression.kind === "integer") return offByOneLiteralEdits(expression.span, expression.value);
  if (expression.kind !== "binary") return [];
  const { operator, left, right } = expression;
  if (operator !== "&&" && operator !== "||") {
    const threshold = { ...stretchOf(text, right), isAtom: right.kind !== "binary" };
    return [
      ...replaceComparison(text, operator, left.span, right.span),
      ...(right.kind === "integer" ? [] : offByOneThresholdEdits(text, operator, expression.span, threshold)),
    ];
  }
  return [left, right]
    .filter((operand) => operand.kind !== "binary" || operand.operator !== operator)
    .map((operand) => forceConditionTo(stretchOf(text, operand), operator === "&&"));
}
