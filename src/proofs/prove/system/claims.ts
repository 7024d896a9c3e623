/** What a proof has to show of states and of steps: the conjuncts, the properties, and the rules of refinement. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import {
  areAdoPullsAllowed,
  areAdoPushesAllowed,
  areClientAnswersCorrect,
  areCommitsAdopted,
  areParentRoundsEarlier,
  areRoundsWellFormed,
  isRoundTree,
  preservesRoundHistory,
} from "../ado/rules.ts";
import { someItemPasses, symbolicItemsOf } from "../code/lists.ts";
import { readNamedMember } from "../code/members.ts";
import { and, atMost, lexicographicallyLess, not, or } from "../logic/formulas.ts";
import { exists } from "../logic/quantifiers.ts";
import { FALSE, type FunctionSymbol, literal, type Term, TRUE, ZERO } from "../logic/term.ts";
import type { SymbolicStore } from "../state/store.ts";
import { callSymbolicFunction, callSymbolicWithThis } from "../values/callable.ts";
import { symbolicJsonCopy } from "../values/data.ts";
import { jsonCopiesEqual } from "../values/equality.ts";
import {
  executeSymbolically,
  type HazardsAndWatchpoints,
  noteHazard,
  refuseToProve,
  runUnderCondition,
} from "../values/execution.ts";
import { SymbolicArray } from "../values/list.ts";
import { SymbolicRecord } from "../values/record.ts";
import { binderVariablesOf, integerSpanSegments, withFreshBinders } from "../values/segment.ts";
import { requirePrintable } from "../values/texts.ts";
import {
  activeUnionCaseSatisfies,
  integerTermOf,
  isNullish,
  isTruthy,
  javaScriptTypeOf,
  OpaqueValue,
  requireConstantString,
  type Value,
  valueEqualsTerm,
} from "../values/value.ts";
import type { FormulaWithHazards, SymbolicSystem } from "./symbolic-system.ts";
import { AdoSpecification } from "./vocabulary.ts";

export interface ProofClaim {
  /** The conjunct or property that it belongs to. */
  readonly owner: string;
  /** Its name in reports. */
  readonly name: string;
}

/** A claim about every reachable state. */
export interface StateClaim extends ProofClaim {
  /** A `conjunct` must be inductive. A `property` may instead follow from those. A `theorem` follows from the claims about steps. */
  readonly kind: "conjunct" | "property" | "theorem";
  /** Whether each instance of it leads the solver to further ones. */
  readonly isCostly?: boolean;
  of(state: SymbolicStore): FormulaWithHazards;
}

/** A claim about every step, or about every first state if there is none `before`. */
export interface StepClaim extends ProofClaim {
  /** If it only speaks of the state after a step, and the next step relies on that: its formula for any state. */
  readonly ofState?: (state: SymbolicStore) => FormulaWithHazards;
  of(before: SymbolicStore | undefined, after: SymbolicStore): FormulaWithHazards | undefined;
}

export interface SystemClaims {
  readonly states: readonly StateClaim[];
  readonly steps: readonly StepClaim[];
  /** What follows for a step from the claims about it. Each matters only to a query that mentions its symbol. */
  readonly consequences: readonly ((
    before: SymbolicStore,
    after: SymbolicStore,
  ) => { readonly term: Term; readonly about: FunctionSymbol } | undefined)[];
}

/** @param properties the names of properties of the kinds `always`, `step` and `refines` */
export function collectSystemClaims(system: SymbolicSystem, properties: readonly string[]): SystemClaims {
  const conjuncts = system.names("invariant").map((name): StateClaim => {
    const test = system.find(name, "invariant");
    return {
      owner: name,
      name,
      kind: "conjunct",
      of: (state) =>
        system.formula(() =>
          valueEqualsTerm(callSymbolicFunction(test, system.draftWithHistory(state)), TRUE),
        ),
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

function claimsOfProperty(system: SymbolicSystem, name: string): Partial<SystemClaims> {
  const property = system.find(name, "properties", "extraProperties");
  const passes = (...given: readonly Value[]): Term =>
    valueEqualsTerm(
      callSymbolicWithThis(readNamedMember(property, "test"), property, SymbolicArray.of(given)),
      TRUE,
    );
  const own = { owner: name, name };
  switch (requireConstantString(readNamedMember(property, "kind"))) {
    case "always": {
      const holds = (state: SymbolicStore): Term =>
        not(
          someItemPasses(
            new SymbolicArray(
              integerSpanSegments({ low: ZERO, high: integerTermOf(readNamedMember(property, "parts")) }),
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
      const views = new Map<SymbolicStore, { readonly result: Value } & HazardsAndWatchpoints>();
      const view = (state: SymbolicStore) =>
        getOrCreate(views, state, () =>
          executeSymbolically(system.isFinite, () =>
            symbolicJsonCopy(
              callSymbolicFunction(readNamedMember(property, "view"), system.draftOfModel(state)),
              {
                keepsStored: specification instanceof AdoSpecification,
              },
            ),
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
      const ofState = (state: SymbolicStore): FormulaWithHazards => ({ ...view(state), term: TRUE });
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
  view(state: SymbolicStore): Value;
  /** A formula that reads the views of these states. */
  formula(states: readonly (SymbolicStore | undefined)[], code: () => Term): FormulaWithHazards;
}

function adoClaims({ system, name: owner, view, formula }: Refinement, options: Value): SystemClaims {
  const rounds = (state: SymbolicStore): Value => readNamedMember(view(state), "rounds");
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
  const isValid = (before: SymbolicStore | undefined, after: SymbolicStore): Term =>
    before === undefined
      ? not(someItemPasses(symbolicItemsOf(rounds(after)), () => TRUE))
      : and(
          isAscending(symbolicItemsOf(rounds(after))),
          isTruthy(system.run(areRoundsWellFormed, rounds(after))),
        );
  return {
    states: [
      theorem("form", areRoundsWellFormed),
      theorem("order", areParentRoundsEarlier),
      { ...theorem("tree", isRoundTree), isCostly: true },
      { ...theorem("safety", areCommitsAdopted), isCostly: true },
      {
        owner,
        name: `${owner}/answers`,
        kind: "property",
        of: (state) =>
          formula([state], () => isTruthy(system.run(areClientAnswersCorrect, view(state), options))),
      },
    ],
    steps: [
      {
        owner,
        name: `${owner}/rounds`,
        of: (before, after) => formula([after], () => isValid(before, after)),
      },
      rule("history", preservesRoundHistory),
      rule("pull", areAdoPullsAllowed),
      rule("push", areAdoPushesAllowed),
    ],
    consequences: system.isFinite
      ? []
      : [
          (before, after) =>
            executeSymbolically(false, () => system.branches.stay(rounds(before), rounds(after))).result,
        ],
  };
}

function isAscending(rounds: SymbolicArray): Term {
  const { segments } = rounds.changed((item) => integerTermOf(readNamedMember(item, "round")));
  const inversions = segments.flatMap((first, i) =>
    segments.slice(i).map((second, distance) => {
      const [a, b] = [withFreshBinders(first), withFreshBinders(second)];
      const isInverted = and(
        a.guard,
        b.guard,
        distance > 0 ? TRUE : lexicographicallyLess(a.order, b.order),
        atMost(b.item as Term, a.item as Term),
      );
      return and(a.when, b.when, exists([...binderVariablesOf(a), ...binderVariablesOf(b)], isInverted));
    }),
  );
  return not(or(...inversions));
}

/** The claims of a specification of the user's own. */
function specifiedClaims({ name: owner, view, formula }: Refinement, specification: Value): SystemClaims {
  const ask = (method: string, ...states: readonly SymbolicStore[]): Value =>
    callSymbolicWithThis(
      readNamedMember(specification, method),
      specification,
      SymbolicArray.of(states.map(view)),
    );
  const accepts = (answer: Value): Term => or(isNullish(answer), valueEqualsTerm(answer, TRUE));
  const explains = (before: SymbolicStore, after: SymbolicStore): Term => {
    const isStutter = jsonCopiesEqual(view(before), view(after));
    const isExplained = (explanation: Value): Term => {
      const [events, why] = [readNamedMember(explanation, "events"), readNamedMember(explanation, "why")];
      const isText = (value: Value): Term =>
        activeUnionCaseSatisfies(value, (one) => literal(javaScriptTypeOf(one) === "string"));
      requirePrintable(events);
      const hasEvents = activeUnionCaseSatisfies(events, (one) => literal(one instanceof SymbolicArray));
      const hasStrayText = activeUnionCaseSatisfies(explanation, (one) => {
        if (one instanceof OpaqueValue)
          refuseToProve(`explain answers ${one.noun}: a proof needs a plain object`);
        const entries = one instanceof SymbolicRecord ? one.entries() : [];
        return or(...entries.flatMap(([name, part]) => (name === "why" ? [] : isText(part))));
      });
      noteHazard("limit", hasStrayText, "explain answers a text under another name than why");
      return and(
        hasEvents,
        activeUnionCaseSatisfies(why, (one) =>
          javaScriptTypeOf(one) === "string" ? not(isTruthy(one)) : TRUE,
        ),
      );
    };
    return or(
      isStutter,
      runUnderCondition(not(isStutter), () => isExplained(ask("explain", before, after)), FALSE),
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
