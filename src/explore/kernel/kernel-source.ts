/** The sources of taking a state's steps: loops around the bodies of actions, and what follows from each answer. */

import { BROKEN } from "../../model/audit/breach.ts";
import { sourceOf } from "../../model/audit/probes.ts";
import type { Instance } from "../../model/instance.ts";
import { type PackedSteps, packedStepsOf } from "../../model/packed-steps.ts";
import type { Unit } from "../../schema/drafts/unit.ts";
import type { StubbornSteps } from "../reduce/stubborn.ts";
import { Canonicalizer, type IdGroup } from "../reduce/symmetry.ts";
import { bodyCall, SecondRuns } from "../steps/body-call.ts";
import { choiceLoops } from "../steps/choice-loops.ts";
import { answerSource } from "../steps/contract.ts";
import { each, some } from "../steps/word-source.ts";
import { LINE } from "../steps/words.ts";
import type { Border } from "./border.ts";
import { List } from "./disk.ts";
import { foldingSource } from "./folding.ts";
import { sendSource } from "./mail-source.ts";
import { BLOCK, type Memory } from "./memory.ts";
import { storedSource } from "./read-state.ts";
import { recentTiny, recentWords } from "./recent-source.ts";
import { entrySource, isTiny, mixExact, mixTiny } from "./visited-table-source.ts";

/**
 * Characters of source, their bodies among them, that one function has for the steps of several actions. Small ones are
 * faster together; but what is large takes the engine long to compile, and is slow until then.
 */
const TOGETHER = 2500;

/** Which steps to report: none, those that change a bit of `Kernel.edgeMask`, or all. */
export type Edges = "none" | "changes" | "all";

/** The names in the generated code of what it works on. */
interface Names {
  readonly s: string;
  readonly fired: string;
  readonly edgeMask: string;
  readonly stateMask: string;
  readonly listener: string;
  readonly edges: Edges;
  /** Source of what puts the state that stands for the one in `w` in its place; empty if every state stands for itself. */
  readonly canonicalize: string;
  /** Source that notes of a step that changes the state by which action and choice it is, before the state is sent on. */
  readonly note?: (action: number, choice: string) => string;
}

/** The parts of the kernel's source that depend on the model. */
export class KernelSource {
  readonly #secondRuns: SecondRuns;
  readonly #unit: Unit;
  readonly #instance: Instance;
  readonly #names: Names;
  /** Where an audited step led when it was taken first. */
  readonly #firstOutcome: Int32Array;

  constructor(unit: Unit, instance: Instance, names: Names) {
    this.#unit = unit;
    this.#instance = instance;
    this.#names = names;
    this.#firstOutcome = new Int32Array(instance.words);
    this.#secondRuns = new SecondRuns(unit, instance, true);
  }

  get s(): string {
    return this.#names.s;
  }

  get #words(): number {
    return this.#instance.words;
  }

  /** Functions that take all steps of a state, and calls of them. Several actions share one: see {@link TOGETHER}. */
  actions(isAudited: boolean): { functions: string; calls: string } {
    const packed = packedStepsOf(this.#instance);
    // Packed steps do not say by which choice they are.
    if (packed !== undefined && this.#names.note === undefined) return this.#packed(packed(this.#instance));
    const groups: string[] = [];
    let size = Infinity;
    for (const [index, transition] of this.#instance.transitions.entries()) {
      const text = `{ ${this.loops(transition, index, isAudited)} }\n`;
      const own = text.length + sourceOf(transition.body).length;
      size += own;
      if (size > TOGETHER) {
        groups.push("");
        size = own;
      }
      groups[groups.length - 1] += text;
    }
    const names = groups.map(() => this.#unit.fresh("take"));
    return {
      functions: groups.map((text, i) => `function ${names[i]}() { ${text} }`).join("\n"),
      calls: names.map((name) => `${name}();`).join(" "),
    };
  }

  #packed(steps: PackedSteps): { functions: string; calls: string } {
    const { listener } = this.#names;
    const tell = listener === "" ? "" : `if (told.length > 0) ${listener}.told(told);`;
    return {
      functions: `function takePacked(action, told) { ${this.#unit.markWrite} ${this.#step("action", "true", false, { tell })} }`,
      calls: `${this.#unit.bind(steps, "packed")}.expand(${this.s}, w, takePacked);`,
    };
  }

  /** Functions that take the steps of a stubborn set, and calls of them. */
  chosen(stubborn: StubbornSteps): { functions: string; calls: string } {
    const words = this.#words;
    const [steps, moves] = [this.#unit.bind(stubborn, "stubborn"), this.#unit.bind(stubborn.moves, "moves")];
    const actions = stubborn.moves.moves.map(({ action }) => action);
    const functions = `function takeChosen() {
      ${each(words, (i) => `${moves}.before[${i}] = ${this.s}[${i}];`)}
      ${steps}.list();
      const { chosen } = ${steps}, { found, after } = ${moves};
      for (let j = 0; j < chosen.length; j++) {
        const at = chosen[j] * ${words}, action = ${this.#unit.bind(actions, "actions")}[found[chosen[j]]];
        ${each(words, (i) => `w[${i}] = after[at + ${i}];`)} ${this.#unit.markWrite}
        ${this.#step("action", "true", false)}
      }
    }`;
    return { functions, calls: "takeChosen();" };
  }

  /** Nested loops over a transition's parameters around a call of its body; index −1 is the choice of first states. */
  loops(transition: Instance["init"], index: number, isAudited: boolean): string {
    const { listener, note } = this.#names;
    return choiceLoops(this.#unit, this.#instance, transition, this.s, (choice) => {
      const tell =
        transition.tells && listener !== ""
          ? `${listener}.told(${this.#unit.bind(transition, "transition")}.tells(${choice}));`
          : "";
      const call = bodyCall(this.#secondRuns, transition, choice, this.s);
      return this.#step(index, call, isAudited, { tell, note: note?.(index, choice) });
    });
  }

  /** One call of a body and what follows from its answer: `tell` at every step, `note` at those that change the state. */
  #step(
    index: number | "action",
    call: string,
    isAudited: boolean,
    { tell = "", note = "" }: { readonly tell?: string; readonly note?: string | undefined } = {},
  ): string {
    const { s, fired, edgeMask, listener, edges } = this.#names;
    const restore = this.#copy(s, "w") + (this.#unit.marksWrites ? "dirty.is = 0;" : "");
    const changed = this.#unit.differsFrom(s);
    const wrote = `${listener}.breach(${index}, "${BROKEN.wrote}", ${s});`;
    if (index === -1)
      return `let given; if (${call} !== false) { ${this.#again(index, call)} ${listener}.taken(-1); emitFirst(); ${restore} } else if (${changed}) ${wrote}`;
    const ifRead = edges === "changes" ? `if (${this.#differsUnder(edgeMask)})` : "";
    const report = edges === "none" ? "" : `${ifRead} ${listener}.edge(${index});`;
    return `let given;
    if (${call} !== false) {
      ${isAudited ? `${this.#again(index, call)} ${listener}.taken(${index});` : ""}
      ${fired}[${index}]++; ${tell}
      if (${changed}) {
        ${report} ${note}
        emit();
        ${restore}
      } ${edges === "all" ? `else ${report}` : ""}
    } ${listener === "" ? "" : `else if (${changed}) ${wrote}`}`;
  }

  /** A second run of a body that was enabled: it must do the same. */
  #again(index: number | "action", call: string): string {
    const first = this.#unit.bind(this.#firstOutcome, "first");
    const differs = this.#expression(some(this.#words, (i) => `w[${i}] !== ${first}[${i}]`));
    const { listener } = this.#names;
    return `${this.#copy("w", first)} ${this.#copy(this.s, "w")}
      const answer = ${call};
      ${answerSource("answer", (what) => `${listener}.breach(${index}, "${what}");`)}
      if (answer === false || ${differs}) {
        ${listener}.breach(${index}, "${BROKEN.differs}", ${first});
        ${this.#copy(first, "w")}
      }`;
  }

  /** Source that copies a state. All steps share one function for a wide one, which leaves V8 less to compile. */
  #copy(from: string, to: string): string {
    const copy = each(this.#words, (i) => `${to}[${i}] = ${from}[${i}];`);
    return this.#unit.marksWrites ? `${this.#unit.shared("copy", copy)};` : copy;
  }

  /** An expression over all words of a state, shared likewise. */
  #expression(source: string): string {
    return this.#unit.marksWrites ? this.#unit.shared("test", `return ${source};`) : source;
  }

  /** Source of whether the state in `w` differs from the one that the step is taken from in a bit of `mask`. */
  #differsUnder(mask: string): string {
    const bits = Array.from(
      { length: this.#words },
      (_, i) => `((w[${i}] ^ ${this.s}[${i}]) & ${mask}[${i}])`,
    );
    return this.#expression(`(${bits.join(" | ")}) !== 0`);
  }

  /** Functions that send a state to be looked up: a successor in `w`, a first state, and one that has crossed the `border`. */
  emit(memory: Memory, border?: Border): string {
    const { stateMask, canonicalize } = this.#names;
    const words = this.#words;
    const standsItself = isTiny(memory);
    const identify = this.identify(memory);
    const sent = standsItself ? ["rest"] : this.kept(memory);
    const recent = standsItself ? recentTiny(words) : recentWords(this.#all);
    // Folding itself passes over what was folded lately, and `recentWords` computes the tag.
    const first = memory.tuples.length > 0 ? identify : `${recent.pass} ${standsItself ? identify : ""}`;
    const isRelevant = this.#differsUnder(stateMask);
    const exit = (isRelevant: string): string => border?.exitSource(this.#unit, isRelevant) ?? "";
    const between = canonicalize + exit(isRelevant);
    const enter = `function enter(piece, at) {
      ${each(words, (i) => `w[${i}] = piece[at + ${i}];`)}
      ${identify}
      ${sendSource(memory, sent, "piece[0] === 1")}
    }`;
    // What is kept is compared with what was kept, since both may be asked about ids that were exchanged.
    return `${recent.declare}
    function emit() {
      ${between === "" ? first : `{ ${recent.pass} } ${between} ${identify}`}
      ${sendSource(memory, sent, isRelevant)}
    }
    ${border ? enter : ""}
    function emitFirst() {
      ${canonicalize} ${exit("true")}
      ${identify}
      ${sendSource(memory, sent, "true")}
    }`;
  }

  /** Functions that fold and unfold states, if they are; `makeRoom` is called where there is none for new parts. */
  folding({ tuples }: Memory, makeRoom: () => boolean = () => false, recent = 0): string {
    const [words, before] = [this.#words, this.s];
    return tuples.length === 0 ? "" : foldingSource(this.#unit, { tuples, words, before, makeRoom, recent });
  }

  /** Source of the tag of the state in `w`, and the rest of a tiny one; returns where folding passes over the state. */
  identify(memory: Memory): string {
    const folds = memory.tuples.length > 0 ? "const first = fold(); if (first === 0) return;" : "";
    return isTiny(memory) ? mixTiny(this.#words) : `${folds} ${mixExact(this.kept(memory))}`;
  }

  /** Sources of what is kept of the state in `w`, after {@link identify}. */
  kept(memory: Memory): readonly string[] {
    return memory.tuples.length > 0 ? ["first", "second"] : this.#all;
  }

  get #all(): readonly string[] {
    return Array.from({ length: this.#words }, (_, i) => `w[${i}]`);
  }

  /**
   * Appends the state of an entry of the mail to the arena and returns its place there, or −1 without room. It goes to a block of
   * the `worker` that came to it; in a search on disk, to the list of the `worker` that owns it.
   */
  append(worker: number, memory: Memory): string {
    const { listener } = this.#names;
    const { prepare, kept } = entrySource(memory);
    const { disk } = memory;
    const findPlace = disk
      ? `const index = worker * ${disk.listRoom} + ${this.#unit.bind(disk.lists, "lists")}[worker * ${LINE} + ${List.held}]++;`
      : `
      const by = keepsApart ? worker : ${worker};
      if (used[by] === ${BLOCK}) {
        seal();
        blocks[by] = ${listener}.nextBlock();
        if (blocks[by] < 0) return -1;
        origin[blocks[by]] = by + 1;
        used[by] = 0;
      }
      const index = blocks[by] * ${BLOCK} + used[by]++;`;
    return `function append(e, worker) {
      ${findPlace}
      const to = index * ${memory.kept};
      ${prepare}
      ${kept.map((word, i) => `arena[to + ${i}] = ${word};`).join(" ")}
      return index;
    }
    // Not with every state: the words of the workers' blocks stand side by side, and so would be fought over.
    function seal() { for (let by = 0; by < blocks.length; by++) if (blocks[by] >= 0) fill[blocks[by]] = used[by]; }
    function inform(e) {
      ${prepare}
      ${memory.tuples.length > 0 ? `unfold(${kept.join()});` : kept.map((word, i) => `w[${i}] = ${word};`).join(" ")}
      ${listener}.state();
    }`;
  }

  /** Takes state `index` into `before` and `w`. */
  load(memory: Memory, index: string): string {
    const leave = this.#unit.opensArrays ? "opened.leave();" : "";
    const { words, at } = storedSource(this.#unit, memory, `${index} * ${memory.kept}`);
    const copy =
      memory.tuples.length > 0
        ? `open(${words}[base], ${words}[base + 1]);`
        : each(this.#words, (i) => `${this.s}[${i}] = w[${i}] = ${words}[base + ${i}];`);
    return `${leave} const base = ${at}; ${copy}`;
  }
}

/** Source that puts the state that stands for the one in `words` in its place; empty without ids to exchange. */
export function canonicalizeSource(
  unit: Unit,
  instance: Instance,
  words: Int32Array,
  groups: readonly IdGroup[],
): string {
  if (groups.length === 0) return "";
  return `${unit.bind(new Canonicalizer(instance, words, groups).canonicalize, "canonicalize")}();`;
}
