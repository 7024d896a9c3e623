/** The compiler's intermediate representation: control-flow graphs, instructions and terms. */

import type { BinaryOperator, CallRetrySuffix, InvariantDeclaration, Span } from "../syntax/ast.ts";
import { isFail, type Value } from "./values.ts";

/**
 * A method or a procedure as a control-flow graph: a list of instructions that refer to each other by index. It works on a frame of
 * slots: first those of its owner (the object's fields, or the client's variables), then the parameters, then the locals. A client
 * can rest only at an operation; every other instruction belongs to the step before it.
 */
export interface ControlFlowGraph {
  readonly name: string;
  /** Names of the slots of the frame; those of hidden locals begin with `#`. */
  readonly slots: readonly string[];
  /** How many slots belong to the owner, and how many are parameters behind them. */
  readonly owned: number;
  readonly parameters: number;
  readonly instructions: readonly Instruction[];
  /** Only code that is compiled for a proof has these. */
  readonly notes?: ProofAnnotations;
}

/** What a proof must know about stretches of instructions. Each stretch ends before `to`. */
export interface ProofAnnotations {
  /** The instructions of each call on an object, with its form and the object's ADO. */
  readonly calls: (Stretch & { readonly form: CallRetrySuffix; readonly ado: string })[];
  /** The instructions at which each invariant of a procedure holds. */
  readonly invariants: (Stretch & { readonly written: InvariantDeclaration; readonly term: Term })[];
}

interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** What a literal stands for, if its value depends on the constants of a theorem. A proof leaves some of those open. */
export type LiteralOrigin =
  | { readonly kind: "constant"; readonly name: string }
  | { readonly kind: "size"; readonly family: string }
  /** An object, or a member of a family, counted from 1. */
  | { readonly kind: "object"; readonly name: string; readonly member: number | "last" };

/** What only invariants read; `types/ghosts.ts` has those that a user may write. */
export type GhostTermKind =
  /** Of the client's call: whether it has taken effect, the specification's answer, and whether its method has run unheard. */
  | "done"
  | "answer"
  | "unheard"
  /** The value of `request` in the method that the client waits for, and how many calls the client has ended. */
  | "request"
  | "calls"
  /** The state of the specification that `label` names. */
  | "specification"
  | "has"
  /** Whether the operand was passed as a fresh argument, and by which client. */
  | "issued"
  | "issuer"
  /** The part `label` of a pending invocation. */
  | "invocation";

export type Instruction =
  | AdoInstruction
  | {
      readonly kind: "set";
      readonly slot: number;
      /** Which part of the slot's value is set; the whole if empty. */
      readonly path: readonly AccessPathSegment[];
      readonly value: Term;
      readonly span: Span;
    }
  /** Goes on with the next instruction if the condition holds, else at `otherwise`. */
  | { readonly kind: "branch"; readonly condition: Term; readonly otherwise: number; readonly span: Span }
  | { readonly kind: "jump"; readonly to: number }
  | { readonly kind: "return"; readonly value: Term; readonly span: Span };

/**
 * A pull, an invocation or a push on one object. Its answer goes to the slot `result`, or nowhere if that is -1, and control goes
 * on to the next instruction. `live` lists the slots that a client resting here may still read.
 */
export type AdoInstruction = {
  readonly object: Term;
  readonly result: number;
  readonly live: readonly number[];
  readonly span: Span;
} & (
  | {
      readonly kind: "pull" | "push";
      /** Set on the pull with which `?`, `+` or `!!` begins an attempt. Its invocation and its push are the next two operations. */
      readonly sendsRequest?: true;
    }
  | {
      readonly kind: "invoke";
      readonly method: string;
      readonly arguments: readonly Term[];
      /** The value of `request`, which identifies the call. It is present only if the method reads it. */
      readonly request?: Term;
    }
);

export function isAdoInstruction(instruction: Instruction): instruction is AdoInstruction {
  return instruction.kind === "pull" || instruction.kind === "invoke" || instruction.kind === "push";
}

/** Whether the instruction begins an attempt of a call that stands for a request, and so may be late. */
export const sendsRequest = (instruction: Instruction): boolean => "sendsRequest" in instruction;

/** Where control may go from the instruction at `at`. */
export function successorInstructions(instruction: Instruction, at: number): readonly number[] {
  switch (instruction.kind) {
    case "jump":
      return [instruction.to];
    case "branch":
      return [at + 1, instruction.otherwise];
    case "return":
      return [];
    default:
      return [at + 1];
  }
}

/** The operator of a condition of the form `slot == FAIL` or `slot != FAIL`; `undefined` for any other condition. */
export function failComparisonOperator(condition: Term, slot: number): "==" | "!=" | undefined {
  if (condition.kind !== "binary") return undefined;
  const { operator, left, right } = condition;
  if (operator !== "==" && operator !== "!=") return undefined;
  const isSlot = (term: Term): boolean => term.kind === "slot" && term.slot === slot;
  const isFailTerm = (term: Term): boolean => term.kind === "literal" && isFail(term.value);
  return (isSlot(left) && isFailTerm(right)) || (isFailTerm(left) && isSlot(right)) ? operator : undefined;
}

/** A step into a value: to a field of a record, a component of a tuple, an entry of a map. */
export type AccessPathSegment =
  | { readonly kind: "field"; readonly name: string }
  | { readonly kind: "component"; readonly index: number }
  | { readonly kind: "entry"; readonly key: Term; readonly absent: Value };

/** An expression with its names resolved to slots. Pure: it reads the frame and answers a value or an error. */
export type Term = { readonly span: Span } & (
  | { readonly kind: "literal"; readonly value: Value; readonly origin?: LiteralOrigin }
  | { readonly kind: "slot"; readonly slot: number; readonly name: string }
  | { readonly kind: "me" | "request" }
  | { readonly kind: "some"; readonly value: Term }
  /** A list has a `family` if it is that of all its members. */
  | { readonly kind: "tuple" | "list"; readonly elements: readonly Term[]; readonly family?: string }
  | { readonly kind: "record"; readonly name: string; readonly fields: readonly (readonly [string, Term])[] }
  | { readonly kind: "field"; readonly of: Term; readonly name: string }
  | { readonly kind: "component"; readonly of: Term; readonly index: number }
  /** An entry of a map. One that was never written has the value `absent`; if that is `unset`, reading it is an error. */
  | { readonly kind: "entry"; readonly of: Term; readonly key: Term; readonly absent: Value }
  /** The value of the entry at a position, in the order of the keys. */
  | { readonly kind: "nth"; readonly of: Term; readonly position: Term }
  | { readonly kind: "unary"; readonly operator: "!" | "-"; readonly operand: Term }
  | { readonly kind: "binary"; readonly operator: BinaryOperator; readonly left: Term; readonly right: Term }
  | { readonly kind: "apply"; readonly builtIn: BuiltInFunctionName; readonly argument: Term }
  | GlobalStateTerm
);

export type BuiltInFunctionName = "hash" | "len" | "the" | "assert";

/** Terms of predicates, which look at the whole system. */
export type GlobalStateTerm =
  /** A field of an object's committed state. */
  | { readonly kind: "object-field"; readonly object: Term; readonly index: number; readonly ado?: string }
  | {
      readonly kind: "ghost";
      readonly name: GhostTermKind;
      readonly label?: string;
      readonly operands: readonly Term[];
    }
  | { readonly kind: "client-variable"; readonly client: Term; readonly index: number }
  | { readonly kind: "client-status"; readonly client: Term; readonly status: "crashed" | "idle" }
  | {
      readonly kind: "quantifier";
      readonly quantifier: "forall" | "exists";
      readonly slot: number;
      readonly domain:
        | { readonly kind: "clients" }
        | GhostQuantifierDomain
        | { readonly kind: "range"; readonly from: Term; readonly to: Term }
        | { readonly kind: "members"; readonly list: Term };
      readonly body: Term;
    };

/** All numbers, all strings, all requests, or the pending invocations, perhaps of one method. */
export interface GhostQuantifierDomain {
  readonly kind: "int" | "string" | "request" | "pending";
  readonly method?: string;
}

/** The terms right inside `term`. */
export function directSubterms(term: Term): readonly Term[] {
  switch (term.kind) {
    case "literal":
    case "slot":
    case "me":
    case "request":
      return [];
    case "some":
      return [term.value];
    case "tuple":
    case "list":
      return term.elements;
    case "record":
      return term.fields.map(([, field]) => field);
    case "field":
    case "component":
      return [term.of];
    case "entry":
      return [term.of, term.key];
    case "nth":
      return [term.of, term.position];
    case "unary":
      return [term.operand];
    case "binary":
      return [term.left, term.right];
    case "apply":
      return [term.argument];
    case "object-field":
      return [term.object];
    case "client-variable":
    case "client-status":
      return [term.client];
    case "ghost":
      return term.operands;
    case "quantifier":
      if (term.domain.kind === "range") return [term.domain.from, term.domain.to, term.body];
      return term.domain.kind === "members" ? [term.domain.list, term.body] : [term.body];
  }
}

/** `term` and all terms inside it. */
export const termAndSubterms = (term: Term): Term[] => [
  term,
  ...directSubterms(term).flatMap(termAndSubterms),
];

/** The terms that an instruction evaluates. */
export function termsOfInstruction(instruction: Instruction): readonly Term[] {
  switch (instruction.kind) {
    case "set":
      return [
        ...instruction.path.flatMap((access) => (access.kind === "entry" ? [access.key] : [])),
        instruction.value,
      ];
    case "branch":
      return [instruction.condition];
    case "jump":
      return [];
    case "return":
      return [instruction.value];
    case "pull":
    case "push":
      return [instruction.object];
    case "invoke":
      return [
        instruction.object,
        ...instruction.arguments,
        ...(instruction.request === undefined ? [] : [instruction.request]),
      ];
  }
}
