/**
 * A theorem's program as a proof sees it. Any number of clients call the procedures of its workload, in any order and with any
 * arguments. An object has no tree and no times, but only its committed state and its *pending* invocations. `steps.ts` says why that
 * covers the ADO, and `machine.ts` runs such a program on concrete values.
 */

import { compilePredicate, type TheoremCompilationInput } from "../compile/compile-theorem.ts";
import type { AdoInstruction, ControlFlowGraph, Term } from "../compile/control-flow-graph.ts";
import { isAdoInstruction, termAndSubterms } from "../compile/control-flow-graph.ts";
import type { CompiledAdo, CompiledApplication } from "../compile/flow.ts";
import { compileAdo, compileAdoAsApplication, compileProcedures } from "../compile/flow.ts";
import { EFFECT_VARIABLE_NAME } from "../compile/lowering.ts";
import type { CallRetrySuffix, InvariantDeclaration, Span } from "../syntax/ast.ts";
import { errorAt, formatWarning } from "../syntax/errors.ts";
import type { Type } from "../types/types.ts";

export interface AbstractProgram {
  readonly sources: TheoremCompilationInput;
  readonly application: CompiledApplication;
  readonly specification: CompiledAdo | undefined;
  readonly groups: readonly AdoObjectOrFamily[];
  readonly procedures: readonly CallableProcedure[];
  readonly places: readonly WaitPoint[];
  /** Whether every call has a calling form, so that a method runs in one step. */
  readonly isAtomic: boolean;
  /** Whether any number of requests may arrive late. It is false if the program makes no request. */
  readonly hasLateRequests: boolean;
  /** The predicate of `always`, or the negated one of `never`. */
  readonly claim: InvariantConjunct | undefined;
  /** The invariants that the user has written, except those about another specification. */
  readonly invariants: readonly InvariantConjunct[];
  /** About the invariants of procedures that reach no call on an object. */
  readonly warnings: readonly string[];
  /** The slots of a client's hidden variables, or -1: the mark that `effect;` sets, and the count of its requests. */
  readonly effectSlot: number;
  readonly requestSlot: number;
}

/** A single object or a family. Objects are numbered in the order of the DApp's head. */
export interface AdoObjectOrFamily {
  readonly name: string;
  readonly type: CompiledAdo;
  readonly first: number;
  readonly size: number;
  /** For a family, its size as written: a number or a constant. */
  readonly count: string | undefined;
}

/** A procedure that clients may call. */
export interface CallableProcedure {
  /** Unlike in a search, a local keeps its value until the call ends, so that invariants can read it. */
  readonly code: ControlFlowGraph;
  readonly span: Span;
  /** Each with the types of the arguments that the workload passes. */
  readonly parameters: readonly { readonly types: readonly Type[]; readonly isFresh: boolean }[];
  /** The specification's method of that name. */
  readonly method: ControlFlowGraph | undefined;
}

/** An operation at which a client can wait. In an atomic program those are the invocations alone. */
export interface WaitPoint {
  readonly id: number;
  readonly procedure: CallableProcedure;
  /** The index of the operation in the code. */
  readonly at: number;
  readonly operation: AdoInstruction;
  readonly form: CallRetrySuffix;
  readonly ado: string;
}

/** Whether a place belongs to a call that stands for a request. A `!` and the bare operations are the leader's own, and are never late. */
export const maySendLateRequest = ({ form }: Pick<WaitPoint, "form">): boolean => form !== "" && form !== "!";

/** Who is at a place: a client that waits there, or a pending invocation, which keeps the frame that its client had there. */
export type CallFrameHolderKind = "client" | "sent";

/**
 * A predicate that is to hold in every state. With a `holder`, it is to hold for every client that waits at `place`, or for every
 * pending invocation that was made there. With a holder and no place, it is about the clients that are in no call.
 */
export interface InvariantConjunct {
  readonly name: string;
  readonly term: Term;
  readonly holder?: CallFrameHolderKind | undefined;
  readonly place?: WaitPoint | undefined;
}

/** The theorem must claim `implements`, `always` or `never`. */
export function abstractProgram(
  sources: TheoremCompilationInput,
  { hasLateRequests = false } = {},
): AbstractProgram {
  const { typed, theorem, constants } = sources;
  const { claim } = theorem;
  const dapp = typed.dapps.get(claim.subject.text);
  const application = dapp
    ? compileProcedures(typed, claim.subject.text, constants, { isForProof: true })
    : compileAdoAsApplication(typed, typed.subjects.get(theorem)!, constants);
  const specified = typed.specifications.get(theorem);
  const specification = specified && compileAdo(typed, specified, constants);
  const procedures = callablesOf(sources, application, specification);
  const operations = procedures.flatMap((procedure) => operationsOf(procedure, application));
  const isAtomic = operations.every(({ form }) => form !== "");
  const places = operations
    .filter(({ operation }) => !isAtomic || operation.kind === "invoke")
    .map((place, id) => ({ ...place, id }));
  const global = (dapp?.declaration.invariants ?? []).map((written) => ({
    name: nameOf(written),
    term: compilePredicate(sources, written.predicate).term,
  }));
  const slotOf = (name: string): number => application.variables.findIndex((one) => one.name === name);
  return {
    sources,
    application,
    specification,
    groups: groupsOf(sources, application),
    procedures,
    places,
    isAtomic,
    hasLateRequests: hasLateRequests && places.some(maySendLateRequest),
    claim: claimOf(sources),
    invariants: [...global, ...places.flatMap(invariantsAt)].filter(({ term }) => suits(term, specification)),
    warnings: withoutReach(procedures, places).map(({ span }) =>
      formatWarning(
        errorAt(application.source, span, NO_REACH, "write `assert` for what is true at one line"),
      ),
    ),
    effectSlot: slotOf(EFFECT_VARIABLE_NAME),
    requestSlot: slotOf("#requests"),
  };
}

function callablesOf(
  { typed, theorem }: TheoremCompilationInput,
  application: CompiledApplication,
  specification: CompiledAdo | undefined,
): CallableProcedure[] {
  const calls = theorem.given.flatMap((item) => (item.kind === "setting" ? [] : item.steps.flat()));
  const declared =
    typed.names.dapps.get(application.name)?.procedures ?? typed.names.ados.get(application.name)!.methods;
  return declared.flatMap(({ name, parameters }) => {
    const own = calls.filter(({ procedure }) => procedure.text === name.text);
    if (own.length === 0) return [];
    return {
      code: keepingLocals(application.procedures.get(name.text)!),
      span: name.span,
      parameters: parameters.map(({ isFresh = false }, i) => ({
        types: own.map((call) => typed.unifier.resolve(typed.types.get(call.arguments[i]!)!)),
        isFresh,
      })),
      method: specification?.methods.get(name.text),
    };
  });
}

function keepingLocals(code: ControlFlowGraph): ControlFlowGraph {
  const { slots, owned, parameters } = code;
  const named = [...slots.keys()].filter(
    (slot) =>
      slot >= owned &&
      !slots[slot]!.startsWith("#") &&
      (slot < owned + parameters || assignsToSlot(code, slot)),
  );
  const instructions = code.instructions.map((one) =>
    isAdoInstruction(one) ? { ...one, live: [...new Set([...named, ...one.live])] } : one,
  );
  return { ...code, instructions };
}

/** Whether some instruction assigns to the slot, or to a part of it. */
export const assignsToSlot = ({ instructions }: ControlFlowGraph, slot: number): boolean =>
  instructions.some((one) => one.kind === "set" && one.slot === slot);

function operationsOf(procedure: CallableProcedure, { name }: CompiledApplication): Omit<WaitPoint, "id">[] {
  const { instructions, notes } = procedure.code;
  return instructions.flatMap((operation, at) => {
    if (!isAdoInstruction(operation)) return [];
    // The clients of an object alone call its methods with `?`.
    const { form = "?", ado = name } = notes?.calls.find((call) => covers(call, at)) ?? {};
    return { procedure, at, operation, form, ado };
  });
}

function groupsOf(
  { typed, constants }: TheoremCompilationInput,
  { name, objects }: CompiledApplication,
): AdoObjectOrFamily[] {
  const declared = typed.dapps.get(name)?.objects;
  if (declared === undefined) return [{ ...objects[0]!, first: 0, size: 1, count: undefined }];
  let next = 0;
  return [...declared].map(([name, { instance, initial, count }]) => {
    const size = count === undefined ? 1 : ((constants.get(count) as number | undefined) ?? Number(count));
    next += size;
    return { name, type: compileAdo(typed, instance, constants, initial), first: next - size, size, count };
  });
}

function claimOf(sources: TheoremCompilationInput): InvariantConjunct | undefined {
  const { claim, name } = sources.theorem;
  if (!("predicate" in claim)) return undefined;
  const { term } = compilePredicate(sources, claim.predicate);
  const negated: Term = { kind: "unary", operator: "!", operand: term, span: term.span };
  return { name: name.text, term: claim.kind === "never" ? negated : term };
}

const nameOf = ({ name, span }: InvariantDeclaration): string =>
  name?.text ?? `the invariant in line ${span.line}`;

const covers = ({ from, to }: { readonly from: number; readonly to: number }, at: number): boolean =>
  from <= at && at < to;

/** The invariants of a procedure that reach a place. */
const notesAt = ({ procedure, at }: WaitPoint) =>
  (procedure.code.notes?.invariants ?? []).filter((one) => covers(one, at));

const invariantsAt = (place: WaitPoint): InvariantConjunct[] =>
  notesAt(place).map(({ written, term }) => ({ name: nameOf(written), term, holder: "client", place }));

const NO_REACH = "this invariant says nothing, since no call on an object follows it in its block";

function withoutReach(
  procedures: readonly CallableProcedure[],
  places: readonly WaitPoint[],
): InvariantDeclaration[] {
  const all = procedures.flatMap(({ code }) => code.notes?.invariants ?? []);
  const reaching = new Set(places.flatMap(notesAt).map(({ written }) => written));
  return [...new Set(all.map(({ written }) => written))].filter((one) => !reaching.has(one));
}

/** Whether an invariant speaks of no other specification than the theorem's. */
function suits(term: Term, specification: CompiledAdo | undefined): boolean {
  return termAndSubterms(term).every((part) => {
    if (part.kind !== "ghost") return true;
    if (part.name === "specification") return part.label === specification?.name;
    return (part.name !== "done" && part.name !== "answer") || specification !== undefined;
  });
}
