/**
 * A *survey* allows every kind of input of a library at once, and limits their total. Many defects need only three or four inputs, but
 * of kinds that nobody would guess. One survey tries all such sequences, and shares the work on their beginnings.
 *
 * Surveys go deeper by one input at a time, and wider by one option or fault at a time. Like probes, they need not end.
 * Each is first a skim, which leaves out most states. If that ends, a full search of it waits for its turn.
 */

import {
  type Axis,
  type Choice,
  canRestrict,
  clamped,
  isInRange,
  isMildRestriction,
  type Switches,
} from "./axes.ts";
import type { Report, Turn } from "./turn.ts";

type Kinds = readonly number[] | undefined;

interface Survey {
  readonly choice: Choice;
  /** It gets this many times less time than the likeliest survey, apart from its options. */
  readonly oddness: number;
  /** Whether it adds options when it has had its turn. Narrow ones with an option do not, nor those that only differ in a restriction. */
  readonly widens: boolean;
  /** The indices of its kinds of input, unless it has all. */
  readonly kinds: Kinds;
  readonly isSkim: boolean;
  /** Those of the complete survey that it adds to. With no more of them, it is a dead end. */
  readonly statesBefore?: number | undefined;
  /** A guess of the time that its next turn takes. */
  seconds: number;
  share: number;
}

/** The first surveys, by their distance from the usual size. Small systems have edges such as a single voter. */
const STARTS = [
  { sizeStep: -1, total: 3, oddness: 1 },
  { sizeStep: 0, total: 3, oddness: 1 },
  { sizeStep: -2, total: 4, oddness: 1 },
  { sizeStep: 1, total: 3, oddness: 8 },
];
/**
 * *Narrow* surveys have only the first kind of input, mostly elections. So they get deep with each option at the usual size.
 * They have no prepared start, which would leave out the rivals of the first election.
 */
const NARROW = { total: 3, oddness: 1 };
/** *Pairs* have the first kind of input and one other, half of the total each. So a second leader repeats what the first has begun. */
const PAIR = { total: 4, oddness: 3 };
/** Surveys with an election and one more input show what each option changes. */
const TRIAL = { sizeStep: -1, total: 2, oddness: 1 / 8 };
/**
 * How much less likely a defect is to need an option: one without which some input has no effect, one that brings an action of its own,
 * one that only changes states, and one that does not even do that.
 */
const OPTION_ODDNESS = { needed: 1 / 2, lively: 2, changing: 4, dull: 10 };
/** The same in a narrow survey, which is for options that change what the first input does. */
const NARROW_ODDNESS = { needed: 2, lively: 2, changing: 1 / 2, dull: 5 };
/** The same for a second option or a second fault, besides its own oddness. Defects more often need one of each. */
const SECOND_ODDNESS = 3;
type Effect = keyof typeof OPTION_ODDNESS;
/** The same for one more input, for another restriction, and for the states that a skim leaves out. */
const [DEEPER_ODDNESS, RESTRICTION_ODDNESS, FULL_ODDNESS] = [3, 3, 4];
/** By how much these are taken to multiply the time. */
const GROWTH = { input: 10, option: 1.25, restriction: 3, fullSearch: 3 };
/** Shorter turns count as equally cheap. */
const CHEAP_SECONDS = 0.5;
const [FIRST_GUESS_SECONDS, FIRST_SHARE_SECONDS] = [2, 6];

export const hasSurveys = (axes: readonly Axis[]): boolean =>
  axes.some(({ isTotal, max }) => isTotal && max > 0);

const keyOf = ({ choice, isSkim }: Pick<Turn, "choice" | "isSkim">): string => `${choice} ${isSkim}`;

export class Surveys {
  readonly #axes: readonly Axis[];
  /** The indices of the total, of the axes that it limits, of the other restrictions, and of options and faults. */
  readonly #total: number;
  readonly #budgets: readonly number[];
  readonly #restrictions: readonly number[];
  readonly #options: readonly number[];
  /** Every input and property is on, and every option and fault is off. */
  readonly #plain: Choice;
  readonly #known = new Map<string, Survey>();
  readonly #waiting = new Set<Survey>();
  /** What has happened in the trial without an option, and by the other trials, the effect of each option. */
  #baseline: Report["happened"];
  readonly #effects = new Map<number, Effect>();

  constructor(axes: readonly Axis[], { inputs, options, properties }: Switches) {
    const indices = (test: (axis: Axis) => boolean): number[] =>
      axes.flatMap((axis, i) => (test(axis) ? i : []));
    this.#axes = axes;
    this.#total = axes.findIndex(({ isTotal }) => isTotal);
    this.#budgets = indices(
      (axis) =>
        !axis.isFault && (axis.kind === "budget" || (axis.kind === "feature" && inputs.includes(axis))),
    );
    this.#restrictions = indices(canRestrict);
    this.#options = indices((axis) => axis.isFault || options.includes(axis));
    this.#plain = axes.map((axis) => {
      if (isMildRestriction(axis)) return 1;
      return axis.isFault
        ? axis.min
        : axis.usual + Number(inputs.includes(axis) || properties.includes(axis));
    });
    const first = { widens: true, seconds: FIRST_GUESS_SECONDS };
    for (const start of [TRIAL, ...STARTS]) {
      const { sizeStep, total, oddness } = start;
      const sized = this.#plain.map((value, i) => (axes[i]!.kind === "size" ? value + sizeStep : value));
      this.#offer({
        choice: this.#withTotal(sized, total, undefined),
        oddness,
        kinds: undefined,
        isSkim: start !== TRIAL,
        ...first,
      });
    }
    const unprepared = axes.map(({ kind, usual }, i) => (kind === "restriction" ? usual : this.#plain[i]!));
    const kinds = this.#budgets.slice(0, 1);
    const choice = this.#withTotal(unprepared, NARROW.total, kinds);
    this.#offer({ choice, oddness: NARROW.oddness, kinds, isSkim: true, ...first });
    this.#offerPairs(axes.map((axis, i) => (properties.includes(axis) ? axis.usual : this.#plain[i]!)));
  }

  #offerPairs(base: Choice): void {
    for (const other of this.#budgets.slice(1)) {
      const kinds = [this.#budgets[0]!, other];
      const choice = this.#withTotal(base, PAIR.total, kinds);
      this.#offer({
        choice,
        oddness: PAIR.oddness,
        widens: false,
        kinds,
        isSkim: true,
        seconds: FIRST_GUESS_SECONDS,
      });
    }
  }

  next(): Turn | undefined {
    let [best, least]: [Survey | undefined, number] = [undefined, Infinity];
    for (const survey of this.#waiting) {
      const rank = this.#rankOf(survey);
      if (rank < least) [best, least] = [survey, rank];
    }
    if (best === undefined) return undefined;
    this.#waiting.delete(best);
    return { choice: best.choice, seconds: best.share, isSkim: best.isSkim };
  }

  settle(turn: Turn, report: Report): void {
    if (report.ending === "refused" || report.ending === "failed") return;
    const survey = this.#known.get(keyOf(turn))!;
    if (survey.oddness === TRIAL.oddness) this.#learnFromTrial(survey, report);
    else if (report.ending === "cut") this.#setAside(survey, report);
    else if (report.states !== survey.statesBefore) this.#goBeyond(survey, report);
  }

  #learnFromTrial(trial: Survey, report: Report): void {
    const [option] = this.#optionsIn(trial.choice);
    if (option === undefined) {
      this.#baseline = report.happened;
      this.#widen(trial, report);
    } else if (report.happened !== undefined) {
      const effect = this.#effectIn(report.happened, report.states !== trial.statesBefore);
      if (OPTION_ODDNESS[effect] <= OPTION_ODDNESS[this.#effects.get(option) ?? "dull"])
        this.#effects.set(option, effect);
    }
  }

  #effectIn(happened: readonly string[], hasOtherStates: boolean): Effect {
    const added = happened.filter((action) => !this.#baseline?.includes(action));
    if (this.#budgets.some((i) => added.includes(this.#axes[i]!.name))) return "needed";
    if (added.length > 0) return "lively";
    return hasOtherStates ? "changing" : "dull";
  }

  /** A survey that was cut gets twice the time at its next turn, and is tried with each further restriction. */
  #setAside(survey: Survey, report: Report): void {
    this.#widen(survey, report);
    this.#switchRestrictions(survey, 1);
    survey.share *= 2;
    survey.seconds = survey.share;
    this.#waiting.add(survey);
  }

  /** One that has ended is tried in full, with one more input, and without each of its restrictions. */
  #goBeyond(survey: Survey, report: Report): void {
    this.#widen(survey, report);
    this.#switchRestrictions(survey, 0);
    if (report.isReduced)
      this.#offer({
        choice: survey.choice,
        oddness: FULL_ODDNESS * survey.oddness,
        widens: false,
        kinds: survey.kinds,
        isSkim: false,
        seconds: GROWTH.fullSearch * report.seconds,
      });
    this.#offer({
      choice: this.#withTotal(survey.choice, survey.choice[this.#total]! + 1, survey.kinds),
      oddness: DEEPER_ODDNESS * survey.oddness,
      widens: survey.widens,
      kinds: survey.kinds,
      isSkim: survey.isSkim,
      statesBefore: report.states,
      seconds: GROWTH.input * report.seconds,
    });
  }

  #switchRestrictions({ choice, oddness, kinds, isSkim, seconds }: Survey, to: 0 | 1): void {
    const other = {
      oddness: RESTRICTION_ODDNESS * oddness,
      widens: false,
      kinds,
      isSkim,
      seconds: GROWTH.restriction * seconds,
    };
    for (const i of this.#restrictions) this.#offer({ ...other, choice: choice.with(i, to) });
  }

  /** Adds each option in turn. The second value of a variant may matter too, such as two nodes outside the cluster. */
  #widen({ choice, oddness, widens, kinds, isSkim }: Survey, { ending, states, seconds }: Report): void {
    if (!widens) return;
    const statesBefore = ending === "cut" ? undefined : states;
    const wider = {
      oddness,
      widens: kinds === undefined,
      kinds,
      isSkim,
      statesBefore,
      seconds: GROWTH.option * seconds,
    };
    for (const i of this.#options.filter((option) => choice[option] === this.#plain[option]))
      for (const step of this.#axes[i]!.kind === "variant" ? [1, 2] : [1])
        this.#offer({ ...wider, choice: choice.with(i, choice[i]! + step) });
    if (kinds !== undefined) this.#offer({ ...wider, choice: this.#withAllOptions(choice) });
  }

  /** Deployments combine options, such as pre-votes and leases. Those that other inputs need are of no use in a narrow survey. */
  #withAllOptions(choice: Choice): Choice {
    return this.#axes.map((axis, i) => {
      const isOn = this.#options.includes(i) && !axis.isFault && this.#effects.get(i) !== "needed";
      return choice[i]! + Number(isOn);
    });
  }

  #rankOf(survey: Survey): number {
    const { oddness, seconds, share } = survey;
    return oddness * this.#oddnessOfOptions(survey) * Math.max(CHEAP_SECONDS, Math.min(seconds, share));
  }

  #oddnessOfOptions({ choice, kinds }: Survey): number {
    const byEffect = kinds === undefined ? OPTION_ODDNESS : NARROW_ODDNESS;
    const options = this.#optionsIn(choice);
    const each = options.map((i) => byEffect[this.#effects.get(i) ?? "lively"]);
    // A narrow survey has one option, or all.
    if (options.length === 1 || (options.length > 1 && kinds !== undefined)) return Math.min(...each);
    const sorts = new Set(options.map((i) => this.#axes[i]!.isFault)).size;
    // No option makes a combination likelier.
    return each.reduce(
      (all, one) => all * Math.max(one, byEffect.lively),
      SECOND_ODDNESS ** (options.length - sorts),
    );
  }

  #optionsIn(choice: Choice): number[] {
    return this.#options.filter((i) => choice[i] !== this.#plain[i]);
  }

  #withTotal(choice: Choice, total: number, kinds: Kinds): Choice {
    const each = Math.ceil(total / (kinds?.length ?? 1));
    return this.#axes.map((axis, i) => {
      if (i === this.#total) return clamped(axis, total);
      if ((kinds ?? this.#budgets).includes(i)) return clamped(axis, each);
      return this.#budgets.includes(i) ? axis.min : choice[i]!;
    });
  }

  #offer(offered: Omit<Survey, "share">): void {
    if (!isInRange(this.#axes, offered.choice) || this.#known.has(keyOf(offered))) return;
    const survey = { ...offered, share: FIRST_SHARE_SECONDS };
    this.#known.set(keyOf(offered), survey);
    this.#waiting.add(survey);
  }
}

/** A choice without the budgets of the actions and faults that have not happened. A check of it is not vacuous for their lack. */
export const withoutIdle = (axes: readonly Axis[], choice: Choice, happened: readonly string[]): Choice =>
  axes.map(({ name, kind, min }, i) =>
    (kind === "budget" || kind === "feature") && !happened.includes(name) ? min : choice[i]!,
  );
