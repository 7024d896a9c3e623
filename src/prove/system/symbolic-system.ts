/** A model whose bounds may be symbolic: its states, its steps and its tests as formulas. */

import type { Assignments } from "../../model/assignments.ts";
import type { Model } from "../../model/model.ts";
import type { Branches } from "../ado/branches.ts";
import { field } from "../code/members.ts";
import { Opaque, type Program } from "../code/program.ts";
import { and, atMost, not } from "../logic/formulas.ts";
import { assuming } from "../logic/quantifiers.ts";
import { constant, FALSE, literal, subterms, type Term, TRUE } from "../logic/term.ts";
import { entriesIn } from "../state/constructors.ts";
import type { Draft } from "../state/draft.ts";
import { draftOf } from "../state/drafts.ts";
import { arbitraryTerms, layOut, type Part } from "../state/layout.ts";
import { Store } from "../state/store.ts";
import { asType } from "../state/types.ts";
import { call, callWith } from "../values/callable.ts";
import { execute, execution, type Hazard, refuse, where } from "../values/execution.ts";
import { List } from "../values/list.ts";
import { Fields } from "../values/record.ts";
import { is, NEVER, type Value } from "../values/value.ts";
import { choose } from "./domains.ts";
import { openProgram } from "./vocabulary.ts";

export interface Size {
  /** The bounds that have one value. Any other stands for all numbers from its least. */
  readonly fixed: Assignments;
  /** Set this if all bounds are fixed and small: the most elements of a set with a large domain. Formulas then have no quantifiers. */
  readonly slots?: number;
}

/** A formula, and what must not happen while its code runs. */
export interface Formula {
  readonly term: Term;
  readonly hazards: readonly Hazard[];
}

/** Any step of an action. Its term says that the action is enabled, and only there is the state after it right. */
export interface Step extends Formula {
  readonly after: Store;
}

export class SymbolicSystem {
  readonly isFinite: boolean;
  readonly bounds: ReadonlyMap<string, Term>;
  /** Its term says that the model is defined at these bounds. */
  readonly setup: Formula;
  readonly root: Part;
  /** Any state of the model's types. */
  readonly arbitrary = new Store(arbitraryTerms);
  /** The state before `init`. */
  readonly fresh = new Store((leaf) => leaf.initial());
  readonly branches: Branches;
  readonly #program: Program;
  readonly #parts: Fields;

  /** @throws Unprovable, as all its methods do */
  constructor(model: Model, { fixed, slots }: Size) {
    if (model.composes === "program" || model.prepare !== undefined)
      refuse(
        "a proof needs a model in TypeScript: it cannot follow .ado programs, compiled code or libraries",
      );
    const declared = Object.entries(model.bounds);
    this.isFinite = slots !== undefined;
    this.bounds = new Map(
      declared.map(([name]) => [name, name in fixed ? literal(fixed[name]!) : constant(name, "Int")]),
    );
    ({ program: this.#program, branches: this.branches } = openProgram());
    const { result, hazards } = execute(this.isFinite, () => {
      const given = List.of([
        new Fields(this.bounds),
        new Opaque("the budgets of faults, which it does not limit"),
      ]);
      const parts = callWith(this.valueOf(model.system), this.valueOf(model), given);
      if (!(parts instanceof Fields))
        refuse("the actions of this model depend on a bound: fix it with --bound");
      return { parts, root: layOut(asType(parts.get("state")), slots ?? 0) };
    });
    [this.#parts, this.root] = [result.parts, result.root];
    // A model says nothing about bounds for which it throws. Only an exact condition may exclude them.
    const symbols = [...this.bounds.values()];
    const isRefusal = ({ kind, when }: Hazard): boolean =>
      kind === "throws" &&
      subterms([when]).every(
        (term) => term.operator !== "forall" && (term.operator !== "apply" || symbols.includes(term)),
      );
    const limits = declared.map(([name, { min }]) => atMost(literal(min), this.bounds.get(name)!));
    this.setup = {
      term: and(...limits, ...hazards.filter(isRefusal).map(({ when }) => not(when))),
      hazards: hazards.filter((one) => !isRefusal(one)),
    };
  }

  valueOf(real: unknown): Value {
    return this.#program.valueOf(real);
  }

  /** Calls a real function on symbolic values. */
  run(code: unknown, ...given: readonly Value[]): Value {
    return call(this.valueOf(code), ...given);
  }

  /** The action, property or conjunct of that name, within these parts of the system. */
  find(name: string, ...parts: readonly string[]): Value {
    const found = parts
      .flatMap((part) => entriesIn(this.#parts.get(part)))
      .findLast(([other]) => other === name);
    return found === undefined
      ? refuse(`the model has ${name} only at some bounds: fix them with --bound`)
      : found[1];
  }

  /** The names in these parts of the system. */
  names(...parts: readonly string[]): string[] {
    return parts.flatMap((part) => entriesIn(this.#parts.get(part)).map(([name]) => name));
  }

  draft(store: Store): Draft {
    return draftOf(this.root, store);
  }

  formula(code: () => Term): Formula {
    const { result, hazards } = execute(this.isFinite, code);
    return { term: result, hazards };
  }

  /** Any step of an action or fault from {@link arbitrary}; for `undefined`, any first state. */
  step(name: string | undefined): Step {
    const after = (name === undefined ? this.fresh : this.arbitrary).copy();
    const action = name === undefined ? this.#parts.get("init") : this.find(name, "actions", "faults");
    if (action === undefined) return { term: TRUE, hazards: [], after };
    const formula = this.formula(() => {
      const choice = entriesIn(field(action, "parameters")).map(([parameter, domain]) => {
        const { when, value } = where(TRUE, () => choose(domain, parameter, this.draft(after)), {
          when: FALSE,
          value: NEVER,
        });
        execution.path = and(execution.path, when);
        return [parameter, value] as const;
      });
      const isChosen = execution.path;
      after.isWritable = true;
      const answer = where(
        TRUE,
        () => call(field(action, "body"), this.draft(after), new Fields(choice)),
        NEVER,
      );
      after.isWritable = false;
      return and(isChosen, not(is(answer, FALSE)));
    });
    after.simplify(assuming(formula.term));
    return { ...formula, after };
  }
}
