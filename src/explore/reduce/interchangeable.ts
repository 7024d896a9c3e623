/**
 * Tests which ids of a model are really interchangeable, for symmetry reduction.
 *
 * Nothing stops an action from treating node 1 specially; the ballots of Paxos are often assigned that way. So the
 * schema's claim is tested: when two ids are exchanged in a state, its steps must be the same up to that exchange, and
 * the properties must give the same results.
 *
 * A test on many states is no proof. The search keeps testing (`symmetry-watch.ts`), and gives up if it finds a
 * difference.
 */

import { blackBoxOf } from "../../model/black-box.ts";
import { type Instance, pack, propertiesNamed } from "../../model/instance.ts";
import { isProgram } from "../../model/packed-steps.ts";
import { initialStates } from "../../model/plain.ts";
import { isFine, isOfRuns, isWitness, type Property, viewIn } from "../../model/property.ts";
import { thrownText } from "../../model/thrown.ts";
import { checkViewStep } from "../../model/violation.ts";
import { BrokenRename } from "../../schema/types/interned.ts";
import { EnabledSteps } from "../steps/enabled-steps.ts";
import { sample, stepsOf } from "../steps/sample.ts";
import { View } from "../steps/view.ts";
import { affordable, allGroups, Canonicalizer, type IdGroup, namesOf, sortable } from "./symmetry.ts";

/** How many states from random walks are tested before a search. */
const SAMPLES = 400;
/** On how many of them the properties are tested too, which takes longer. */
const SAMPLES_FOR_PROPERTIES = 25;

/** The groups of ids that passed the test, and the reasons why others failed. */
interface Interchangeable {
  readonly groups: readonly IdGroup[];
  readonly refused: readonly string[];
}

/** The model has no symmetry to use: the message says why. */
export class NoSymmetry extends Error {
  override readonly name = "NoSymmetry";
}

/**
 * The ids that a search for these properties may treat as interchangeable. Of the groups that pass the test, it returns
 * as many as can be used together.
 * @throws NoSymmetry if there are none.
 */
export function findSymmetry(
  instance: Instance,
  properties: readonly string[] = instance.defaultProperties,
): readonly IdGroup[] {
  requireRenamable(instance, properties, "symmetry");
  const { groups, refused } = unbroken(instance, () => findInterchangeable(instance, properties));
  const usable = affordable(groups.map((group) => sortable(instance, group)));
  if (usable.length > 0) return usable;
  const lack =
    instance.model.asymmetry ??
    "its states have no two nodes, and no values that are declared interchangeable";
  const reason = refused[0] ?? `${lack}; ${WITHOUT}`;
  throw new NoSymmetry(`${instance.model.name}: --reduce symmetry is not possible: ${reason}`);
}

/** @throws NoSymmetry, which names the `reduction`, if the properties or the kind of model rule out exchanging ids */
export function requireRenamable(instance: Instance, properties: readonly string[], reduction: string): void {
  const refusal = `${instance.model.name}: --reduce ${reduction} is not possible`;
  const ofRuns = propertiesNamed(instance, properties).find(([, property]) => isOfRuns(property));
  if (ofRuns !== undefined)
    throw new NoSymmetry(
      `${refusal} with ${ofRuns[0]}, a liveness property, which tells ids apart; ${OTHER_PROPERTIES}`,
    );
  if (blackBoxOf(instance) !== undefined)
    throw new NoSymmetry(
      `${refusal}: Muchado cannot rename the ids inside black-box nodes; the option \`symmetric\` of the harness does part of that`,
    );
}

/** Whether all ids of a group pass the test. */
export function isInterchangeable(
  instance: Instance,
  properties: readonly string[],
  group: IdGroup,
): boolean {
  return findInterchangeable(instance, properties, [group]).refused.length === 0;
}

/** Runs `find`.  @throws NoSymmetry if it meets a value whose ids the model fails to rename */
export function unbroken<T>({ model }: Instance, find: () => T): T {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof BrokenRename)) throw error;
    throw new NoSymmetry(`${model.name}: --reduce symmetry is not possible: ${error.message}; ${WITHOUT}`);
  }
}

/** Advice that follows the reason for a refusal. */
const WITHOUT = "check it without the reduction";
const OTHER_PROPERTIES = "choose other properties with --property";
const MORE_FIRST_STATES = "give `init` a parameter, so that each of them has an initial state";

function advised(reason: string | undefined, advice: string): string | undefined {
  return reason && `${reason}; ${advice}`;
}

/** Tests the ids of some groups, by default all that the schema says are interchangeable. */
function findInterchangeable(
  instance: Instance,
  properties: readonly string[],
  groups = allGroups(instance),
): Interchangeable {
  // Its type check has decided this already.
  if (isProgram(instance)) return { groups, refused: [] };
  const test = new SymmetryTest(instance, groups, properties);
  const reasons = new Array<string | undefined>(test.count);
  const first = initialStates(instance).map((state) => pack(instance, state));
  for (const exchange of reasons.keys()) {
    reasons[exchange] = advised(test.firstStates(exchange, first), MORE_FIRST_STATES);
  }
  const steps = new EnabledSteps(instance);
  const starts = first.slice(0, SAMPLES_FOR_PROPERTIES).filter((state) => stepsOf(steps, state));
  const states = sample(steps, first, SAMPLES);
  const interval = Math.ceil(states.length / SAMPLES_FOR_PROPERTIES);
  for (const [i, state] of [...starts, ...states].entries()) {
    const isAsked = i < starts.length || i % interval === 0;
    for (const exchange of reasons.keys()) {
      if (isAsked) reasons[exchange] ??= advised(test.answers([exchange], state), OTHER_PROPERTIES);
      if (i % test.count === exchange) reasons[exchange] ??= advised(test.steps([exchange], state), WITHOUT);
    }
  }
  return split(instance, groups, reasons);
}

/** Splits the groups at each exchange of neighbours that failed the test. */
function split(
  instance: Instance,
  groups: readonly IdGroup[],
  reasons: readonly (string | undefined)[],
): Interchangeable {
  const kept: IdGroup[] = [];
  const refused: string[] = [];
  let exchange = 0;
  for (const { sort, first, size } of groups) {
    let start = first;
    for (let id = first; id < first + size; id++) {
      const isLast = id === first + size - 1;
      const reason = isLast ? undefined : reasons[exchange++];
      if (!isLast && reason === undefined) continue;
      kept.push({ sort, first: start, size: id + 1 - start });
      start = id + 1;
      if (reason !== undefined) {
        const names = namesOf(instance, { sort, first: id, size: 2 }).join(" and ");
        refused.push(`${names} are not interchangeable: ${reason}`);
      }
    }
  }
  return { groups: kept.filter(({ size }) => size > 1), refused };
}

/**
 * Compares a state with its image under an exchange of ids. Each test returns the reason for a failure, or `undefined`.
 */
export class SymmetryTest {
  readonly #instance: Instance;
  readonly #words: Int32Array;
  readonly #canonicalizer: Canonicalizer;
  readonly #steps: EnabledSteps;
  readonly #properties: Instance["properties"];
  readonly #before: View;
  readonly #after: View;
  readonly #lastAsked = new Map<
    Property<unknown>,
    { readonly before: Read; readonly after: Read; readonly result: string }
  >();

  constructor(instance: Instance, groups: readonly IdGroup[], properties: readonly string[]) {
    this.#instance = instance;
    this.#properties = propertiesNamed(instance, properties);
    this.#words = new Int32Array(instance.words);
    this.#canonicalizer = new Canonicalizer(instance, this.#words, groups);
    this.#steps = new EnabledSteps(instance);
    this.#before = new View(instance);
    this.#after = new View(instance);
  }

  /** How many exchanges of neighbours there are. */
  get count(): number {
    return this.#canonicalizer.exchanges.length;
  }

  get #all(): number[] {
    return [...this.#canonicalizer.exchanges.keys()];
  }

  /**
   * Tests the steps of `state` under a sequence of exchanges.
   * @throws what an action throws in `state` itself, or Breach
   */
  steps(exchanges: readonly number[], state: Int32Array): string | undefined {
    const steps = this.#steps;
    const mirrored = steps
      .of(state)
      .map(({ action, after }) => show(action, this.#exchanged(exchanges, after)));
    const mirror = this.#exchanged(exchanges, state);
    let found: string[];
    try {
      found = steps.of(mirror).map(({ action, after }) => show(action, after));
    } catch (error) {
      return `once they are exchanged, an action throws: ${thrownText(error)}`;
    }
    const different = difference(mirrored.sort(), found.sort());
    if (different === undefined) return undefined;
    return `${this.#instance.transitions[Number.parseInt(different, 10)]!.name} treats them differently`;
  }

  /** Tests steps and properties under each single exchange. */
  all(state: Int32Array): string | undefined {
    for (const exchange of this.#all) {
      const reason = this.steps([exchange], state);
      if (reason !== undefined) return reason;
    }
    return this.answers(this.#all, state);
  }

  /** Tests the steps under a sequence of exchanges that `seed` selects. */
  some(seed: number, state: Int32Array): string | undefined {
    const exchanges = this.#all;
    const chosen = exchanges.filter((exchange) => Math.imul(seed * 31 + exchange + 1, 0x9e3779b1) < 0);
    return this.steps(chosen.length > 0 ? chosen : exchanges, state);
  }

  /** Tests that an exchange maps the set of initial states to itself. */
  firstStates(exchange: number, states: readonly Int32Array[]): string | undefined {
    const mirrored = states.map((state) => show(0, this.#exchanged([exchange], state)));
    const found = states.map((state) => show(0, state));
    return difference(mirrored.sort(), found.sort()) === undefined
      ? undefined
      : "the initial states tell them apart";
  }

  /** Tests the properties under each single exchange, in the state only and not on its steps. */
  answersAt(state: Int32Array): string | undefined {
    return this.answers(this.#all, state, []);
  }

  /** Tests the properties under each of some exchanges, in a state and on its steps. */
  answers(
    exchanges: readonly number[],
    state: Int32Array,
    steps: readonly { readonly after: Int32Array }[] = this.#steps.of(state),
  ): string | undefined {
    const distinct = new Map(
      [state, ...steps.map(({ after }) => after)].map((after) => [show(0, after), after]),
    );
    const mirrors = exchanges.map((exchange) => (words: Int32Array) => this.#exchanged([exchange], words));
    const wrong = this.#properties.find(([, property]) =>
      [...distinct.values()].some((after) => {
        const own = this.#ask(property, state, after);
        return mirrors.some((mirror) => this.#ask(property, mirror(state), mirror(after)) !== own);
      }),
    );
    return wrong && `property ${wrong[0]} tells them apart`;
  }

  #ask(property: Property<unknown>, before: Int32Array, after: Int32Array): string {
    const [earlier, later] = [this.#before, this.#after];
    earlier.show(before);
    later.show(after);
    // The result is a function of the bits that the property reads, and exchanges often leave those as they are.
    const last = this.#lastAsked.get(property);
    if (last && agree(last.before, before) && agree(last.after, after)) return last.result;
    let result = "throws";
    try {
      result = answer(property, earlier.draft, later.draft);
    } catch {}
    const readIn = ({ words, touched }: View): Read => ({ words: words.slice(), touched: touched.slice() });
    this.#lastAsked.set(property, { before: readIn(earlier), after: readIn(later), result });
    return result;
  }

  #exchanged(exchanges: readonly number[], state: Int32Array): Int32Array {
    this.#words.set(state);
    for (const exchange of exchanges) this.#canonicalizer.exchanges[exchange]!();
    return this.#words.slice();
  }
}

/**
 * The result of a property for a step and the state it leads to, as text. It omits the reason for a violation, which
 * may name ids. Liveness properties do not get here, since they rule out the reduction.
 */
function answer(property: Property<unknown>, before: unknown, after: unknown): string {
  switch (property.kind) {
    case "always":
      return String(
        Array.from({ length: property.parts }, (_, part) => property.test(after, part)).every(isFine),
      );
    case "atEnd":
      return String(isFine(property.test(after)));
    case "sometimes":
      return String(isWitness(property, after));
    case "step":
      return String(isFine(property.test(before, after)));
    case "refines": {
      const [was, is] = [viewIn(property, before), viewIn(property, after)];
      const explanation = checkViewStep(property.specification, was, is);
      return "events" in explanation ? explanation.events.join() : "unexplained";
    }
    default:
      return "";
  }
}

/** A state, and the bits that a property has read in it. */
type Read = Pick<View, "words" | "touched">;

const agree = ({ words, touched }: Read, state: Int32Array): boolean =>
  touched.every((bits, i) => ((words[i]! ^ state[i]!) & bits) === 0);

function show(action: number, words: Int32Array): string {
  // Two characters for each word are several times quicker than its digits.
  return `${action} ${Buffer.from(words.buffer, words.byteOffset, words.byteLength).toString("utf16le")}`;
}

/** An element of one sorted list that the other does not have. */
function difference(a: readonly string[], b: readonly string[]): string | undefined {
  const at = a.findIndex((element, i) => element !== b[i]);
  if (at < 0) return b[a.length];
  return b[at] === undefined || a[at]! < b[at] ? a[at] : b[at];
}
