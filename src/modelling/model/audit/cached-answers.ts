/**
 * Detects bodies that cache results under an incomplete key, and so lose steps. A pure function reads the same bits when it
 * runs twice in a row, whereas one with a cache reads more on a miss. The search would fill the cache, so this check comes
 * first.
 */

import { GeneratedCodeUnit } from "../../schema/drafts/code-unit.ts";
import { noAccessPatterns } from "../../schema/drafts/replaced-parts.ts";
import type { FailureBlame } from "../blame.ts";
import type { Instance } from "../instance.ts";
import { parameterChoices } from "../plain.ts";
import { actionPurityError, Breach, UNSOUND_CACHING_MESSAGE } from "./breach.ts";
import { runWithPatchedBuiltIns, runWithPurityGuards } from "./built-ins/guards.ts";

const KEEPS = `looked at other parts of the state when it was run again: ${UNSOUND_CACHING_MESSAGE}`;

/** The number of states whose steps are tried, and the total number of choices. */
const STATES = 16;
const CHOICES = 300;

/** A body that caches answers, and the packed state in which it does. */
interface Caching {
  readonly message: string;
  readonly blame: FailureBlame | undefined;
  readonly state: Int32Array;
}

/** Looks for such a body in the first states of a search. */
export const findUnsoundCaching = (instance: Instance): Caching | undefined =>
  instance.isPure ? undefined : runWithPatchedBuiltIns(() => findIn(instance));

function findIn(instance: Instance): Caching | undefined {
  const { root, address, transitions } = instance;
  const [state, read, wrote, added] = Array.from({ length: 4 }, () => new Int32Array(instance.words)) as [
    Int32Array,
    Int32Array,
    Int32Array,
    Int32Array,
  ];
  // An element that a body assigns must not stay in the draft afterwards.
  const accessPatterns = { ...noAccessPatterns(), assignsElements: true };
  const unit = new GeneratedCodeUnit(state, { read, written: { wrote, added } }, accessPatterns);
  const draft: unknown = unit.evaluate(
    `${root.accessor(unit)}("", ${unit.bind(address as object, "address")})`,
  );
  const queue: Int32Array[] = [];
  const seen = new Set<string>();
  const meet = (words: Int32Array): void => {
    const key = words.join();
    if (!seen.has(key) && seen.size < STATES) queue.push(words.slice());
    seen.add(key);
  };
  root.store(state, address, root.initial, "");
  let tried = 0;
  /** Tries all steps of `transition` from `from`.  @throws Breach */
  const tryAll = (transition: Instance["init"], from: Int32Array): void => {
    const plain = root.load(from, address);
    const show = (): unknown => {
      unit.replaced.settle();
      state.set(from);
      return draft;
    };
    /** Calls `look` twice, and returns its first result.  @throws Breach if the two calls read different bits */
    const twice = <R>(look: () => R): R => {
      read.fill(0);
      const answer = look();
      const first = read.slice();
      read.fill(0);
      look();
      if (read.some((bits, i) => bits !== first[i])) throw actionPurityError(transition.name, KEEPS);
      return answer;
    };
    for (const choice of twice(() => [
      ...parameterChoices({ root, state: plain, show }, transition, plain),
    ])) {
      if (tried++ > CHOICES) return;
      if (twice(() => transition.body(show(), choice)) !== false) meet(state);
    }
  };
  const begin = state.slice();
  const attempt = (transition: Instance["init"], from: Int32Array): Caching | undefined => {
    try {
      runWithPurityGuards(() => tryAll(transition, from));
    } catch (error) {
      // The search reports all other errors.
      if (error instanceof Breach) return { message: error.message, blame: error.blame, state: from };
    }
    return undefined;
  };
  const fault = attempt(instance.init, begin);
  if (fault !== undefined) return fault;
  for (const from of queue) {
    for (const transition of transitions) {
      const found = attempt(transition, from);
      if (found !== undefined) return found;
    }
    if (tried > CHOICES) break;
  }
  return undefined;
}
