/**
 * Generates the model-specific parts of the kernel: the loops around action bodies, and the handling of each successor.
 */

import { PURITY_BREACH_MESSAGES } from "../../../modelling/model/audit/breach.ts";
import { originalFunctionText } from "../../../modelling/model/audit/sensors.ts";
import { packedSuccessorFactoryOf } from "../../../modelling/model/generated-parts.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { PackedSuccessorGenerator } from "../../../modelling/model/packed-steps.ts";
import type { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { DeadValueProof } from "../dead/proof.ts";
import { watchedCallSource } from "../dead/watched-call.ts";
import type { StubbornSteps } from "../reduce/stubborn.ts";
import { bodyCallSource, PlainDataActionRerunner } from "../steps/body-call.ts";
import { choiceLoopsSource } from "../steps/choice-loops.ts";
import { synchronousResultCheckSource } from "../steps/contract.ts";
import { stagedBodyCallSource } from "../steps/derived-field.ts";
import { eachWordSource, orOverWordsSource } from "../steps/word-source.ts";
import { allocateOffHeapWords, CACHE_LINE_WORDS } from "../steps/words.ts";
import { batchFoldingSource } from "./batch-folding-source.ts";
import { treeCompressionSource } from "./folding.ts";
import { sendStateToOwnerSource } from "./mail-source.ts";
import type { PartitionRouter } from "./partition-router.ts";
import { storedStateAccessSource } from "./read-state.ts";
import { successorCacheSource, tinySuccessorCacheSource } from "./recent-source.ts";
import { type SearchMemory, STATES_PER_BLOCK } from "./search-memory.ts";
import { SpillListFieldOffset } from "./spill-file.ts";
import {
  hashTagSource,
  hasWholeStatesInSlots,
  sentStateWordsSource,
  tinyStateHashTagSource,
} from "./visited-table-source.ts";

/**
 * Actions share one generated function up to this many characters of source, their bodies included. Small actions are
 * faster together, but V8 takes long to compile a large function, which is slow until then.
 */
const TOGETHER = 2500;

/** Which steps to report: none, those that change a bit of `Kernel.edgeMask`, or all. */
export type EdgeReportingMode = "none" | "changes" | "all";

/** The names that the generated code uses for its data. */
interface Names {
  readonly s: string;
  readonly fired: string;
  readonly edgeMask: string;
  readonly stateMask: string;
  readonly listener: string;
  readonly edges: EdgeReportingMode;
  /** Code that replaces the state in `w` with its representative; empty if no states are merged. */
  readonly canonicalize: string;
  /** It watches every call of a body. */
  readonly proof?: DeadValueProof | undefined;
  /** Generates code that records the action and choice of a step that changes the state. It runs before `emit`. */
  readonly note?: (action: number, choice: string) => string;
}

/** The parts of the kernel's source that depend on the model. */
export class SearchKernelSource {
  readonly #reruns: PlainDataActionRerunner;
  readonly #unit: GeneratedCodeUnit;
  readonly #instance: Instance;
  readonly #names: Names;
  /** The result of the first run of an audited step. */
  readonly #firstOutcome: Int32Array;

  constructor(unit: GeneratedCodeUnit, instance: Instance, names: Names) {
    this.#unit = unit;
    this.#instance = instance;
    this.#names = names;
    this.#firstOutcome = new Int32Array(instance.words);
    this.#reruns = new PlainDataActionRerunner(unit, instance, true);
  }

  /** For code beside the search, which needs only the successors: it reports no steps, and merges no states. */
  static forSuccessors(
    unit: GeneratedCodeUnit,
    instance: Instance,
    noting: Pick<Names, "note"> = {},
  ): SearchKernelSource {
    return new SearchKernelSource(unit, instance, {
      s: unit.bind(allocateOffHeapWords(instance.words), "before"),
      fired: unit.bind(new Float64Array(instance.transitions.length), "fired"),
      edgeMask: "",
      stateMask: "",
      listener: "",
      edges: "none",
      canonicalize: "",
      ...noting,
    });
  }

  get s(): string {
    return this.#names.s;
  }

  get #words(): number {
    return this.#instance.words;
  }

  /**
   * Generates functions that take all steps of a state, and their calls. Several actions share one: see
   * {@link TOGETHER}.
   */
  actions(isAudited: boolean): { functions: string; calls: string } {
    const packed = packedSuccessorFactoryOf(this.#instance);
    // Packed steps do not report their choice.
    if (packed !== undefined && this.#names.note === undefined) return this.#packed(packed(this.#instance));
    const groups: string[] = [];
    let size = Infinity;
    for (const [index, transition] of this.#instance.transitions.entries()) {
      const text = `{ ${this.loops(transition, index, isAudited)} }\n`;
      const own = text.length + originalFunctionText(transition.body.stages?.first ?? transition.body).length;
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

  #packed(steps: PackedSuccessorGenerator): { functions: string; calls: string } {
    const { listener } = this.#names;
    const tell = listener === "" ? "" : `if (told.length > 0) ${listener}.told(told);`;
    return {
      functions: `function takePacked(action, told) { ${this.#unit.markWrite} ${this.#step("action", "true", false, { tell })} }`,
      calls: `${this.#unit.bind(steps, "packed")}.expand(${this.s}, w, takePacked);`,
    };
  }

  /** Generates a function that takes the steps of a stubborn set, and its call. */
  chosen(stubborn: StubbornSteps): { functions: string; calls: string } {
    const words = this.#words;
    const steps = this.#unit.bind(stubborn, "stubborn");
    const moves = this.#unit.bind(stubborn.moves, "moves");
    const actions = stubborn.moves.moves.map(({ action }) => action);
    const functions = `function takeChosen() {
      ${eachWordSource(words, (i) => `${moves}.before[${i}] = ${this.s}[${i}];`)}
      ${steps}.list();
      const { chosen } = ${steps}, { found, after } = ${moves};
      for (let j = 0; j < chosen.length; j++) {
        const at = chosen[j] * ${words}, action = ${this.#unit.bind(actions, "actions")}[found[chosen[j]]];
        ${eachWordSource(words, (i) => `w[${i}] = after[at + ${i}];`)} ${this.#unit.markWrite}
        ${this.#step("action", "true", false)}
      }
    }`;
    return { functions, calls: "takeChosen();" };
  }

  /** Generates a statement that lets the proof of dead values run actions on the messages that it has dropped. */
  ghosts(): string {
    return this.#names.proof?.ghosts.source(this.#reruns, this.s) ?? "";
  }

  /** Generates an array with a function for each action, which runs it under the proof of dead values and drops its steps. */
  trials(): string {
    const { s, proof } = this.#names;
    if (proof === undefined) return "[]";
    const trials = this.#instance.transitions.map((transition, action) =>
      choiceLoopsSource(this.#unit, this.#instance, transition, s, (choice) => {
        const call = watchedCallSource(this.#reruns, proof, { action, choice, before: s });
        return `let given; if (${call} !== false) { ${this.#copy(s, "w")} }`;
      }),
    );
    return `[${trials.map((loops) => `() => { ${loops} }`).join(",\n")}]`;
  }

  /** Generates nested loops over a transition's parameters around a call of its body; index −1 is `init`. */
  loops(transition: Instance["init"], index: number, isAudited: boolean): string {
    const { listener, note, proof } = this.#names;
    return choiceLoopsSource(this.#unit, this.#instance, transition, this.s, (choice) => {
      const tell =
        transition.tells && listener !== ""
          ? `${listener}.told(${this.#unit.bind(transition, "transition")}.tells(${choice}));`
          : "";
      const call =
        proof && index >= 0
          ? watchedCallSource(this.#reruns, proof, { action: index, choice, before: this.s })
          : (index >= 0 ? stagedBodyCallSource : bodyCallSource)(this.#reruns, transition, choice, this.s);
      return this.#step(index, call, isAudited, { tell, note: note?.(index, choice) });
    });
  }

  /**
   * Generates one call of a body and handles the result. `tell` runs for every step, `note` for those that change the
   * state.
   */
  #step(
    index: number | "action",
    call: string,
    isAudited: boolean,
    { tell = "", note = "" }: { readonly tell?: string; readonly note?: string | undefined } = {},
  ): string {
    const { s, fired, edgeMask, listener, edges } = this.#names;
    const restore = this.#copy(s, "w") + (this.#unit.marksWrites ? "dirty.is = 0;" : "");
    const changed = this.#unit.differsFrom(s);
    const wrote = `${listener}.breach(${index}, "${PURITY_BREACH_MESSAGES.wrote}", ${s});`;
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

  /** Generates a second run of an enabled body, which must give the same result. */
  #again(index: number | "action", call: string): string {
    const first = this.#unit.bind(this.#firstOutcome, "first");
    const differs = this.#expression(orOverWordsSource(this.#words, (i) => `w[${i}] !== ${first}[${i}]`));
    const { listener } = this.#names;
    return `${this.#copy("w", first)} ${this.#copy(this.s, "w")}
      const answer = ${call};
      ${synchronousResultCheckSource("answer", (what) => `${listener}.breach(${index}, "${what}");`)}
      if (answer === false || ${differs}) {
        ${listener}.breach(${index}, "${PURITY_BREACH_MESSAGES.differs}", ${first});
        ${this.#copy(first, "w")}
      }`;
  }

  /** Generates a copy of a state. For a wide state, all steps share one function, which leaves V8 less to compile. */
  #copy(from: string, to: string): string {
    const copy = eachWordSource(this.#words, (i) => `${to}[${i}] = ${from}[${i}];`);
    return this.#unit.marksWrites ? `${this.#unit.shared("copy", copy)};` : copy;
  }

  /** Wraps an expression over all words of a state in a shared function, for the same reason. */
  #expression(source: string): string {
    return this.#unit.marksWrites ? this.#unit.shared("test", `return ${source};`) : source;
  }

  /** Generates a test whether `w` differs from the source state in a bit of `mask`. */
  #differsUnder(mask: string): string {
    const bits = Array.from(
      { length: this.#words },
      (_, i) => `((w[${i}] ^ ${this.s}[${i}]) & ${mask}[${i}])`,
    );
    return this.#expression(`(${bits.join(" | ")}) !== 0`);
  }

  /**
   * Generates the functions that send a state to be looked up: `emit` for a successor in `w`, `emitFirst` for an
   * initial state, and `enter` for a state from another machine.
   */
  emit(memory: SearchMemory, router?: PartitionRouter): string {
    const { stateMask, canonicalize } = this.#names;
    const words = this.#words;
    const isInSlot = hasWholeStatesInSlots(memory);
    const isFolded = memory.tuples.length > 0;
    const sent = isInSlot ? ["rest"] : this.kept(memory);
    const recent = isInSlot ? tinySuccessorCacheSource(words) : successorCacheSource(this.#all);
    const send = (isRelevant: string): string => sendStateToOwnerSource(memory, sent, isRelevant);
    const submit = (isRelevant: string): string =>
      isFolded ? `foldLater(${isRelevant});` : `${this.identify(memory)} ${send(isRelevant)}`;
    const isRelevant = this.#differsUnder(stateMask);
    const exit = (isRelevant: string): string => router?.exitSource(this.#unit, isRelevant) ?? "";
    const between = canonicalize + exit(isRelevant);
    // With merging or partitions, the cache of recent states is consulted first, so it holds states as steps left them.
    let successor = `{ ${recent.pass} } ${between} ${submit(isRelevant)}`;
    // Otherwise, folding has its own cache of recent states, and `successorCacheSource` computes the tag.
    if (between === "" && !isInSlot)
      successor = isFolded ? submit(isRelevant) : `${recent.pass} ${send(isRelevant)}`;
    const enter = `function enter(piece, at) {
      ${eachWordSource(words, (i) => `w[${i}] = piece[at + ${i}];`)}
      ${submit("piece[0] === 1")}
    }`;
    const sendFolded = `${hashTagSource(sent)} ${send("isRelevant")}`;
    return `${recent.declare}
    ${isFolded ? batchFoldingSource(this.#unit, { ...memory, before: this.s, send: sendFolded }) : ""}
    function emit() { ${successor} }
    ${router ? enter : ""}
    function emitFirst() { ${canonicalize} ${exit("true")} ${submit("true")} }`;
  }

  /** Generates `fold`, `open` and `unfold`, if states are folded. `makeRoom` is called when a dictionary is full. */
  folding({ tuples }: SearchMemory, makeRoom: () => boolean = () => false): string {
    const words = this.#words;
    const before = this.s;
    return tuples.length === 0 ? "" : treeCompressionSource(this.#unit, { tuples, words, before, makeRoom });
  }

  /**
   * Generates code that declares the `tag` of the state in `w`, and the `rest` of a tiny one. It returns if folding
   * finds no room.
   */
  identify(memory: SearchMemory): string {
    const folds = memory.tuples.length > 0 ? "const first = fold(); if (first === 0) return;" : "";
    return hasWholeStatesInSlots(memory)
      ? tinyStateHashTagSource(this.#words)
      : `${folds} ${hashTagSource(this.kept(memory))}`;
  }

  /** Expressions for the stored words of the state in `w`; valid after {@link identify}. */
  kept(memory: SearchMemory): readonly string[] {
    return memory.tuples.length > 0 ? ["first", "second"] : this.#all;
  }

  get #all(): readonly string[] {
    return Array.from({ length: this.#words }, (_, i) => `w[${i}]`);
  }

  /**
   * Generates `append`, which adds the state of a mail entry to the arena and returns its index, or −1 without room.
   * The state goes to a block of the `worker` that discovered it; in a search on disk, to the list of the `worker` that
   * owns it.
   */
  append(worker: number, memory: SearchMemory): string {
    const { listener } = this.#names;
    const { prepare, kept } = sentStateWordsSource(memory);
    const { disk } = memory;
    const findPlace = disk
      ? `const index = worker * ${disk.listRoom} + ${this.#unit.bind(disk.lists, "lists")}[worker * ${CACHE_LINE_WORDS} + ${SpillListFieldOffset.held}]++;`
      : `
      const by = keepsApart ? worker : ${worker};
      if (used[by] === ${STATES_PER_BLOCK}) {
        seal();
        blocks[by] = ${listener}.nextBlock();
        if (blocks[by] < 0) return -1;
        origin[blocks[by]] = by + 1;
        used[by] = 0;
      }
      const index = blocks[by] * ${STATES_PER_BLOCK} + used[by]++;`;
    return `function append(e, worker) {
      ${findPlace}
      const to = index * ${memory.kept};
      ${prepare}
      ${kept.map((word, i) => `arena[to + ${i}] = ${word};`).join(" ")}
      return index;
    }
    // Not done for every state: the counts of different workers' blocks share cache lines.
    function seal() { for (let by = 0; by < blocks.length; by++) if (blocks[by] >= 0) fill[blocks[by]] = used[by]; }
    function reportState(e) {
      ${prepare}
      ${memory.tuples.length > 0 ? `unfold(${kept.join()});` : kept.map((word, i) => `w[${i}] = ${word};`).join(" ")}
      ${listener}.state();
    }`;
  }

  /** Generates code that loads the state at `index` into `before` and `w`. */
  load(memory: SearchMemory, index: string): string {
    const leave = this.#unit.opensArrays ? "opened.leave();" : "";
    const { words, at } = storedStateAccessSource(this.#unit, memory, `${index} * ${memory.kept}`);
    const copy =
      memory.tuples.length > 0
        ? `open(${words}[base], ${words}[base + 1]);`
        : eachWordSource(this.#words, (i) => `${this.s}[${i}] = w[${i}] = ${words}[base + ${i}];`);
    return `${leave} const base = ${at}; ${copy}`;
  }
}
