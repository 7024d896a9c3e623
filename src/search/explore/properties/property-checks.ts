/**
 * Evaluates the properties of a run on the states and steps that the search meets, and collects violations and
 * witnesses.
 */

import { getOrCreate } from "../../../base/get-or-create.ts";
import { type Instance, propertiesNamed } from "../../../modelling/model/instance.ts";
import {
  type Always,
  abstractViewComparedFlag,
  type EveryStepProperty,
  isCostlyInvariant,
  isPassingPropertyResult,
  isWitness,
  type LivenessProperty,
  type Property,
  qualifiedEventName,
  type Sometimes,
  type TerminalStateProperty,
} from "../../../modelling/model/property.ts";
import { MemoizedStateFunction, MemoizedStatePairFunction } from "../steps/memo.ts";
import { type PackedStateView, packedStateViewsOf } from "../steps/packed-view.ts";
import { type PropertyCall, PropertyCallTracker, type PropertyInvoker } from "../steps/property-calls.ts";
import type { WorkerActivity } from "../steps/worker-activity.ts";
import {
  compareFindings,
  type EventCounter,
  type Finding,
  type FindingCallback,
  keepShallowestFinding,
  stepDetailCountKey,
  terminalStateCountKey,
  VIEW_COMPARISON_COUNT_KEY,
  type ViolationsAndWitnesses,
} from "./finding.ts";
import type { StatePropertyCheck, StepPropertyCheck } from "./property-check.ts";
import { RefinementCheck } from "./refinement-check.ts";

/** Bits that properties have read. */
interface Masks {
  /** The kernel's masks: the bits that properties of states read, and those that properties of steps read. */
  readonly stateMask: Int32Array;
  readonly edgeMask: Int32Array;
  /** For partial-order reduction: the bits that properties read, except for stable invariants. */
  readonly visible?: Int32Array;
  /** For dead-value reduction: learns what each call of a property has read, and may count further bits as read. */
  readonly onRead?: ((view: PackedStateView) => void) | undefined;
}

/** How often an event was seen. */
interface Tally {
  times: number;
}

export class PropertyChecks {
  readonly #states: StatePropertyCheck[] = [];
  readonly #edges: StepPropertyCheck[] = [];
  readonly #violations = new Map<string, Finding>();
  readonly #witnesses = new Map<string, Finding>();
  readonly #events = new Map<string, Tally>();
  /** The tallies of what steps tell, by the told text itself, since a newly joined string is slow to look up. */
  readonly #told = new Map<string, Tally>();
  readonly #masks: Masks;
  readonly #propertyCalls: PropertyCallTracker;

  /**
   * Bits are added to the masks as soon as a property reads them.
   * @param isAbandoned once it returns `true`, a check that needs to call a property throws `Abandoned`
   */
  constructor(
    instance: Instance,
    names: readonly string[],
    masks: Masks,
    activity: WorkerActivity,
    isAbandoned?: () => boolean,
  ) {
    this.#masks = masks;
    this.#propertyCalls = new PropertyCallTracker(activity, isAbandoned);
    if (instance.account !== undefined) this.#tally(stepDetailCountKey(""));
    const compared = this.#tally(VIEW_COMPARISON_COUNT_KEY);
    const hasView = propertiesNamed(instance, names).some(([, { kind }]) => kind === "refines");
    for (const [index, [name, property]] of instance.properties.entries()) {
      if (!names.includes(name)) continue;
      const call = this.#propertyCalls.to(name, index);
      // A witness cannot be violated, so what it compares is not checked.
      const ask = hasView && property.kind !== "sometimes" ? notingComparisons(call, compared) : call;
      this.#add(
        instance,
        name,
        property,
        masks.onRead ? withReadReports(instance, property, ask, masks.onRead) : ask,
      );
    }
  }

  /** The call of a property that threw, which is then to blame for the error. */
  get openCall(): PropertyCall | undefined {
    return this.#propertyCalls.open;
  }

  /** How many steps showed each event. */
  get events(): ViolationsAndWitnesses["events"] {
    return Object.fromEntries([...this.#events].map(([event, { times }]) => [event, times]));
  }

  get findings(): ViolationsAndWitnesses {
    return {
      violations: [...this.#violations.values()],
      witnesses: [...this.#witnesses.values()],
      events: this.events,
    };
  }

  get hasViolation(): boolean {
    return this.#violations.size > 0;
  }

  get hasWitness(): boolean {
    return this.#witnesses.size > 0;
  }

  /** Forgets violations and witnesses, but not how often events were seen. */
  clear(): void {
    this.#violations.clear();
    this.#witnesses.clear();
  }

  get asksAboutSteps(): boolean {
    return this.#edges.length > 0;
  }

  state(state: Int32Array, depth: number): void {
    const checks = this.#states;
    for (let i = 0; i < checks.length; i++) checks[i]!.state(state, depth);
  }

  source(state: Int32Array): void {
    for (const check of this.#edges) check.source(state);
  }

  edge(action: number, before: Int32Array, after: Int32Array, depth: number): void {
    const checks = this.#edges;
    for (let i = 0; i < checks.length; i++) checks[i]!.edge(action, before, after, depth);
  }

  afterSteps(state: Int32Array, depth: number): void {
    for (const check of this.#edges) check.afterSteps?.(state, depth);
  }

  /** Counts a detail that a step has reported. */
  told(what: string): void {
    getOrCreate(this.#told, what, () => this.#tally(stepDetailCountKey(what))).times++;
  }

  /** Drops all memoized results. Do not call it while a state is being expanded. */
  forget(): void {
    for (const check of [...this.#states, ...this.#edges]) check.forget();
  }

  #tally(event: string): Tally {
    let tally = this.#events.get(event);
    if (tally === undefined) {
      tally = { times: 0 };
      this.#events.set(event, tally);
    }
    return tally;
  }

  #add(instance: Instance, name: string, property: Property<unknown>, ask: PropertyInvoker): void {
    const violated = (finding: Omit<Finding, "property">): void =>
      keepShallowestFinding(instance, this.#violations, { property: name, ...finding });
    const witnessed = (key: string, finding: Omit<Finding, "property">): void =>
      keepShallowestFinding(instance, this.#witnesses, { property: key, ...finding });
    const { stateMask, edgeMask } = this.#masks;
    const visible = this.#masks.visible ? [this.#masks.visible] : [];
    switch (property.kind) {
      case "always": {
        const masks = property.isStable ? [stateMask] : [stateMask, ...visible];
        for (let part = 0; part < property.parts; part++) {
          const check = always(instance, property, part, masks, ask, violated);
          this.#states.push(
            isCostlyInvariant(property) ? this.#whileItMatters(instance, name, check) : check,
          );
        }
        break;
      }
      case "atEnd":
        // Every step that changes anything must be reported.
        edgeMask.fill(-1);
        this.#edges.push(atEnd(instance, property, ask, violated, this.#tally(terminalStateCountKey(name))));
        break;
      case "sometimes":
        this.#states.push(
          sometimes(instance, property, [stateMask, ...visible], ask, (finding) => witnessed(name, finding)),
        );
        break;
      case "step":
        this.#edges.push(step(instance, property, ask, violated));
        break;
      case "refines": {
        const counters = new Map<string, EventCounter>();
        const counterOf = (event: string): EventCounter =>
          getOrCreate(counters, event, () => ({
            tally: this.#tally(qualifiedEventName(name, event)),
            firstDepth: Infinity,
            witnessed: (finding) => witnessed(qualifiedEventName(name, event), finding),
          }));
        const refinement = new RefinementCheck(instance, property, [edgeMask, ...visible], {
          ask,
          violated,
          counterOf,
        });
        this.#edges.push(refinement);
        this.#states.push({ state: (state, depth) => refinement.initial(state, depth), forget() {} });
        break;
      }
      case "eventually":
      case "leadsTo":
      case "infinitelyOften":
      case "stable":
        this.#states.push(livenessPredicateCheck(instance, property, [stateMask], ask));
        break;
      default:
        property satisfies never;
    }
  }

  /** Skips the states that come after the known violation of an invariant, since only the least violation is reported. */
  #whileItMatters(instance: Instance, property: string, check: StatePropertyCheck): StatePropertyCheck {
    return {
      state: (state, depth) => {
        const known = this.#violations.get(property);
        if (!known || compareFindings(instance, { property, depth, state, step: undefined }, known) < 0)
          check.state(state, depth);
      },
      forget: () => check.forget(),
    };
  }
}

/** Sets `compared` to 1 when a call of a property compares a log or an answer with a view. */
function notingComparisons(ask: PropertyInvoker, compared: Tally): PropertyInvoker {
  return (answer, before, after) => {
    abstractViewComparedFlag.hasHappened = false;
    const given = ask(answer, before, after);
    if (abstractViewComparedFlag.hasHappened) compared.times = 1;
    return given;
  };
}

/** Reports the views after each call of a property, even one that throws. */
function withReadReports(
  instance: Instance,
  { kind }: Property<unknown>,
  ask: PropertyInvoker,
  onRead: (view: PackedStateView) => void,
): PropertyInvoker {
  const views =
    kind === "step"
      ? [packedStateViewsOf(instance).one, packedStateViewsOf(instance).other]
      : [packedStateViewsOf(instance).one];
  const reported = <R>(answer: () => R): R => {
    try {
      return answer();
    } finally {
      for (const view of views) onRead(view);
    }
  };
  return (answer, before, after) => ask(() => reported(answer), before, after);
}

function always(
  instance: Instance,
  property: Always<unknown>,
  part: number,
  masks: readonly Int32Array[],
  ask: PropertyInvoker,
  violated: FindingCallback,
): StatePropertyCheck {
  const test = (draft: unknown, words: Int32Array): boolean =>
    ask(() => isPassingPropertyResult(property.test(draft, part)), words);
  const memo = new MemoizedStateFunction(instance, test, masks);
  return {
    state(state, depth) {
      if (!memo.answer(state)) violated({ depth, state: state.slice(), step: undefined });
    },
    forget: () => memo.forget(),
  };
}

function atEnd(
  instance: Instance,
  property: TerminalStateProperty<unknown>,
  ask: PropertyInvoker,
  violated: FindingCallback,
  asked: Tally,
): StepPropertyCheck {
  const memo = new MemoizedStateFunction(instance, (draft, words) =>
    ask(() => isPassingPropertyResult(property.test(draft)), words),
  );
  let isEnd = true;
  return {
    source() {
      isEnd = true;
    },
    edge(action, before, after) {
      const isFault = instance.transitions[action]!.budget !== undefined;
      if (isEnd && !isFault && before.some((word, i) => word !== after[i])) isEnd = false;
    },
    afterSteps(state, depth) {
      if (!isEnd) return;
      asked.times++;
      if (!memo.answer(state)) violated({ depth, state: state.slice(), step: undefined });
    },
    forget: () => memo.forget(),
  };
}

function sometimes(
  instance: Instance,
  property: Sometimes<unknown>,
  masks: readonly Int32Array[],
  ask: PropertyInvoker,
  witnessed: FindingCallback,
): StatePropertyCheck {
  const test = (draft: unknown, words: Int32Array): boolean => ask(() => isWitness(property, draft), words);
  const memo = new MemoizedStateFunction(instance, test, masks);
  let firstDepth = Infinity;
  return {
    state(state, depth) {
      if (depth > firstDepth || !memo.answer(state)) return;
      firstDepth = depth;
      witnessed({ depth, state: state.slice(), step: undefined });
    },
    forget: () => memo.forget(),
  };
}

/**
 * Liveness is checked after the search. Its predicates run here too, where an exception or an endless loop can be
 * handled.
 */
function livenessPredicateCheck(
  instance: Instance,
  property: LivenessProperty<unknown>,
  masks: readonly Int32Array[],
  ask: PropertyInvoker,
): StatePropertyCheck {
  const test = (draft: unknown, words: Int32Array): void =>
    ask(() => {
      isPassingPropertyResult(property.test(draft));
      if (property.kind === "leadsTo") isPassingPropertyResult(property.from(draft));
    }, words);
  const memo = new MemoizedStateFunction(instance, test, masks);
  return { state: (state) => memo.answer(state), forget: () => memo.forget() };
}

function step(
  instance: Instance,
  property: EveryStepProperty<unknown>,
  ask: PropertyInvoker,
  violated: FindingCallback,
): StepPropertyCheck {
  const memo = new MemoizedStatePairFunction(instance, (before, after, beforeWords, afterWords) =>
    ask(() => isPassingPropertyResult(property.test(before, after)), beforeWords, afterWords),
  );
  return {
    source() {},
    edge(action, before, after, depth) {
      if (memo.answer(before, after)) return;
      violated({ depth, state: before.slice(), step: { action, after: after.slice() } });
    },
    forget: () => memo.forget(),
  };
}
