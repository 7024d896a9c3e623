/** What all formulas of a program share: the number of clients, the constants that stay open, and the numbers of the objects. */

import type {
  AbstractProgram,
  AdoObjectOrFamily,
  CallFrameHolderKind,
} from "../../../../systems/language/abstraction/abstract-program.ts";
import type { ProgramSizeParameters } from "../../../../systems/language/abstraction/sizes.ts";
import type { LiteralOrigin } from "../../../../systems/language/compile/control-flow-graph.ts";
import { and, atMost, lessThan, not } from "../../logic/formulas.ts";
import { plus, plusConstant } from "../../logic/sums.ts";
import { freshConstant, literal, ONE, type Term, TRUE, ZERO } from "../../logic/term.ts";
import { type ConcreteStateAndMove, SymbolTable } from "./vocabulary.ts";

/** The objects of a group have the numbers from `first` to before `end`. */
export interface AdoFamilyIndexRange {
  readonly group: AdoObjectOrFamily;
  readonly first: Term;
  readonly size: Term;
  readonly end: Term;
}

export class ProgramFormulaContext {
  readonly program: AbstractProgram;
  readonly vocabulary = new SymbolTable();
  readonly clients: Term;
  /** The sizes that stay open, by name. */
  readonly open: ReadonlyMap<string, Term>;
  /** That each of those is at least its least. */
  readonly premise: Term;
  readonly #extents: AdoFamilyIndexRange[] = [];

  /** The client that takes a step, and the invocation that the step commits. */
  readonly me = this.number("me", ({ move }) => move!.me);
  readonly invocation = this.number("invocation", ({ move }) => move!.invocation);
  /** Any other client, and any invocation that the step does not add. */
  readonly bystanders: { readonly [holder in CallFrameHolderKind]: Term } = {
    client: freshConstant("other", "Int"),
    sent: freshConstant("older", "Int"),
  };

  constructor(program: AbstractProgram, { least, clients }: ProgramSizeParameters) {
    this.program = program;
    const sizeIn =
      (name: string) =>
      ({ state }: ConcreteStateAndMove) =>
        name === "clients" ? state.clients.length : (state.program.sources.constants.get(name) as number);
    this.open = new Map([...least.keys()].map((name) => [name, this.number(`size ${name}`, sizeIn(name))]));
    this.premise = and(...[...least].map(([name, value]) => atMost(literal(value), this.open.get(name)!)));
    this.clients = this.open.get("clients") ?? literal(clients);
    for (const group of program.groups) {
      const first = this.#extents.at(-1)?.end ?? ZERO;
      const size = this.open.get(group.count ?? "") ?? literal(group.size);
      this.#extents.push({ group, first, size, end: plus(first, size) });
    }
  }

  number(name: string, meaning: (situation: ConcreteStateAndMove) => number): Term {
    return this.vocabulary.apply(name, "Int", [], { roles: [], meaning });
  }

  isClient(number: Term): Term {
    return and(atMost(ONE, number), atMost(number, this.clients));
  }

  extentOf(name: string): AdoFamilyIndexRange {
    return this.#extents.find(({ group }) => group.name === name)!;
  }

  /** The term for a literal of the code, if that may depend on a size. */
  termFor(origin: LiteralOrigin): Term | undefined {
    if (origin.kind === "constant") return origin.name === "clients" ? undefined : this.open.get(origin.name);
    if (origin.kind === "size") return this.extentOf(origin.family).size;
    const { first, end } = this.extentOf(origin.name);
    return origin.member === "last" ? plusConstant(end, -1) : plusConstant(first, origin.member - 1);
  }

  /** The groups to which an object of some ADO may belong, each with its condition, and the object's index in the group's tables. */
  groupsOf(ado: string | undefined, object: Term): { group: AdoObjectOrFamily; when: Term; index: Term }[] {
    const own = this.#extents.filter(({ group }) => ado === undefined || group.type.name === ado);
    const isBefore = own.map(({ end }, i) => (i === own.length - 1 ? TRUE : lessThan(object, end)));
    return own.map(({ group, first }, i) => ({
      group,
      when: and(isBefore[i]!, ...isBefore.slice(0, i).map(not)),
      index: group.count === undefined ? first : object,
    }));
  }
}
