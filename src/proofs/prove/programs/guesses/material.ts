/**
 * Collects the expressions that guesses are made of. They come from the program itself: its variables and fields, and what its procedures,
 * its methods and its specification compute, as far as that has a meaning where the guess is to hold.
 */

import type {
  AbstractProgram,
  CallableProcedure,
  InvariantConjunct,
  WaitPoint,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import { requiredConjuncts } from "../../../../systems/language/abstraction/mistakes.ts";
import {
  type ControlFlowGraph,
  directSubterms,
  type Term as Expression,
  type Instruction,
  termAndSubterms,
  termsOfInstruction,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import {
  binaryExpression,
  componentExpression,
  distinctExpressions,
  expressionKey,
  fieldExpression,
  ghostExpression,
  literalExpression,
  mapEntryExpression,
  objectFieldExpression,
  objectReferenceExpression,
  SELF_CLIENT_EXPRESSION,
  slotExpression,
  specificationFieldExpression,
  tupleExpression,
} from "./expressions.ts";

/** Where a guess is to hold. */
export type InvariantGuessScope = Pick<InvariantConjunct, "holder" | "place">;

export interface InvariantBuildingBlocks {
  /** The expressions that have a meaning in the scene, with all their parts. */
  readonly expressions: readonly Expression[];
  /** Every read of a map that is a field of a single object or of the specification, in any scene. */
  readonly reads: readonly (Expression & { readonly kind: "entry" })[];
  /** The `B` of each `A ==> B` that the claim or an invariant of the DApp states. */
  readonly conclusions: readonly Expression[];
}

export function collectInvariantBuildingBlocks(
  program: AbstractProgram,
  { holder, place }: InvariantGuessScope,
): InvariantBuildingBlocks {
  const procedures = place ? [place.procedure] : program.procedures;
  const hasValue = (slot: number): boolean =>
    holder !== undefined &&
    slot !== program.effectSlot &&
    (slot < program.application.variables.length || (place?.operation.live.includes(slot) ?? false));
  const isOwn = (part: Expression): boolean => {
    if (part.kind === "slot") return hasValue(part.slot);
    if (part.kind === "me") return holder !== undefined;
    return part.kind !== "quantifier" && directSubterms(part).every(isOwn);
  };
  // The slots of a claim are the variables of its quantifiers.
  const claimed = (program.claim ? termAndSubterms(program.claim.term) : []).filter((part) =>
    termAndSubterms(part).every(({ kind }) => kind !== "slot"),
  );
  const names = place?.procedure.code.slots ?? program.application.variables.map(({ name }) => name);
  const fields = new Set(fieldsOf(program).map(expressionKey));
  const everywhere = program.procedures
    .flatMap((procedure) => computedIn(program, procedure))
    .flatMap(termAndSubterms);
  const all = [
    ...names.map((name, slot) => slotExpression(slot, name)),
    SELF_CLIENT_EXPRESSION,
    ...ghostsAt(program, place),
    ...fieldsOf(program),
    ...claimed,
    // The length of a map matters only if some code takes it.
    ...everywhere.filter(
      (one) => one.kind === "apply" && one.builtIn === "len" && fields.has(expressionKey(one.argument)),
    ),
    literalExpression(0),
    ...procedures.flatMap((procedure) => computedIn(program, procedure)),
  ];
  return {
    expressions: distinctExpressions(all.flatMap(termAndSubterms).filter(isOwn)).filter(
      (one) => one.kind !== "ghost" || one.name !== "specification",
    ),
    conclusions: requiredConjuncts(program).flatMap(({ holder, term }) =>
      holder ? [] : conclusionsOf(term),
    ),
    reads: everywhere.filter((one) => one.kind === "entry").filter(({ of }) => fields.has(expressionKey(of))),
  };
}

function conclusionsOf(predicate: Expression, isConditional = false): Expression[] {
  if (predicate.kind === "binary" && predicate.operator === "==>")
    return conclusionsOf(predicate.right, true);
  if (predicate.kind === "binary" && predicate.operator === "&&")
    return directSubterms(predicate).flatMap((part) => conclusionsOf(part, isConditional));
  if (isConditional) return [predicate];
  if (predicate.kind !== "quantifier" || predicate.quantifier !== "forall") return [];
  return conclusionsOf(predicate.body).map((body) => ({ ...predicate, body }));
}

function ghostsAt({ specification, isAtomic }: AbstractProgram, place: WaitPoint | undefined): Expression[] {
  if (place === undefined) return [];
  return [
    ...(specification ? [ghostExpression("done"), ghostExpression("answer")] : []),
    ...(isAtomic && place.form === "?" ? [ghostExpression("unheard")] : []),
    ...freshParametersAt(place).map((value) =>
      binaryExpression(ghostExpression("issuer", value), "==", SELF_CLIENT_EXPRESSION),
    ),
  ];
}

export function freshParametersAt(place: WaitPoint | undefined): Expression[] {
  if (place === undefined) return [];
  const { code, parameters } = place.procedure;
  return parameters.flatMap(({ isFresh }, i) =>
    isFresh ? slotExpression(code.owned + i, code.slots[code.owned + i]!) : [],
  );
}

function fieldsOf({ groups, specification }: AbstractProgram): Expression[] {
  const singles = groups.filter(({ count }) => count === undefined);
  return [
    ...singles.flatMap((group) =>
      group.type.fields.map((_, i) =>
        objectFieldExpression(objectReferenceExpression(group), group.type.name, i),
      ),
    ),
    ...(specification?.fields.map((_, i) => specificationFieldExpression(specification.name, i)) ?? []),
  ];
}

/** What a procedure computes, and what its methods and its specification do, in the procedure's own slots. */
function computedIn(program: AbstractProgram, procedure: CallableProcedure): Expression[] {
  const { code, method } = procedure;
  const invoked = program.places.flatMap(({ procedure: own, operation, ado }) => {
    if (own !== procedure || operation.kind !== "invoke") return [];
    const { object } = operation;
    const isNamed = object.kind === "literal";
    // The methods of objects of one ADO differ in their defaults. An object that a local holds may be any of them.
    const groups = program.groups.filter(({ type, first, size }) =>
      isNamed
        ? first <= (object.value as number) && (object.value as number) < first + size
        : type.name === ado,
    );
    return groups.flatMap((group) => {
      const own = group.count === undefined && isNamed ? objectReferenceExpression(group) : object;
      const fields = group.type.fields.map((_, i) => objectFieldExpression(own, ado, i));
      const method = group.type.methods.get(operation.method)!;
      return [...fields, ...asSeenByCaller(method, [...fields, ...operation.arguments], operation.request)];
    });
  });
  const parameters = procedure.parameters.map((_, i) =>
    slotExpression(code.owned + i, code.slots[code.owned + i]!),
  );
  const specified =
    program.specification?.fields.map((_, i) =>
      specificationFieldExpression(program.specification!.name, i),
    ) ?? [];
  return [
    ...code.instructions.flatMap((instruction) => [
      ...expressionsOf(instruction, code),
      ...definitionIn(instruction, code),
    ]),
    ...invoked,
    ...(method
      ? asSeenByCaller(
          method,
          [...specified, ...parameters],
          tupleExpression(SELF_CLIENT_EXPRESSION, ghostExpression("calls")),
        )
      : []),
  ];
}

/** What an instruction reads, and the part that it writes. */
function expressionsOf(instruction: Instruction, { slots }: ControlFlowGraph): readonly Expression[] {
  if (instruction.kind !== "set") return termsOfInstruction(instruction);
  const target = instruction.path.reduce(
    (whole, step) => {
      if (step.kind === "entry") return mapEntryExpression(whole, step.key, step.absent);
      return step.kind === "field"
        ? fieldExpression(whole, step.name)
        : componentExpression(whole, step.index);
    },
    slotExpression(instruction.slot, slots[instruction.slot]!),
  );
  return [target, instruction.value];
}

/** After `x := e`, `x == e` may go on holding. */
function definitionIn(instruction: Instruction, code: ControlFlowGraph): Expression[] {
  if (instruction.kind !== "set") return [];
  const [target, value] = expressionsOf(instruction, code) as [Expression, Expression];
  return value.kind === "literal" ? [] : [binaryExpression(target, "==", value)];
}

/** The expressions of a method, with `slots` for its fields and parameters. A local that is assigned once stands for its value. */
function asSeenByCaller(
  method: ControlFlowGraph,
  slots: readonly Expression[],
  request: Expression | undefined,
): Expression[] {
  const meanings = new Map(slots.entries());
  const translate = (part: Expression): Expression | undefined => {
    if (part.kind === "slot") return meanings.get(part.slot);
    if (part.kind === "request") return request;
    const parts = directSubterms(part).map(translate);
    return parts.includes(undefined) ? undefined : withPartsOfTerm(part, parts as Expression[]);
  };
  return method.instructions.flatMap((instruction) => {
    const own = expressionsOf(instruction, method)
      .flatMap(termAndSubterms)
      .flatMap((part) => translate(part) ?? []);
    const value = instruction.kind === "set" && instruction.path.length === 0 && translate(instruction.value);
    if (value && !meanings.has(instruction.slot)) meanings.set(instruction.slot, value);
    return own;
  });
}

/** An expression of a method with other parts, in the order of `directSubterms`. */
function withPartsOfTerm(whole: Expression, parts: readonly Expression[]): Expression {
  const [first, second] = parts as [Expression, Expression];
  switch (whole.kind) {
    case "some":
      return { ...whole, value: first };
    case "tuple":
    case "list":
      return { ...whole, elements: parts };
    case "record":
      return { ...whole, fields: whole.fields.map(([name], i) => [name, parts[i]!]) };
    case "field":
    case "component":
      return { ...whole, of: first };
    case "entry":
      return { ...whole, of: first, key: second };
    case "nth":
      return { ...whole, of: first, position: second };
    case "unary":
      return { ...whole, operand: first };
    case "binary":
      return { ...whole, left: first, right: second };
    case "apply":
      return { ...whole, argument: first };
    default:
      return whole;
  }
}
