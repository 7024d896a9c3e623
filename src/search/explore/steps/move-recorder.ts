/**
 * Lists the steps of a state and records which bits each one reads and writes, for partial-order reduction.
 *
 * Dependence is defined between *moves*. A move is an action with values for those of its parameters whose values can
 * be numbered. The model does not declare a move's footprint. It is observed whenever the move is tried, and a flag
 * tells the caller when a footprint has grown.
 */

import { PURITY_BREACH_MESSAGES } from "../../../modelling/model/audit/breach.ts";
import type { ParameterValues } from "../../../modelling/model/choice.ts";
import { addressOfPart, type Instance, type Transition } from "../../../modelling/model/instance.ts";
import type { Domain, DomainNumbering } from "../../../modelling/schema/domain.ts";
import { GeneratedCodeUnit } from "../../../modelling/schema/drafts/code-unit.ts";
import type { BitPosition, PackedAddress } from "../../../modelling/schema/drafts/layout.ts";
import { internedTypesIn } from "../../../modelling/schema/parts.ts";
import { bodyCallSource, PlainDataActionRerunner } from "./body-call.ts";
import { bindParameterSource } from "./choice-loops.ts";
import { contractBreachSource, synchronousResultCheckSource } from "./contract.ts";
import { eachWordSource, orOverWordsSource, stateDraftSource } from "./word-source.ts";
import { allocateOffHeapWords, growWords } from "./words.ts";

/** Masks over the state, `words` words for each move. */
export interface MoveReadWriteMasks {
  readonly read: Int32Array;
  /** Bits written, whether or not that changed them. */
  readonly wrote: Int32Array;
  /** Bits that were set by adding to a set without reading it. */
  readonly added: Int32Array;
}

/** What is known of a move before it is tried. */
export interface MoveDescription {
  /** Index of the instance's transition. */
  readonly action: number;
  /** The values of its numbered parameters. */
  readonly choice: ParameterValues;
  /** Bits that must be set, one for each parameter drawn from a set. If one is missing, the move reads nothing else. */
  readonly needs: readonly BitPosition[];
  /** Whether it stands for several steps, because some of its parameters are not numbered. */
  readonly isSeveral: boolean;
  /** Bits of sets and channels that its other parameters are drawn from. */
  readonly draws: Int32Array;
  /** Whether a move of one step is enabled, ignoring {@link needs}. Runs the action's body, which writes to `draft`. */
  isEnabled(draft: unknown): boolean;
}

/** The most moves of one action. A parameter that would exceed this is not numbered. */
const MAX_CHOICES = 1024;
const FIRST_CAPACITY = 64;

interface Numbered {
  readonly name: string;
  readonly numbering: DomainNumbering<unknown>;
  readonly address: PackedAddress;
  /** The next parameter that is not numbered. Its code may rely on this one's filter. */
  guarded?: string;
}

export class MoveFootprintRecorder {
  readonly moves: readonly MoveDescription[];
  /** All bits that each move has touched so far. */
  readonly footprints: MoveReadWriteMasks;
  /** Set when a move touches a bit for the first time. The caller clears it. */
  hasNewFootprint = false;
  /** The current state. Write it, then call {@link list}. */
  readonly before: Int32Array;
  /** How many of the listed steps change the state. `found` has the move of each, and `after` the state it leads to. */
  count = 0;
  readonly found: number[] = [];
  after: Int32Array;
  /** How many steps by each action changed nothing. */
  idle: Float64Array;
  /** Tries every move. */
  readonly list: () => void;
  /** Checks that no body has changed the guarded arrays of the draft.  @throws TypeError */
  readonly audit: () => void;
  readonly #words: number;

  constructor(instance: Instance, known?: MoveReadWriteMasks) {
    const { words, transitions } = instance;
    this.#words = words;
    this.idle = new Float64Array(transitions.length);
    this.before = allocateOffHeapWords(words);
    this.after = new Int32Array(FIRST_CAPACITY * words);
    const shapes = transitions.map((transition) => shapeOf(instance, transition));
    this.moves = shapes.flatMap((shape, action) => movesOf(instance, action, shape));
    const size = this.moves.length * words;
    this.footprints = {
      read: Int32Array.from(known?.read ?? new Int32Array(size)),
      wrote: Int32Array.from(known?.wrote ?? new Int32Array(size)),
      added: Int32Array.from(known?.added ?? new Int32Array(size)),
    };
    const read = allocateOffHeapWords(words);
    const wrote = allocateOffHeapWords(words);
    const added = allocateOffHeapWords(words);
    const unit = new GeneratedCodeUnit(
      allocateOffHeapWords(words),
      { read, written: { wrote, added } },
      instance.accessPatterns,
    );
    this.audit = unit.checkGuarded;
    const draft = stateDraftSource(unit, instance);
    const before = unit.bind(this.before, "before");
    const self = unit.bind(this, "moves");
    const complain = contractBreachSource(unit, instance);
    const footprints = unit.bind(this.footprints, "footprints");
    const restore = eachWordSource(words, (i) => `w[${i}] = ${before}[${i}];`);
    const changed = orOverWordsSource(words, (i) => `w[${i}] !== ${before}[${i}]`);
    const forget = eachWordSource(words, (i) => `read[${i}] = wrote[${i}] = added[${i}] = 0;`);
    const isNew = ["read", "wrote", "added"]
      .map((notes) => orOverWordsSource(words, (i) => `(${notes}[${i}] & ~known_${notes}[at + ${i}]) !== 0`))
      .join(" || ");
    const runs = new PlainDataActionRerunner(unit, instance);
    let first = 0;
    const actions = transitions.map((transition, action) => {
      const source = actionSource(
        runs,
        before,
        transition,
        shapes[action]!,
        first,
        (answer) => `{
          const answer = ${answer};
          ${synchronousResultCheckSource("answer", (what) => complain(action, what))}
          if (answer !== false) {
            if (${changed}) { keep(move); ${restore} } else ${self}.idle[${action}]++;
          } else if (${changed}) ${complain(action, PURITY_BREACH_MESSAGES.wrote, before)}
        }`,
      );
      first = source.end;
      return source;
    });
    this.list = unit.evaluate(`(() => {
      const draft = ${draft};
      const { read: known_read, wrote: known_wrote, added: known_added } = ${footprints};
      function keep(move) {
        const count = ${self}.count;
        if ((count + 1) * ${words} > ${self}.after.length) ${self}.grow();
        ${self}.found[count] = move;
        const after = ${self}.after, at = count * ${words};
        ${eachWordSource(words, (i) => `after[at + ${i}] = w[${i}];`)}
        ${self}.count = count + 1;
      }
      function settle(move) {
        const at = move * ${words};
        if (${isNew}) ${self}.learn(move, read, wrote, added);
        ${forget}
      }
      function unwritten(answer) { ${unit.unwritten(before)} return answer; }
      ${actions.map(({ functions }) => functions).join("\n")}
      return () => {
        ${self}.count = 0;
        ${restore} ${forget}
        ${actions.map(({ list }) => `${list}();`).join(" ")}
      };
    })()`);
  }

  /** Makes room for more steps; called by generated code. */
  grow(): void {
    this.after = growWords(this.after);
  }

  /** Adds bits to the footprint of a move; called by generated code. */
  learn(move: number, read: Int32Array, wrote: Int32Array, added: Int32Array): void {
    this.hasNewFootprint = true;
    for (let i = 0; i < this.#words; i++) {
      const at = move * this.#words + i;
      this.footprints.read[at]! |= read[i]!;
      this.footprints.wrote[at]! |= wrote[i]!;
      this.footprints.added[at]! |= added[i]!;
    }
  }
}

interface Shape {
  /** Parameters whose values have numbers. */
  readonly numbered: readonly Numbered[];
  /** The others. */
  readonly drawn: readonly {
    readonly name: string;
    readonly domain: Domain<unknown>;
    readonly address: PackedAddress;
  }[];
}

function shapeOf(instance: Instance, { parameters }: Transition): Shape {
  const placed = parameters.map(([name, domain]) => ({
    name,
    domain,
    address: domain.within === undefined ? [] : addressOfPart(instance, domain.within)!,
  }));
  let choices = 1;
  const numbered: Numbered[] = [];
  const drawn: (typeof placed)[number][] = [];
  for (const parameter of placed) {
    const { name, address, domain } = parameter;
    const { numbering, type } = domain;
    // Interned values get their numbers only when a step makes them.
    const isOpen = type !== undefined && internedTypesIn(type).length > 0;
    if (numbering === undefined || isOpen || choices * numbering.count > MAX_CHOICES) {
      drawn.push(parameter);
      for (const earlier of numbered) earlier.guarded ??= name;
    } else {
      choices *= numbering.count;
      numbered.push({ name, numbering, address });
    }
  }
  return { numbered, drawn };
}

/** The moves of one action, in the order of their numbers. */
function movesOf(
  { words, transitions }: Instance,
  action: number,
  { numbered, drawn }: Shape,
): MoveDescription[] {
  const draws = new Int32Array(words);
  for (const { domain, address } of drawn) domain.within?.mark(draws, address);
  const { body } = transitions[action]!;
  let values: number[][] = [[]];
  for (const { numbering } of numbered) {
    const all = Array.from({ length: numbering.count }, (_, number) => number);
    values = values.flatMap((before) => all.map((number) => [...before, number]));
  }
  return values.map((numbers) => {
    const given = numbered.map((parameter, i) => ({ ...parameter, number: numbers[i]! }));
    const choice = Object.fromEntries(
      given.map(({ name, numbering, number }) => [name, numbering.value(number)]),
    );
    return {
      action,
      choice,
      needs: given.flatMap(({ numbering, address, number }) => numbering.bit?.(address, number) ?? []),
      isSeveral: drawn.length > 0,
      draws,
      isEnabled: (draft) =>
        given.every(({ name, numbering }) => numbering.passes?.(draft, choice[name]) ?? true) &&
        body(draft, choice) !== false,
    };
  });
}

/**
 * Generates functions that try all moves of an action, numbered from `first`, and call `settle(move)` after each.
 * `visit` gets an expression for the body's result and returns the code that handles it. The result is `false` if a
 * parameter's filter rejects its value.
 */
function actionSource(
  runs: PlainDataActionRerunner,
  words: string,
  transition: Transition,
  { numbered, drawn }: Shape,
  first: number,
  visit: (answer: string) => string,
): { functions: string; list: string; end: number } {
  const { unit } = runs;
  const chosen = transition.makeChoice();
  const choice = unit.bind(chosen, "choice");
  const placeOf = (name: string): string => `${choice}[${JSON.stringify(name)}]`;
  const testBefore = (later?: string): string =>
    numbered
      .flatMap(({ name, numbering: { passes }, guarded }) =>
        passes !== undefined && guarded === later
          ? `unwritten(${unit.bind(passes, "passes")}(draft, ${placeOf(name)}))`
          : [],
      )
      .join(" && ");
  const test = testBefore();
  const call = bodyCallSource(runs, transition, choice, words);
  const drawing = drawn.reduceRight(
    (inner, { name, domain, address }) => {
      const loop = domain.loopSource(
        unit,
        words,
        address,
        (code, value) => `${bindParameterSource(unit, chosen, [name, domain], { code, value })} ${inner}`,
      );
      const guard = testBefore(name);
      return guard === "" ? loop : `if (${guard}) { ${loop} }`;
    },
    visit(test === "" ? call : `${test} ? ${call} : false`),
  );
  const [one, list] = [unit.fresh(`one_${transition.name}`), unit.fresh(`list_${transition.name}`)];
  const number = numbered.reduce((sum, { numbering: { count } }, i) => `(${sum}) * ${count} + n${i}`, "0");
  let weight = 1;
  let loops = `${one}(${number} + ${first});`;
  for (const [i, { name, numbering, address }] of [...numbered.entries()].toReversed()) {
    const { count } = numbering;
    const values = unit.bind(
      Array.from({ length: count }, (_, n) => numbering.value(n)),
      "values",
    );
    loops = `for (let n${i} = 0; n${i} < ${count}; n${i}++) {
      ${numbering.bit ? needSource(unit, words, numbering, address, `n${i}`) : ""}
      ${placeOf(name)} = ${values}[n${i}];
      ${loops}
    }`;
    weight *= count;
  }
  const functions = `
    function ${one}(move) { let given; ${drawing} settle(move); }
    function ${list}() { ${loops} }`;
  return { functions, list, end: first + weight };
}

/** Generates a `continue` for the case that the value with this `number` is not in its set. */
function needSource(
  unit: GeneratedCodeUnit,
  words: string,
  { count, bit }: DomainNumbering<unknown>,
  address: PackedAddress,
  number: string,
): string {
  const bits = Array.from({ length: count }, (_, i) => bit!(address, i));
  const word = unit.bind(
    Int32Array.from(bits, ({ word }) => word),
    "word",
  );
  const shift = unit.bind(
    Int32Array.from(bits, ({ shift }) => shift),
    "shift",
  );
  return `if (((${words}[${word}[${number}]] >>> ${shift}[${number}]) & 1) === 0) continue;`;
}
