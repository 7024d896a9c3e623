/**
 * The functions of JavaScript and of Muchado that a proof knows without reading them. Model code gets no such function but from
 * this table, and a test calls each of them with all kinds of arguments and compares it with the real one.
 */

import { TRUE } from "../logic/term.ts";
import { SymbolicFunction } from "./callable.ts";
import { noteHazard, refuseToProve, symbolicExecution } from "./execution.ts";
import { SymbolicArray } from "./list.ts";
import {
  GuardedUnion,
  mapUnionCases,
  type NonUnionValue,
  SymbolicObject,
  UNREACHABLE_VALUE,
  type Value,
} from "./value.ts";

/**
 * Its parameters by their kinds, as in `"number value?"`. One with `?` is optional. A last one with `...` takes the further
 * arguments as one `SymbolicArray`, but those of `...ignored` are dropped. Any other number of arguments is refused.
 */
type Signature = string;

// biome-ignore lint/suspicious/noExplicitAny: each function declares the `SymbolicArray` that its signature gives it
type Arguments = any[];
export type BuiltInFunctionDefinitions<Before extends unknown[] = []> = {
  readonly [name: string]: readonly [Signature, (...given: [...Before, ...Arguments]) => Value | void];
};

export const BUILT_INS: BuiltInFunction[] = [];

export class BuiltInFunction extends SymbolicFunction {
  /** What has it: `Math`, `an array`. */
  readonly owner: string;
  readonly name: string;
  /** The words of its signature. */
  readonly parameters: readonly string[];
  readonly arity: number;
  readonly #code: (self: Value, given: readonly Value[]) => Value;

  constructor(
    { owner, name, signature }: { owner: string; name: string; signature: Signature },
    code: (self: Value, given: readonly Value[]) => Value | void,
  ) {
    super();
    this.owner = owner;
    this.name = name;
    this.parameters = signature.split(" ").filter(Boolean);
    const used = this.parameters.filter((kind) => kind !== "...ignored");
    this.arity = used.at(-1)?.startsWith("...") ? Infinity : used.length;
    this.#code = code as (self: Value, given: readonly Value[]) => Value;
    BUILT_INS.push(this);
  }

  call(self: Value, given: SymbolicArray): Value {
    const { parameters, name } = this;
    const rest = parameters.at(-1)?.startsWith("...") ? parameters.at(-1) : undefined;
    const named = rest === undefined ? parameters : parameters.slice(0, -1);
    if (named.length === 0 && rest !== undefined)
      return this.#code(self, rest === "...ignored" ? [] : [given]);
    const all = given.fixedItems();
    const least = named.filter((kind) => !kind.endsWith("?")).length;
    if (all.length < least || (all.length > named.length && rest === undefined))
      refuseToProve(
        `a proof cannot follow ${name} with ${all.length} argument${all.length === 1 ? "" : "s"}`,
      );
    for (const [i, kind] of named.entries()) if (kind === "callback") requireFunction(name, all[i]);
    const more =
      rest === undefined || rest === "...ignored" ? [] : [SymbolicArray.of(all.slice(named.length))];
    return this.#run(self, [...all.slice(0, named.length), ...more]);
  }

  /** An optional argument that is `undefined` in some states is left out in those, as one that is in all. A `value` stays whole. */
  #run(self: Value, given: readonly Value[]): Value {
    const at = this.parameters.findIndex(
      (kind, i) => kind.endsWith("?") && kind !== "value?" && isSometimesUndefined(given[i]),
    );
    if (at < 0) return this.#code(self, given);
    return mapUnionCases(given[at], (one) => this.#run(self, given.with(at, one)));
  }
}

const isSometimesUndefined = (value: Value): boolean =>
  value instanceof GuardedUnion && value.cases.some((one) => one.value === undefined);

/** A callback that is no function is an error, even if there is no item to call it for. */
function requireFunction(name: string, callback: Value): void {
  mapUnionCases(callback, (one) => {
    if (!(one instanceof SymbolicObject && one.type === "function"))
      noteHazard("throws", TRUE, `${name} needs a function`);
    return UNREACHABLE_VALUE;
  });
}

export type BuiltInTable = ReadonlyMap<string, BuiltInFunction>;

const tableOf = (all: readonly BuiltInFunction[]): BuiltInTable => new Map(all.map((one) => [one.name, one]));

export const builtInFunctions = (
  owner: string,
  entries: BuiltInFunctionDefinitions,
  Kind = BuiltInFunction,
): BuiltInTable =>
  tableOf(
    Object.entries(entries).map(
      ([name, [signature, code]]) => new Kind({ owner, name, signature }, (_, given) => code(...given)),
    ),
  );

/**
 * Functions that declare parts of a model. The real ones reject more arguments than these do. Within `system`, there is then no model
 * to say anything about. Elsewhere, a proof has to assume that they do not.
 * @param exact those that reject the same, except for further arguments
 */
export function builtInDeclarations(
  owner: string,
  entries: BuiltInFunctionDefinitions,
  exact: readonly string[] = [],
): BuiltInTable {
  class Declaration extends BuiltInFunction {
    override call(self: Value, given: SymbolicArray): Value {
      if (!exact.includes(this.name) || given.segments.length > this.arity)
        symbolicExecution.doubts.add("declaration");
      return super.call(self, given);
    }
  }
  return builtInFunctions(owner, entries, Declaration);
}

/** @param receive gives what the methods take as their first argument, or `undefined` for a value that does not have them */
export function builtInMethods<Self>(
  owner: string,
  receive: (self: NonUnionValue) => Self | undefined,
  entries: BuiltInFunctionDefinitions<[Self]>,
): BuiltInTable {
  const made = Object.entries(entries).map(([name, [signature, code]]) => {
    const message = `a proof can only follow ${name} where it is called on ${owner}: write (x) => it.${name}(x)`;
    return new BuiltInFunction({ owner, name, signature }, (self, given) =>
      mapUnionCases(self, (one) => {
        const receiver = receive(one);
        if (receiver !== undefined) return code(receiver, ...given) as Value;
        if (one === self) refuseToProve(message);
        noteHazard("limit", TRUE, message, { isOfValues: true });
        return UNREACHABLE_VALUE;
      }),
    );
  });
  return tableOf(made);
}

/** For {@link builtInMethods} of a class. */
export const instanceReceiverGuard =
  <Self>(kind: abstract new (...given: never[]) => Self) =>
  (self: NonUnionValue): Self | undefined =>
    self instanceof kind ? self : undefined;

/** The function of that name.  @throws Unprovable naming those that there are */
export function lookUpBuiltIn(table: BuiltInTable, name: unknown): BuiltInFunction {
  const { owner } = table.values().next().value!;
  return (
    table.get(name as string) ??
    refuseToProve(
      `a proof cannot follow ${name ?? "a computed name"} of ${owner}; it knows ${[...table.keys()].join(", ")}`,
    )
  );
}
