/** The state that the compiler keeps while it lowers one body. */

import type { Expression, Procedure, Span } from "../syntax/ast.ts";
import type { TypedProgram } from "../types/typed.ts";
import type { Type } from "../types/types.ts";
import type {
  AccessPathSegment,
  AdoInstruction,
  ControlFlowGraph,
  Instruction,
  ProofAnnotations,
  Term,
} from "./control-flow-graph.ts";
import { type CountedLoop, skipKnownLoopTests } from "./counted-loops.ts";
import { defaultMapEntry } from "./defaults.ts";
import { annotateLiveSlots } from "./liveness.ts";
import type { Value } from "./values.ts";

/** The context in which a body is compiled: one use of its owner, with known constants. */
export interface BodyCompilationContext {
  readonly typed: TypedProgram;
  /** The type arguments, if the owner is an ADO. */
  readonly substitution: ReadonlyMap<string, Type>;
  readonly constants: ReadonlyMap<string, Value>;
  /** Fields of the object or variables of the client: their slots. */
  readonly owned: readonly string[];
  readonly place: "method" | "procedure" | "predicate";
  /** Numbers of the objects by name, and of the members of each family by stem. */
  readonly objects: ReadonlyMap<string, number>;
  readonly families: ReadonlyMap<string, readonly number[]>;
  readonly procedures: ReadonlyMap<string, Procedure>;
  /** The slot that counts the client's requests, if a method asks for them. */
  readonly requestSlot?: number;
  /** Whether the method asks which call it answers. */
  readonly asksRequest: (ado: string, method: string) => boolean;
  /** In a predicate over an object alone: its fields, by position. */
  readonly objectFields?: readonly string[];
  /** In a predicate: the variables of a client, by position. */
  readonly clientVariables?: readonly string[];
  /** Set if the code is for a proof. It then has notes, and does not depend on the values of constants. */
  readonly isForProof?: boolean;
}

/** In code for a proof, the hidden variable that `effect;` sets. */
export const EFFECT_VARIABLE_NAME = "#effect";

/** Lowers the statements of a procedure. Statements contain expressions, and expressions inline procedures. */
type ExpandBody = (lowering: LoweringContext, procedure: Procedure, isInner: boolean) => void;

/** One body being compiled: its slots, its instructions so far, and what names mean at this point. */
export class LoweringContext {
  readonly owner: BodyCompilationContext;
  readonly #expandBody: ExpandBody;
  readonly #slots: string[];
  readonly #instructions: Instruction[] = [];
  #parameters = 0;
  /** The slots of the locals of the procedure being expanded. */
  locals = new Map<string, number>();
  /** The objects that it was handed, by its names for them. */
  handed = new Map<string, Term>();
  /** In a predicate: the locals that are clients. */
  readonly clients = new Set<string>();
  /** Where `break` and `continue` of the loops around here leave their jumps, innermost last. */
  readonly loops: { readonly breaks: number[]; readonly continues: number[] }[] = [];
  /** Loops that count from one known number to another. */
  readonly counted: CountedLoop[] = [];
  readonly notes: ProofAnnotations = { calls: [], invariants: [] };
  /** Where `return` of an expanded procedure leaves its answer and its jump; absent in the outermost. */
  expansion: { readonly result: number; readonly returns: number[] } | undefined;

  constructor(owner: BodyCompilationContext, expandBody: ExpandBody) {
    this.owner = owner;
    this.#expandBody = expandBody;
    this.#slots = [...owner.owned];
  }

  /** The position of the next instruction. */
  get here(): number {
    return this.#instructions.length;
  }

  get slotCount(): number {
    return this.#slots.length;
  }

  slot(name: string): number {
    this.#slots.push(name);
    return this.#slots.length - 1;
  }

  parameter(name: string): void {
    this.locals.set(name, this.slot(name));
    this.#parameters++;
  }

  /** Inlines the body of a called procedure here. */
  expandInner(procedure: Procedure): void {
    this.#expandBody(this, procedure, true);
  }

  emit(instruction: Instruction): number {
    this.#instructions.push(instruction);
    return this.#instructions.length - 1;
  }

  set(slot: number, value: Term, span: Span, path: readonly AccessPathSegment[] = []): void {
    this.emit({ kind: "set", slot, path, value, span });
  }

  /** An operation; its live slots are filled in by `code`. */
  operation(
    operation: {
      [K in AdoInstruction["kind"]]: Omit<AdoInstruction & { kind: K }, "live">;
    }[AdoInstruction["kind"]],
  ): void {
    this.emit({ ...operation, live: [] } as AdoInstruction);
  }

  /** A branch or jump whose target is not known yet. */
  branch(condition: Term, span: Span): number {
    return this.emit({ kind: "branch", condition, otherwise: -1, span });
  }

  jump(to = -1): number {
    return this.emit({ kind: "jump", to });
  }

  /** Backpatches the branches and jumps at `positions`, so that they lead to `target`. */
  patchJumps(positions: readonly number[], target: number): void {
    for (const position of positions) {
      const instruction = this.#instructions[position]!;
      this.#instructions[position] =
        instruction.kind === "branch" ? { ...instruction, otherwise: target } : { kind: "jump", to: target };
    }
  }

  term(slot: number, span: Span): Term {
    return { kind: "slot", slot, name: this.#slots[slot]!, span };
  }

  /** The type of an expression as this use of the owner has it. */
  typeOf(expression: Expression): Type {
    const { types, unifier } = this.owner.typed;
    const type = types.get(expression);
    if (type === undefined) return unifier.fresh();
    return unifier.look(unifier.substitute(type, this.owner.substitution));
  }

  /** The default of an unwritten entry in a map of type `type`. */
  absentOf(type: Type): Value {
    return defaultMapEntry(this.owner.typed, type.kind === "map" ? type.value : type);
  }

  code(name: string): ControlFlowGraph {
    const { isForProof, owned } = this.owner;
    const instructions = skipKnownLoopTests(this.#instructions, isForProof ? [] : this.counted);
    return {
      name,
      slots: this.#slots,
      owned: owned.length,
      parameters: this.#parameters,
      instructions: annotateLiveSlots(instructions, owned.length),
      ...(isForProof && { notes: this.notes }),
    };
  }
}
