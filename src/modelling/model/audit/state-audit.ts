/**
 * Audits single states: runs their steps and properties on strict drafts, and looks for mistakes that a search would not
 * notice.
 */

import {
  pendingModelCodeReports,
  runDiscardingModelReports,
  takePendingError,
} from "../../schema/drafts/alarm.ts";
import { StateMisuse } from "../../schema/drafts/errors.ts";
import { hashCons } from "../../schema/plain/hash-consing.ts";
import { hasSameJsonText } from "../../schema/plain/same.ts";
import { type RunUnwatched, rebindStatePartsToDraft } from "../../schema/same-parts.ts";
import { MutableNestedArrayType } from "../../schema/types/rows.ts";
import { type Instance, systemOf, type Transition } from "../instance.ts";
import {
  ActionError,
  isUntypedParameter,
  parameterChoices,
  ReusableDraft,
  rebindChoiceToDraft,
  type StepLabel,
  stepLabelOf,
} from "../plain.ts";
import type { Property } from "../property.ts";
import { ArraySizeMisuseDetector } from "./array-size.ts";
import { PropertyMisuse } from "./breach.ts";
import { canonicalTextOf } from "./content.ts";
import {
  COMPARE_BY_EQUAL_ADVICE,
  ObjectIdentityChooser,
  type ObjectIdentityMode,
  pathsOverlap,
} from "./identity.ts";
import { ObjectsStoredInState } from "./lost-writes.ts";
import { ModelConstants } from "./model-constants.ts";
import { requireStateNotReassigned } from "./reassigned-state.ts";
import { requireNoReturnedState } from "./returned-state.ts";
import { auditSensorReadings, hasAuditSensors } from "./sensors.ts";
import { typesWithEqualParts } from "./sorts.ts";
import type { DraftObserver } from "./strict/draft-observer.ts";
import { WrongIndex } from "./strict/strict-draft.ts";
import { StrictValueViews } from "./strict/strict-values.ts";

/** Model code that can be run several times. It returns its result as comparable data. */
type Code = () => unknown;

/** The result of one run, or its exception. */
type Outcome = { readonly sharing: ObjectIdentityChooser } & (
  | { readonly result: unknown }
  | { readonly thrown: unknown }
);

/** The number of audited states in which to look for a valid use of `===`. */
const MAX_REMEMBERED = 64;
/** The number of choices of one action that are audited in a state. */
const MAX_CHOICES = 16_384;
/** The work of running a body or a property, besides its reads. */
const WORK_OF_RUN = 4;
/** With other objects, a loop that compares them may never end. Such a run gets this much more work than twice the own one. */
const MAX_WORK_OF_RUN = 1_000_000;

export class StateAudit {
  /** A measure of the time that audits have taken, which does not depend on the machine. A read of the state counts 1. */
  work = 0;
  /** Whether to rerun code that stores objects, to find constants. In a large run, the next state reveals them anyway. */
  repeatsStores = true;
  /** The work at which the current run is given up. */
  #maxWork = Infinity;
  /** That of the latest run with the code's own objects. */
  #workOfOwn = 0;
  /** Whether a property is asked about two states. */
  #isOfStep = false;
  /** Whether the current body has gone through the fields of the whole state. */
  #hasListedState = false;
  readonly #instance: Instance;
  readonly constants = new ModelConstants();
  readonly #stored = new ObjectsStoredInState();
  readonly #sizes = new ArraySizeMisuseDetector();
  readonly #stages: readonly [before: ReusableDraft, after: ReusableDraft];
  readonly #values: StrictValueViews;
  readonly #shown = (value: unknown): unknown => this.#values.within(value);
  readonly #remembered: object[] = [];
  #sharing = new ObjectIdentityChooser("own", this.constants);
  /** The actions and properties that are known to ask whether two variables hold the same part. */
  readonly #testingIdentity = new Set<object>();

  constructor(instance: Instance) {
    const withEquals = typesWithEqualParts(instance);
    const observer = (state: number): DraftObserver => ({
      reading: () => {
        if (++this.work > this.#maxWork) throw new RangeError("it does not end with other objects");
      },
      part: (part) => {
        const hasOwn = this.constants.size > 0 || this.#sharing.hasStored;
        const isAlone = !withEquals.has(part.type) && !hasOwn && !this.#isOfStep;
        return isAlone ? part.view : this.#sharing.part(part, state);
      },
      value: (view, value) => this.#sharing.value(view, value),
      asking: (array, name) => this.#sizes.note(array, name),
      writing: (path) => this.#sharing.writing(path),
      enumerating: (path) => {
        this.#hasListedState ||= path === "";
        this.#sharing.enumerating(path);
      },
      stored: (value, path) => {
        this.#stored.note(value, path);
        this.#sharing.stored(value);
      },
    });
    this.#instance = instance;
    this.#stages = [new ReusableDraft(instance, observer(0)), new ReusableDraft(instance, observer(1))];
    this.#values = new StrictValueViews(instance.root, observer(0));
  }

  /**
   * Audits the steps of `transitions` in a state, and `properties` in that state and on those steps. It ignores errors that a
   * search reports anyway.
   * @throws ActionError for a mistake in a body; Misread for one in a property
   */
  audit(state: object, properties: Instance["properties"], transitions: Instance["transitions"]): void {
    this.#audit(state, properties, (successors) => {
      for (const transition of transitions)
        this.#auditSteps(state, transition, this.#choices(state, transition), successors);
    });
  }

  /** Like {@link audit}, for one step. */
  auditStep(state: object, properties: Instance["properties"], { action, choice }: StepLabel): void {
    const transition = this.#instance.transitions.find(({ name }) => name === action);
    this.#audit(state, properties, (successors) => {
      if (transition === undefined) return;
      // The choice may hold parts of another draft. A run that shares objects could not find their places in this one.
      this.#sharing = new ObjectIdentityChooser("bare", this.constants);
      const own = transition.parameters.some(isUntypedParameter)
        ? rebindStatePartsToDraft(this.#stages[0].show(state), { ...choice })
        : choice;
      this.#auditSteps(state, transition, [own], successors);
    });
  }

  #audit(
    state: object,
    properties: Instance["properties"],
    auditSteps: (successors: object[]) => void,
  ): void {
    if (this.#remembered.length < MAX_REMEMBERED) this.#remembered.push(state);
    this.work += WORK_OF_RUN + this.#instance.words;
    this.#isOfStep = false;
    runDiscardingModelReports(() => {
      const successors: object[] = [];
      auditSteps(successors);
      this.#auditProperties(state, properties, successors);
    });
  }

  #auditProperties(state: object, properties: Instance["properties"], successors: readonly object[]): void {
    for (const [name, property] of properties) {
      this.#isOfStep = property.kind === "step";
      try {
        for (const code of this.#questions(property, state, successors))
          this.#auditCode(code, property, (other) => this.#questions(property, other, []));
      } catch (error) {
        throw new PropertyMisuse(name, error);
      }
    }
  }

  /** Adds the states after the steps to `successors`. */
  #auditSteps(
    state: object,
    transition: Transition,
    all: readonly StepLabel["choice"][],
    successors: object[],
  ): void {
    const elsewhere = (other: object): Code[] =>
      this.#choices(other, transition).map((choice) => this.#step(other, transition, choice));
    for (const choice of all) {
      try {
        const outcome = this.#auditCode(this.#step(state, transition, choice), transition, elsewhere);
        if ("result" in outcome && outcome.result !== false) successors.push(outcome.result as object);
      } catch (cause) {
        throw new ActionError(stepLabelOf(transition, choice), state, cause);
      }
    }
  }

  /** The choices of a transition; none if a function that computes them throws. */
  #choices(state: object, transition: Transition): readonly StepLabel["choice"][] {
    const listed = (): StepLabel["choice"][] => {
      const found: StepLabel["choice"][] = [];
      for (const choice of parameterChoices(this.#stages[0], transition, state, this.#shown))
        if (found.push(choice) === MAX_CHOICES) break;
      return found;
    };
    if (!transition.parameters.some(([, domain]) => domain.isComputed)) return listed();
    let all: StepLabel["choice"][] | undefined;
    const list = (): unknown => {
      const found = listed();
      all ??= found;
      return found.length;
    };
    try {
      this.#auditCode(list, transition.parameters, () => []);
    } catch (cause) {
      if (cause instanceof ActionError) throw cause;
      const { name } = transition;
      throw new ActionError({ action: name, choice: {}, text: `${name}(…)` }, state, cause);
    }
    return all ?? [];
  }

  /** Code that takes a step, and returns the next state or `false`. */
  #step(state: object, transition: Transition, choice: StepLabel["choice"]): Code {
    const [stage] = this.#stages;
    let values = choice;
    // The head of a channel is an ordinary object. As a value, it gets a strict view.
    for (const [name, { within }] of transition.parameters)
      if (within instanceof MutableNestedArrayType)
        values = { ...values, [name]: hashCons(Object.freeze({ ...(choice[name] as object) }), false) };
    return () => {
      const draft = stage.show(state);
      this.#hasListedState = false;
      const answer: unknown = transition.body(
        draft,
        rebindChoiceToDraft(draft, transition, values, this.#shown, this.#barely),
      );
      requireNoReturnedState(answer, this.#instance.root, this.#stored);
      this.#stored.check();
      if (answer !== false && this.#hasListedState) this.#requireEffect(transition, state, stage.state);
      return answer !== false && stage.state;
    };
  }

  /** Runs code of the audit's own, which must see each part as itself. */
  readonly #barely: RunUnwatched = (code) => {
    const sharing = this.#sharing;
    this.#sharing = new ObjectIdentityChooser("bare", this.constants);
    try {
      return code();
    } finally {
      this.#sharing = sharing;
    }
  };

  /** @throws Misread if a step has changed nothing because its body assigned the next state to a variable */
  #requireEffect(transition: Transition, before: object, after: object): void {
    const { root, init } = this.#instance;
    if (!root.keys.every((name) => hasSameJsonText(before[name as never], after[name as never]))) return;
    // The body of a fault's transition only wraps the one that the model wrote.
    const fault = transition === init ? undefined : systemOf(this.#instance)?.faults?.[transition.name];
    requireStateNotReassigned((fault ?? transition).body);
  }

  /** Code that asks a property about a state, or about each of its steps. */
  #questions(property: Property<unknown>, state: object, successors: readonly object[]): Code[] {
    const [before, after] = this.#stages;
    const ask = (question: (draft: unknown) => unknown): Code => {
      return () => {
        const answer = question(before.show(state));
        return typeof answer === "object" ? canonicalTextOf(answer) : answer;
      };
    };
    switch (property.kind) {
      case "always":
        return Array.from({ length: property.parts }, (_, part) =>
          ask((draft) => property.test(draft, part)),
        );
      case "step":
        return successors.map((next) => ask((draft) => property.test(draft, after.show(next))));
      case "refines":
        return [ask((draft) => property.view(draft))];
      case "leadsTo":
        return [ask((draft) => property.from(draft)), ask((draft) => property.test(draft))];
      default:
        return [ask((draft) => property.test(draft))];
    }
  }

  /**
   * @param owner the action or property that the code belongs to
   * @param elsewhere gives the same code in another state
   * @throws the mistake that the code makes
   */
  #auditCode(code: Code, owner: object, elsewhere: (state: object) => Code[]): Outcome {
    const own = this.#run(code, "own");
    if ("thrown" in own) {
      const cause = own.thrown instanceof ActionError ? own.thrown.cause : own.thrown;
      // `type.values().indexOf(s.value)` finds a value, but not its strict view.
      const bare = cause instanceof WrongIndex ? this.#run(code, "bare") : own;
      if ("result" in bare) return bare;
      if (cause instanceof StateMisuse) throw own.thrown;
      return own;
    }
    // A second run shows which stored objects are constants, and a third whether the code sees objects equal to them.
    let again: Outcome = own;
    for (let runs = 1; runs < 3 && this.#noteStored(runs === 1); runs++) again = this.#run(code, "own");
    if (!again.sharing.hasEquals || !this.#differs(code, own, "shared")) return own;
    const isValid =
      !this.#differs(code, own, "shared with values") && this.#testsIdentity(owner, code, elsewhere);
    // Code that is not deterministic differs for that reason, which other checks report.
    if (isValid || this.#differs(code, own, "own")) return own;
    const comparison = this.#comparisonIn(code);
    // What code reads out of a stored object is not shared. So where no sensor has seen a comparison, that may be the cause.
    if (comparison === undefined && hasAuditSensors() && !this.#differs(code, own, "shared if flat"))
      return own;
    throw Object.assign(new StateMisuse(COMPARE_BY_EQUAL_ADVICE), comparison && { stack: comparison.stack });
  }

  /** Notes the objects that the last run has stored.  @returns whether another run could reveal more */
  #noteStored(isFirstRun: boolean): boolean {
    if (this.#stored.isEmpty) return false;
    const known = this.constants.size;
    for (const object of this.#stored.all) this.constants.noteStored(object);
    return (isFirstRun && this.repeatsStores) || this.constants.size > known;
  }

  #run(code: Code, identities: ObjectIdentityMode, own?: ObjectIdentityChooser): Outcome {
    const sharing = new ObjectIdentityChooser(identities, this.constants, own);
    this.#sharing = sharing;
    this.work += WORK_OF_RUN;
    const start = this.work;
    this.#maxWork = identities === "own" ? Infinity : start + 2 * this.#workOfOwn + MAX_WORK_OF_RUN;
    this.#stored.clear();
    pendingModelCodeReports.error = undefined;
    try {
      const result = code();
      const swallowed = takePendingError() ?? this.#sizes.take();
      return swallowed === undefined ? { sharing, result } : { sharing, thrown: swallowed };
    } catch (thrown) {
      const first = takePendingError();
      return { sharing, thrown: thrown instanceof ActionError ? thrown : (first ?? thrown) };
    } finally {
      this.#maxWork = Infinity;
      this.#sizes.take();
      if (identities === "own") {
        this.#workOfOwn = this.work - start;
        this.constants.release();
      }
    }
  }

  /** Whether code behaves differently from its `own` run when it gets other objects. */
  #differs(code: Code, own: Outcome, identities: ObjectIdentityMode): boolean {
    const other = this.#run(code, identities, own.sharing);
    const { written } = own.sharing;
    // A write to a shared object ends the run. That says nothing if the code writes there anyway.
    if (this.constants.restore()) return written.length === 0;
    if (!("result" in own)) return false;
    if ("result" in other) return !hasSameJsonText(own.result, other.result);
    return !other.sharing.sharedPaths.some((shared) => written.some((path) => pathsOverlap(shared, path)));
  }

  /** Whether the code ever relies on a part being the same object as itself, as in `me === s.primary`. */
  #testsIdentity(owner: object, code: Code, elsewhere: (state: object) => Code[]): boolean {
    const relies = (one: Code): boolean => this.#differs(one, this.#run(one, "own"), "apart");
    if (
      this.#testingIdentity.has(owner) ||
      relies(code) ||
      this.#remembered.some((state) => elsewhere(state).some(relies))
    )
      this.#testingIdentity.add(owner);
    return this.#testingIdentity.has(owner);
  }

  /** Holds the stack at which `===` has told equal objects apart, if a sensor has seen that. */
  #comparisonIn(code: Code): Error | undefined {
    auditSensorReadings.comparison = undefined;
    auditSensorReadings.keepsStack = true;
    this.#run(code, "own");
    auditSensorReadings.keepsStack = false;
    return auditSensorReadings.comparison;
  }
}
