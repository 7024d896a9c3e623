/**
 * Runs compiled code on symbolic values, along all paths at once. It mirrors `systems/language/compile/run-procedure.ts`. Paths that reach the
 * same instruction are merged, and the earliest instruction runs first, so a loop ends before the code behind it runs.
 */
import { OPAQUE_SUCCESS_ANSWER } from "../../../../systems/language/abstraction/tables.ts";
import type {
  ControlFlowGraph,
  Instruction,
} from "../../../../systems/language/compile/control-flow-graph.ts";
import {
  MAX_INSTRUCTIONS_PER_STEP,
  spanNearInstruction,
} from "../../../../systems/language/compile/run-procedure.ts";
import { unsetValue } from "../../../../systems/language/compile/values.ts";
import { and, conjunctsOf, not, or } from "../../logic/formulas.ts";
import { FALSE, type Term, TRUE } from "../../logic/term.ts";
import { type ExpressionContext, SymbolicEvaluator } from "./expression.ts";
import { ifThenElse, type SymbolicValue, simplifyAssuming, symbolicConstant } from "./symbolic.ts";

export interface SymbolicCodePath {
  readonly when: Term;
  readonly frame: readonly SymbolicValue[];
}

export interface WaitAndReturnPaths {
  /** By the index of the operation at which the code waits. */
  readonly waiting: ReadonlyMap<number, SymbolicCodePath>;
  readonly returned: (SymbolicCodePath & { readonly value: SymbolicValue }) | undefined;
}

/** How often a loop is followed whose end depends on the state. */
const MAX_ROUNDS = 8;

const TOO_LONG = `a proof follows a loop that calls no object for ${MAX_ROUNDS} rounds at most, and this one may take more`;

/** The frame with which a call of some code begins. */
export function initialCallFrame(
  { slots }: ControlFlowGraph,
  owned: readonly SymbolicValue[],
  given: readonly SymbolicValue[],
): SymbolicValue[] {
  const none = symbolicConstant(unsetValue);
  return slots.map((_, slot) => owned[slot] ?? given[slot - owned.length] ?? none);
}

/** Runs from an instruction to the next operations and returns. In an atomic program, pulls succeed at once. */
export function executeUntilWaitOrReturn(
  code: ControlFlowGraph,
  from: number,
  start: SymbolicCodePath,
  context: ExpressionContext,
): WaitAndReturnPaths {
  const running = new Running(code, context);
  running.arrive(from, start);
  return running.finish();
}

class Running {
  readonly #code: ControlFlowGraph;
  readonly #context: ExpressionContext;
  readonly #ready = new Map<number, SymbolicCodePath>();
  readonly #waiting = new Map<number, SymbolicCodePath>();
  /** For the first instruction of each loop: the condition of its latest round, and how many rounds had a new one. */
  readonly #loops = new Map<number, { readonly when: Term; readonly rounds: number }>();
  #returned: WaitAndReturnPaths["returned"];

  constructor(code: ControlFlowGraph, context: ExpressionContext) {
    this.#code = code;
    this.#context = context;
  }

  arrive(at: number, path: SymbolicCodePath, paths = this.#ready): void {
    if (path.when !== FALSE) paths.set(at, merged(path, paths.get(at)));
  }

  finish(): WaitAndReturnPaths {
    for (let count = 1; this.#ready.size > 0; count++) {
      const at = Math.min(...this.#ready.keys());
      const path = this.#ready.get(at)!;
      this.#ready.delete(at);
      if (count < MAX_INSTRUCTIONS_PER_STEP) this.#run(at, this.#code.instructions[at]!, path);
      else this.#giveUp(at, path, "this loop is too long for a proof");
    }
    return { waiting: this.#waiting, returned: this.#returned };
  }

  #run(at: number, instruction: Instruction, path: SymbolicCodePath): void {
    const { when, frame } = path;
    const evaluation = new SymbolicEvaluator(this.#context, frame, when);
    switch (instruction.kind) {
      case "set": {
        const { slot, path: steps, span } = instruction;
        const value =
          steps.length > 0 ? evaluation.plain(instruction.value) : evaluation.copy(instruction.value);
        const whole =
          steps.length > 0
            ? evaluation.value({ kind: "slot", slot, name: this.#code.slots[slot]!, span })
            : value;
        this.arrive(at + 1, { when, frame: frame.with(slot, evaluation.replace(whole, steps, value, span)) });
        break;
      }
      case "branch": {
        const condition = evaluation.truth(instruction.condition);
        this.arrive(at + 1, narrowed(path, condition));
        this.#jump(at, instruction.otherwise, narrowed(path, not(condition)));
        break;
      }
      case "jump":
        this.#jump(at, instruction.to, path);
        break;
      case "return": {
        const value = evaluation.value(instruction.value);
        const earlier = this.#returned;
        this.#returned = {
          ...merged(path, earlier),
          value: earlier ? ifThenElse(when, value, earlier.value) : value,
        };
        break;
      }
      default:
        if (instruction.kind === "pull" && this.#context.setting.program.isAtomic)
          this.arrive(at + 1, {
            when,
            frame: frame.with(instruction.result, symbolicConstant(OPAQUE_SUCCESS_ANSWER)),
          });
        else this.arrive(at, path, this.#waiting);
    }
  }

  #jump(from: number, to: number, path: SymbolicCodePath): void {
    if (to <= from && path.when !== FALSE) {
      const latest = this.#loops.get(to);
      const rounds = (latest?.rounds ?? 0) + Number(latest?.when !== path.when);
      this.#loops.set(to, { when: path.when, rounds });
      if (rounds > MAX_ROUNDS) {
        this.#giveUp(to, path, TOO_LONG);
        return;
      }
    }
    this.arrive(to, path);
  }

  #giveUp(at: number, { when }: SymbolicCodePath, message: string): void {
    this.#context.hazards.push({
      when,
      span: spanNearInstruction(this.#code, at),
      message,
      remedy: "let it count up to a small number, or state an invariant that bounds it",
    });
  }
}

function narrowed(path: SymbolicCodePath, condition: Term): SymbolicCodePath {
  if (condition === TRUE) return path;
  const when = and(path.when, condition);
  return { when, frame: when === FALSE ? [] : path.frame.map((value) => simplifyAssuming(when, value)) };
}

function merged(path: SymbolicCodePath, other: SymbolicCodePath | undefined): SymbolicCodePath {
  if (other === undefined) return path;
  return {
    when: either(path.when, other.when),
    frame: path.frame.map((value, slot) => ifThenElse(path.when, value, other.frame[slot]!)),
  };
}

/** Behind an `if`, this gives back the condition from before it. */
function either(one: Term, other: Term): Term {
  const [some, others] = [conjunctsOf(one), conjunctsOf(other)];
  const common = some.filter((part) => others.includes(part));
  const rest = (parts: readonly Term[]): Term => and(...parts.filter((part) => !common.includes(part)));
  return and(...common, or(rest(some), rest(others)));
}
