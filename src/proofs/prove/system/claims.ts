/** What a proof has to show of states and of steps: the conjuncts, the properties, and the rules of refinement. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  answersAreTrue,
  isOrdered,
  isSafe,
  isTree,
  isWellFormed,
  keepsHistory,
  pullsAreAllowed,
  pushesAreAllowed,
} from "../ado/rules.ts";
import { itemsOf, someItemPasses } from "../code/lists.ts";
import { readNamedMember } from "../code/members.ts";
import { and, atMost, not, or, precedes } from "../logic/formulas.ts";
import { exists } from "../logic/quantifiers.ts";
import { FALSE, type FunctionSymbol, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import type { Store } from "../state/store.ts";
import { call, callWith } from "../values/callable.ts";
import { dataOf } from "../values/data.ts";
import { sameViews } from "../values/equality.ts";
import { type ExecutionNotes, execute, noteHazard, refuseToProve, runWhere } from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { interval, renamed, variablesOf } from "../values/segment.ts";
import { requirePrintable } from "../values/texts.ts";
import {
  fixedText,
  holdsForCase,
  integerTermOf,
  isExactly,
  isNullish,
  isTruthy,
  Opaque,
  typeOf,
  type Value,
} from "../values/value.ts";
import type { CodeFormula, SymbolicSystem } from "./symbolic-system.ts";
import { AdoSpecification } from "./vocabulary.ts";

export interface Claim {
  /** The conjunct or property that it belongs to. */
  readonly owner: string;
  /** Its name in reports. */
  readonly name: string;
}

/** A claim about every reachable state. */
export interface StateClaim extends Claim {
  /** A `conjunct` must be inductive. A `property` may instead follow from those. A `theorem` follows from the claims about steps. */
  readonly kind: "conjunct" | "property" | "theorem";
  /** Whether each instance of it leads the solver to further ones. */
  readonly isCostly?: boolean;
  of(state: Store): CodeFormula;
}

/** A claim about every step, or about every first state if there is none `before`. */
export interface StepClaim extends Claim {
  /** If it only speaks of the state after a step, and the next step relies on that: its formula for any state. */
  readonly ofState?: (state: Store) => CodeFormula;
  of(before: Store | undefined, after: Store): CodeFormula | undefined;
}

export interface Claims {
  readonly states: readonly StateClaim[];
  readonly steps: readonly StepClaim[];
  /** What follows for a step from the claims about it. Each matters only to a query that mentions its symbol. */
  readonly consequences: readonly ((
    before: Store,
    after: Store,
  ) => { readonly term: Term; readonly about: FunctionSymbol } | undefined)[];
}

/** @param properties the names of properties of the kinds `always`, `step` and `refines` */
export function claimsOf(system: SymbolicSystem, properties: readonly string[]): Claims {
  const conjuncts = system.names("invariant").map((name): StateClaim => {
    const test = system.find(name, "invariant");
    return {
      owner: name,
      name,
      kind: "conjunct",
      of: (state) => system.formula(() => isExactly(call(test, system.draftWithHistory(state)), TRUE)),
    };
  });
  const all = properties.map((name) => claimsOfProperty(system, name));
  const states = [...conjuncts, ...all.flatMap((one) => one.states ?? [])];
  const steps = all.flatMap((one) => one.steps ?? []);
  const names = [...states, ...steps].map(({ name }) => name);
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined) refuseToProve(`${twice} is also the name of a part of a refinement: rename it`);
  return { states, steps, consequences: all.flatMap(({ consequences = [] }) => consequences) };
}

function claimsOfProperty(system: SymbolicSystem, name: string): Partial<Claims> {
  const property = system.find(name, "properties", "extraProperties");
  const passes = (...given: readonly Value[]): Term =>
    isExactly(callWith(readNamedMember(property, "test"), property, SymbolicArray.of(given)), TRUE);
  const own = { owner: name, name };
  switch (fixedText(readNamedMember(property, "kind"))) {
    case "always": {
      const holds = (state: Store): Term =>
        not(
          someItemPasses(
            new SymbolicArray(
              interval({ low: ZERO, high: integerTermOf(readNamedMember(property, "parts")) }),
            ),
            (part) => not(passes(system.draftOfModel(state), part)),
          ),
        );
      return { states: [{ ...own, kind: "property", of: (state) => system.formula(() => holds(state)) }] };
    }
    case "step":
      return {
        steps: [
          {
            ...own,
            of: (before, after) =>
              before && system.formula(() => passes(system.draftOfModel(before), system.draftOfModel(after))),
          },
        ],
      };
    default: {
      const specification = readNamedMember(property, "specification");
      const views = new Map<Store, { readonly result: Value } & ExecutionNotes>();
      const view = (state: Store) =>
        getOrCreate(views, state, () =>
          execute(system.isFinite, () =>
            dataOf(call(readNamedMember(property, "view"), system.draftOfModel(state)), {
              keepsStored: specification instanceof AdoSpecification,
            }),
          ),
        );
      const refinement: Refinement = {
        system,
        name,
        view: (state) => view(state).result,
        formula(states, code) {
          // All rules share a view. It is made first, so that none of them can change it.
          const used = states.flatMap((state) => (state ? [view(state)] : []));
          const own = system.formula(code);
          const presumed = used.flatMap(({ hazards }) => hazards);
          return { ...own, presumed, watchpoints: [own, ...used].flatMap(({ watchpoints }) => watchpoints) };
        },
      };
      const claims =
        specification instanceof AdoSpecification
          ? adoClaims(refinement, specification.options)
          : specifiedClaims(refinement, specification);
      const ofState = (state: Store): CodeFormula => ({ ...view(state), term: TRUE });
      const hasView: StepClaim = {
        owner: name,
        name: `${name}/view`,
        ofState,
        of: (_, after) => ofState(after),
      };
      return { ...claims, steps: [hasView, ...claims.steps] };
    }
  }
}

interface Refinement {
  readonly system: SymbolicSystem;
  readonly name: string;
  view(state: Store): Value;
  /** A formula that reads the views of these states. */
  formula(states: readonly (Store | undefined)[], code: () => Term): CodeFormula;
}

function adoClaims({ system, name: owner, view, formula }: Refinement, options: Value): Claims {
  const rounds = (state: Store): Value => readNamedMember(view(state), "rounds");
  const theorem = (name: string, rule: unknown): StateClaim => ({
    owner,
    name: `${owner}/${name}`,
    kind: "theorem",
    of: (state) => formula([state], () => isTruthy(system.run(rule, rounds(state)))),
  });
  const rule = (name: string, test: unknown): StepClaim => ({
    owner,
    name: `${owner}/${name}`,
    of: (before, after) =>
      before &&
      formula([before, after], () => isTruthy(system.run(test, rounds(before), rounds(after), options))),
  });
  const isValid = (before: Store | undefined, after: Store): Term =>
    before === undefined
      ? not(someItemPasses(itemsOf(rounds(after)), () => TRUE))
      : and(isAscending(itemsOf(rounds(after))), isTruthy(system.run(isWellFormed, rounds(after))));
  return {
    states: [
      theorem("form", isWellFormed),
      theorem("order", isOrdered),
      { ...theorem("tree", isTree), isCostly: true },
      { ...theorem("safety", isSafe), isCostly: true },
      {
        owner,
        name: `${owner}/answers`,
        kind: "property",
        of: (state) => formula([state], () => isTruthy(system.run(answersAreTrue, view(state), options))),
      },
    ],
    steps: [
      {
        owner,
        name: `${owner}/rounds`,
        of: (before, after) => formula([after], () => isValid(before, after)),
      },
      rule("history", keepsHistory),
      rule("pull", pullsAreAllowed),
      rule("push", pushesAreAllowed),
    ],
    consequences: system.isFinite
      ? []
      : [(before, after) => execute(false, () => system.branches.stay(rounds(before), rounds(after))).result],
  };
}

function isAscending(rounds: SymbolicArray): Term {
  const { segments } = rounds.changed((item) => integerTermOf(readNamedMember(item, "round")));
  const inversions = segments.flatMap((first, i) =>
    segments.slice(i).map((second, distance) => {
      const [a, b] = [renamed(first), renamed(second)];
      const isInverted = and(
        a.guard,
        b.guard,
        distance > 0 ? TRUE : precedes(a.order, b.order),
        atMost(b.item as Term, a.item as Term),
      );
      return and(a.when, b.when, exists([...variablesOf(a), ...variablesOf(b)], isInverted));
    }),
  );
  return not(or(...inversions));
}

/** The claims of a specification of the user's own. */
function specifiedClaims({ name: owner, view, formula }: Refinement, specification: Value): Claims {
  const ask = (method: string, ...states: readonly Store[]): Value =>
    callWith(readNamedMember(specification, method), specification, SymbolicArray.of(states.map(view)));
  const accepts = (answer: Value): Term => or(isNullish(answer), isExactly(answer, TRUE));
  const explains = (before: Store, after: Store): Term => {
    const isStutter = sameViews(view(before), view(after));
    const isExplained = (explanation: Value): Term => {
      const [events, why] = [readNamedMember(explanation, "events"), readNamedMember(explanation, "why")];
      const isText = (value: Value): Term => holdsForCase(value, (one) => literal(typeOf(one) === "string"));
      requirePrintable(events);
      const hasEvents = holdsForCase(events, (one) => literal(one instanceof SymbolicArray));
      const hasStrayText = holdsForCase(explanation, (one) => {
        if (one instanceof Opaque) refuseToProve(`explain answers ${one.noun}: a proof needs a plain object`);
        const entries = one instanceof SymbolicRecord ? one.entries() : [];
        return or(...entries.flatMap(([name, part]) => (name === "why" ? [] : isText(part))));
      });
      noteHazard("limit", hasStrayText, "explain answers a text under another name than why");
      return and(
        hasEvents,
        holdsForCase(why, (one) => (typeOf(one) === "string" ? not(isTruthy(one)) : TRUE)),
      );
    };
    return or(
      isStutter,
      runWhere(not(isStutter), () => isExplained(ask("explain", before, after)), FALSE),
    );
  };
  const hasInvariant = readNamedMember(specification, "invariant") !== undefined;
  const invariant: StateClaim = {
    owner,
    name: `${owner}/invariant`,
    kind: "property",
    of: (state) => formula([state], () => accepts(ask("invariant", state))),
  };
  return {
    states: hasInvariant ? [invariant] : [],
    steps: [
      {
        owner,
        name: owner,
        of: (before, after) =>
          formula([before, after], () => (before ? explains(before, after) : accepts(ask("initial", after)))),
      },
    ],
    consequences: [],
  };
}
