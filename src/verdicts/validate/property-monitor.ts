/** Evaluates the safety properties of a model along the run that explains a log. */

import type { Instance } from "../../modelling/model/instance.ts";
import { propertiesNamed } from "../../modelling/model/instance.ts";
import { ActionError } from "../../modelling/model/plain.ts";
import type { SafetyProperty } from "../../modelling/model/property.ts";
import {
  type StateWithPredecessor,
  traceOfLastStep,
  violationReasonAt,
} from "../../modelling/model/violation.ts";
import { explainViolation } from "../../specifications/refine/explain-violation.ts";
import { modelStepsOf } from "./known-steps.ts";
import type { MappedLogEvent } from "./log.ts";
import { MappingError } from "./mapping.ts";
import { ancestorsOf, type SearchNode } from "./search.ts";

/** A property that the run of a log violates. */
export interface LoggedViolation {
  readonly property: string;
  readonly why: string;
  /** For a built-in rule: what happened, and then what the rule demands. */
  readonly explanation?: readonly string[];
  /** The last event explained before the violation; `undefined` in an initial state. */
  readonly event: MappedLogEvent | undefined;
}

/** Every state is checked up to this many events. Later checks become rarer, because the states keep growing. */
const ALL_UP_TO = 1000;

/** The results of the checks on the path to a place. */
interface Findings {
  readonly violations: readonly LoggedViolation[];
  /** How many places were checked. */
  readonly asked: number;
  /** The numbers of events and of filled-in steps at the last check. */
  readonly count: number;
  readonly filled: number;
}

const NOTHING: Findings = { violations: [], asked: 0, count: -Infinity, filled: 0 };

export class LogPropertyMonitor {
  readonly #instance: Instance;
  readonly #properties: Instance["properties"];
  readonly #isFirstLogged: boolean;
  /** Keyed by place, so that backtracking discards the findings of an abandoned path. */
  readonly #findings = new WeakMap<SearchNode, Findings>();

  /** @throws MappingError if a name is not that of a property which a log can violate */
  constructor(instance: Instance, named: readonly string[] | undefined, { isFirstLogged = false } = {}) {
    this.#isFirstLogged = isFirstLogged;
    for (const name of named ?? []) requireMonitored(instance, name);
    this.#instance = instance;
    this.#properties = propertiesNamed(instance, named ?? instance.defaultProperties);
  }

  /** Checks the steps on the path to `place` that earlier calls have not covered. */
  look(place: SearchNode): Findings {
    const gap = place.count <= ALL_UP_TO ? 0 : 10 * (place.count / ALL_UP_TO) ** 2;
    const since: SearchNode[] = [];
    let findings = NOTHING;
    for (const at of ancestorsOf(place)) {
      findings = this.#findings.get(at) ?? NOTHING;
      if (findings !== NOTHING) break;
      since.push(at);
    }
    for (const at of since.reverse()) {
      if (at.count <= ALL_UP_TO || at.count - findings.count >= gap) findings = this.#ask(at, findings);
      this.#findings.set(at, findings);
    }
    return findings;
  }

  /** The findings of the whole run. The last place is always checked. */
  end(place: SearchNode): Pick<Findings, "violations" | "asked"> {
    const findings = this.look(place);
    const isAsked = findings.count === place.count && findings.filled === place.filled;
    const { violations, asked } = isAsked ? findings : this.#ask(place, findings);
    return { violations, asked };
  }

  #ask(place: SearchNode, before: Findings): Findings {
    const violations = [...before.violations];
    for (const [name, property] of this.#properties) {
      if (violations.some((violation) => violation.property === name)) continue;
      if (!isMonitored(property)) continue;
      const reason = this.#reasonAt(place, name, property);
      if (reason === undefined) continue;
      let event = place.event;
      for (const at of ancestorsOf(place)) event ??= at.event;
      violations.push({ property: name, ...reason, event });
    }
    return { violations, asked: before.asked + 1, count: place.count, filled: place.filled };
  }

  #reasonAt(
    place: SearchNode,
    name: string,
    property: SafetyProperty<unknown>,
  ): Pick<LoggedViolation, "why" | "explanation"> | undefined {
    for (const arrival of this.#arrivalsAt(place, property)) {
      try {
        const why = violationReasonAt(this.#instance, property, arrival);
        if (why !== undefined)
          return { why, ...explainViolation(this.#instance, property, why, traceOfLastStep(arrival)) };
      } catch (cause) {
        throw new ActionError(
          { action: name, choice: {}, text: `the property ${name}` },
          arrival.after,
          cause,
        );
      }
    }
    return undefined;
  }

  /** The steps of the model that led to a place. A first state from the log need not be a first one of a specification. */
  #arrivalsAt({ step, before, state }: SearchNode, { kind }: Property): StateWithPredecessor[] {
    const parts = step === undefined ? [] : modelStepsOf(step);
    if (parts.length > 0)
      return parts.map(({ after }, i) => ({ before: parts[i - 1]?.after ?? before?.state, after }));
    if (kind === "step") return [];
    return [{ before: step === undefined && !this.#isFirstLogged ? undefined : state, after: state }];
  }
}

type Property = Instance["properties"][number][1];

const isMonitored = (property: Property) =>
  property.kind === "always" || property.kind === "step" || property.kind === "refines";

function requireMonitored({ model, properties }: Instance, name: string): void {
  const monitored = properties.filter(([, property]) => isMonitored(property)).map(([other]) => other);
  if (monitored.includes(name)) return;
  const wrong = properties.some(([other]) => other === name)
    ? `a log cannot decide the property ${JSON.stringify(name)}: use muchado check`
    : `${model.name} has no property ${JSON.stringify(name)}`;
  throw new MappingError(`${wrong}; for logs, the model has ${monitored.join(", ") || "none"}`);
}
