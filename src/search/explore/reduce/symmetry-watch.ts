/**
 * Keeps testing during a search that the ids which it treats as interchangeable really are.
 *
 * Testing everything in every state would cost as much as the unreduced search. But an action or a property is a function of
 * the fields that it reads, so it is tested only in a case that is new to it (`cases.ts`). One that has too many cases is held
 * to a share of the search's work. Rare code is tested whatever that costs: an action where it is first enabled, and
 * everything where a branch runs that has seldom run. Work is counted and not timed, so a verdict does not depend on the machine.
 */

import { auditSensorReadings, countNextBranchRuns } from "../../../modelling/model/audit/sensors.ts";
import { isAdoProgram } from "../../../modelling/model/generated-parts.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import { runDiscardingModelReports } from "../../../modelling/schema/drafts/alarm.ts";
import { Asymmetry } from "../steps/model-error.ts";
import { makeFixedSeedRandom } from "../steps/sample.ts";
import { SymmetryTestCache } from "./cases.ts";
import {
  adjacentSwaps,
  allPermutationSwaps,
  countPermutations,
  randomSwapSequence,
  type SwapSequence,
} from "./permutations.ts";
import { PermutedStates } from "./permuted-states.ts";
import {
  actionSymmetrySubjects,
  type PermutedDeadValueProof,
  PropertySymmetrySubject,
  type SymmetryTestSubject,
} from "./subjects.ts";
import type { IdGroup } from "./symmetry.ts";

/** What the tests of some subjects may cost. */
interface Allowance {
  /** The work that they divide among them at the start, and that which any of them may take when its own is spent. */
  readonly work: number;
  readonly reserve?: number;
  /** For each state of the search, each may be run on so many more images. */
  readonly share: number;
}

/** The cases of what actions read, of what they read and write, and of what properties of states and of steps read. */
type Kind = "reads" | "accesses" | "state" | "step";

const OF_MODEL: { readonly [K in Kind]: Allowance } = {
  reads: { work: 4_000_000, reserve: 8_000_000, share: 1 / 8 },
  accesses: { work: 1_000_000, share: 1 / 64 },
  state: { work: 8_000_000, reserve: 24_000_000, share: 1 },
  step: { work: 4_000_000, reserve: 24_000_000, share: 1 / 4 },
};
/** The type check of a program has shown that its ids are interchangeable, and its bodies are slow. */
const OF_PROGRAM: Allowance = { work: 0, share: 1 / 512 };

/** Each action is tested in the first so many states in which it is enabled. */
const ENABLED_STATES = 100;
const ENABLED_STATES_OF_PROGRAM = 3;
/** If there are at most this many permutations, every test tries them all. */
const FEW_PERMUTATIONS = 24;
/** If there are at most this many, all are tried where a branch first runs. */
const MAX_PERMUTATIONS = 720;
/** With more, whole orbits of cases are tested until this part of the work is left, and then random permutations. */
const LEFT_AFTER_ORBITS = 3 / 4;
/** Each branch is tested the next this many times that it runs. */
const BRANCH_RUNS = 16;
/** That count begins anew at this many states, and whenever the search has doubled since. */
const FIRST_RENEWAL = 256;

/** What the watch sees of the kernel. */
interface Watched {
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** Counts of steps by transition. */
  readonly fired: Float64Array;
  /** The bits whose change makes a step worth reporting. */
  readonly edgeMask: Int32Array;
  readonly imageProof: PermutedDeadValueProof | undefined;
}

/** The work that further cases of a subject may take. */
interface Purse {
  /** Its number among the {@link SymmetryTestCache}, and the mask of the subject that makes a case. */
  tree: number;
  readonly accessed: Int32Array;
  /** The union of what that mask has held. */
  readonly ever: Int32Array;
  readonly share: number;
  readonly start: number;
  left: number;
  readonly reserve: { left: number };
}

interface Account {
  readonly subject: SymmetryTestSubject;
  /** The first one that finds a case new pays for its test. */
  readonly purses: readonly Purse[];
  /** How many images it was run on, and the work that each took on average. */
  images: number;
  price: number;
  /** The count of expanded states up to which its purses have been paid. */
  paidStates: number;
  /** For an action: its steps so far, and how many more states with one are tested in any case. */
  fired: number;
  scarce: number;
}

/** Tells what the sensors have seen since it was last asked. */
class Branches {
  #reached = auditSensorReadings.branches;
  #runs = auditSensorReadings.branchRuns;

  take(): "first" | "rare" | undefined {
    if (auditSensorReadings.branchRuns === this.#runs) return undefined;
    const isFirst = auditSensorReadings.branches !== this.#reached;
    [this.#reached, this.#runs] = [auditSensorReadings.branches, auditSensorReadings.branchRuns];
    return isFirst ? "first" : "rare";
  }
}

export class SymmetryAssumptionMonitor {
  readonly #kernel: Watched;
  readonly #groups: readonly IdGroup[];
  readonly #images: PermutedStates;
  readonly #cases: SymmetryTestCache;
  readonly #actions: readonly Account[];
  readonly #ofStates: readonly Account[];
  readonly #ofSteps: readonly Account[];
  /** All permutations, unless they are too many. */
  readonly #whole: SwapSequence | undefined;
  readonly #hasFew: boolean;
  readonly #random = makeFixedSeedRandom();
  /** The branches that have run for the current state, and since the latest call of properties. */
  readonly #ofState = new Branches();
  readonly #ofCall = new Branches();
  #states = 0;
  #renewedTrees = 0;
  #renewal = FIRST_RENEWAL;

  constructor(
    instance: Instance,
    { groups, properties }: { readonly groups: readonly IdGroup[]; readonly properties: readonly string[] },
    kernel: Watched,
  ) {
    const proof = kernel.imageProof;
    const asked = propertiesNamed(instance, properties).map(
      (one) => new PropertySymmetrySubject(instance, one, { proof }),
    );
    const subjects = [...actionSymmetrySubjects(instance, proof), ...asked];
    const permutations = countPermutations(groups);
    this.#actions = accountsOf(instance, subjects, "action");
    this.#ofStates = accountsOf(instance, subjects, "state");
    this.#ofSteps = accountsOf(instance, subjects, "step");
    this.#kernel = kernel;
    this.#groups = groups;
    this.#cases = new SymmetryTestCache(instance);
    this.#images = new PermutedStates(instance, groups);
    this.#hasFew = permutations <= FEW_PERMUTATIONS && !isAdoProgram(instance);
    if (permutations <= MAX_PERMUTATIONS)
      this.#whole = allPermutationSwaps(groups).map((exchange) => [exchange]);
    countNextBranchRuns(BRANCH_RUNS);
  }

  /** Call this after the steps of the kernel's state were counted.  @throws Asymmetry */
  afterSteps(): void {
    const { before, fired } = this.#kernel;
    const branch = this.#ofState.take();
    this.#ofCall.take();
    for (let action = 0; action < fired.length; action++) {
      const account = this.#actions[action]!;
      const isScarce = account.scarce > 0 && fired[action]! > account.fired;
      if (isScarce) [account.fired, account.scarce] = [fired[action]!, account.scarce - 1];
      this.#consider(account, branch ?? (isScarce ? "rare" : undefined), before);
    }
    for (const account of this.#ofStates) this.#consider(account, branch, before);
    // The kernel reports only steps that change what was read, and an image may read more than the state itself.
    if (this.#states === 0)
      for (const account of this.#ofSteps) this.#consider(account, "first", before, before);
    if (++this.#states < this.#renewal) return;
    this.#renewal *= 2;
    countNextBranchRuns(BRANCH_RUNS);
  }

  /** Call this after the properties were asked about the kernel's step.  @throws Asymmetry */
  afterStep(): void {
    const branch = this.#ofCall.take();
    for (const account of this.#ofSteps)
      this.#consider(account, branch, this.#kernel.before, this.#kernel.after);
  }

  /** Call this after the properties were asked about the kernel's new state.  @throws Asymmetry */
  afterNewState(): void {
    const branch = this.#ofCall.take();
    if (branch !== undefined)
      for (const account of this.#ofStates) this.#consider(account, branch, this.#kernel.after);
  }

  /** Tests a subject if rare code has run here, or if the case is new and its test is affordable. */
  #consider(
    account: Account,
    code: "first" | "rare" | undefined,
    before: Int32Array,
    after?: Int32Array,
  ): void {
    const payer = this.#payerFor(account, before, after);
    if (payer === undefined && code === undefined) return;
    const { work } = account.subject;
    // One permutation of one state may be all that violates an invariant, so these spend their reserve on whole orbits too.
    const reserve = account.subject.kind === "state" ? (payer?.reserve.left ?? 0) : 0;
    const whole = this.#hasFew || code === "first" || reserve > 0 ? this.#whole : undefined;
    const isRich = (): boolean =>
      payer !== undefined &&
      payer.left + reserve - (account.subject.work - work) > LEFT_AFTER_ORBITS * payer.start;
    if (whole === undefined && isRich()) this.#testOrbit(account, payer!, isRich, [before, after]);
    if (whole !== undefined || !isRich()) {
      const images = this.#images.make(
        whole ?? randomSwapSequence(this.#groups, this.#random),
        before,
        after,
      );
      this.#test(account, images, images.count);
    }
    if (payer === undefined) return;
    payer.left -= account.subject.work - work;
    const loan = Math.min(payer.reserve.left, Math.max(0, -payer.left));
    payer.left += loan;
    payer.reserve.left -= loan;
  }

  #payerFor(account: Account, before: Int32Array, after: Int32Array | undefined): Purse | undefined {
    const { purses } = account;
    const earned = (this.#states - account.paidStates) * account.price;
    account.paidStates = this.#states;
    let payer: Purse | undefined;
    for (let i = 0; i < purses.length; i++) {
      const purse = purses[i]!;
      purse.left += purse.share * earned;
      if (payer === undefined && purse.left >= 0 && this.#cases.isNew(purse.tree, before, after))
        payer = purse;
    }
    return payer;
  }

  /** Follows single exchanges from case to case. That covers all permutations, and is quick where many give the same case. */
  #testOrbit(
    account: Account,
    purse: Purse,
    goesOn: () => boolean,
    first: readonly [Int32Array, Int32Array | undefined],
  ): void {
    const tour = adjacentSwaps(this.#images.exchanges.length);
    const words = first[0].length;
    const open = [first];
    for (let next = open.pop(); next !== undefined && goesOn(); next = open.pop()) {
      if (!this.#cases.isNew(purse.tree, ...next)) continue;
      const images = this.#images.make(tour, ...next);
      this.#test(account, images, 1);
      const { all, count, length } = images;
      for (let from = length; from < count * length; from += length)
        open.push([all.slice(from, from + words), next[1] && all.slice(from + words, from + length)]);
    }
  }

  /** A permutation that a test has left out may read more. So all reads count, and a new one makes all cases new. */
  #everAccessed(purse: Purse): Int32Array {
    const { accessed, ever } = purse;
    if (accessed.some((bits, i) => (bits & ~ever[i]!) !== 0)) purse.tree = -++this.#renewedTrees;
    for (let i = 0; i < ever.length; i++) ever[i]! |= accessed[i]!;
    return ever;
  }

  /** @param tested how many of the images then count as tested */
  #test(account: Account, images: PermutedStates, tested: number): void {
    const { subject, purses } = account;
    const difference = runDiscardingModelReports(() => subject.difference(images));
    if (difference !== undefined) throw new Asymmetry(difference);
    account.images += images.count;
    account.price = subject.work / account.images;
    for (const purse of purses) {
      const accessed = this.#whole === undefined ? this.#everAccessed(purse) : purse.accessed;
      if (purse.left >= 0) this.#cases.add(purse.tree, images, tested, accessed);
    }
    const { edgeMask } = this.#kernel;
    if (subject.kind === "step") for (let i = 0; i < edgeMask.length; i++) edgeMask[i]! |= subject.reads[i]!;
  }
}

function accountsOf(
  instance: Instance,
  all: readonly SymmetryTestSubject[],
  kind: SymmetryTestSubject["kind"],
): Account[] {
  const subjects = all.filter((subject) => subject.kind === kind);
  const kinds: readonly Kind[] = kind === "action" ? ["reads", "accesses"] : [kind];
  const allowances = kinds.map((one) => (isAdoProgram(instance) ? OF_PROGRAM : OF_MODEL[one]));
  const reserves = allowances.map(({ reserve = 0 }) => ({ left: reserve }));
  const scarce = isAdoProgram(instance) ? ENABLED_STATES_OF_PROGRAM : ENABLED_STATES;
  return subjects.map((subject) => {
    const purses = allowances.map(({ work, share }, i) => ({
      tree: 2 * all.indexOf(subject) + i,
      accessed: kinds[i] === "accesses" ? subject.accesses : subject.reads,
      ever: new Int32Array(instance.words),
      share,
      start: work / subjects.length,
      left: work / subjects.length,
      reserve: reserves[i]!,
    }));
    return { subject, purses, images: 0, price: 0, paidStates: 0, fired: 0, scarce };
  });
}
