/** The engine's own functions, for symbolic values: `system` with its words, and what bodies and properties import. */

import { branch } from "../../ado/ado-r.ts";
import { system } from "../../model/model.ts";
import { adoOptionsOf, adoSpecification, matchesBranch } from "../../refine/refines-ado.ts";
import type { Domain } from "../../schema/domain.ts";
import { isBoundless } from "../../schema/drafts/boundless.ts";
import { equal as equalValues } from "../../schema/equal.ts";
import { elementOf, received } from "../../schema/received.ts";
import { forget } from "../../schema/types/record.ts";
import { Branches } from "../ado/branches.ts";
import { Program } from "../code/program.ts";
import { FALSE, literal, ONE } from "../logic/term.ts";
import { CONSTRUCTORS, declaredType, entriesIn } from "../state/constructors.ts";
import { Draft } from "../state/draft.ts";
import { asType, recordType } from "../state/types.ts";
import { call, native } from "../values/callable.ts";
import { equal } from "../values/equality.ts";
import { refuse } from "../values/execution.ts";
import { Fields } from "../values/record.ts";
import { distribute, expecting, fixedText, Thing, type Value } from "../values/value.ts";
import { chosen, drawnFrom, where } from "./domains.ts";

export class AdoSpecification extends Thing {
  readonly noun = "the specification of the ADO";
  readonly options: Value;

  constructor(options: Value = Fields.of({})) {
    super();
    this.options = options;
  }
}

const action = native((parameters, body) => Fields.of({ parameters, body }));
const property = (kind: string, fields: { readonly [name: string]: Value } = {}): Fields =>
  Fields.of({ kind: literal(kind), ...fields });

/** They make what the real ones do, as far as a proof reads it. */
const words = (): Fields =>
  Fields.of({
    action,
    fault: action,
    always: native((test) => property("always", { parts: ONE, test: native((state) => call(test, state)) })),
    alwaysEach: native((parts, test) => property("always", { parts, test })),
    step: native((test) => property("step", { test })),
    refines: native((specification, view) => property("refines", { specification, view })),
    where: native(where),
    chosen: native(chosen),
    ...Object.fromEntries(
      ["atEnd", "sometimes", "eventually", "leadsTo", "infinitelyOften", "stable"].map((kind) => [
        kind,
        native(() => property(kind)),
      ]),
    ),
  });

function receivedFrom(network: Value, type?: Value): Value {
  const { form } = asType(network);
  if (type === undefined || form.kind !== "record") return drawnFrom(asType(network));
  return drawnFrom(
    form.fields.get(fixedText(type)) ?? refuse(`the network has no messages of type ${fixedText(type)}`),
  );
}

/** A program in which the engine's functions have their symbolic forms. */
export function openProgram(): { readonly program: Program; readonly branches: Branches } {
  const known = (real: object): Value => {
    const options = adoOptionsOf(real);
    if (options !== undefined) return new AdoSpecification(program.valueOf(options));
    const { within, isComputed } = ("loopSource" in real ? real : {}) as Partial<Domain<unknown>>;
    if (within !== undefined && !isComputed) return drawnFrom(asType(program.valueOf(within)));
    return functions.get(real) ?? declaredType(real, (inner) => program.valueOf(inner));
  };
  const program = new Program(known);
  const branches = new Branches(program);
  const functions = new Map<unknown, Value>([
    ...CONSTRUCTORS,
    [
      system,
      native(
        (fields, parts) =>
          new Fields([["state", recordType(entriesIn(fields))], ...entriesIn(call(parts, words()))]),
      ),
    ],
    [received, native(receivedFrom)],
    [elementOf, native((set) => drawnFrom(asType(set)))],
    [
      forget,
      native((part) =>
        distribute(
          expecting(part, "a record of the state", (one) => one instanceof Draft),
          (one) => void (one as Draft).forget(),
        ),
      ),
    ],
    [equalValues, native(equal)],
    [isBoundless, native(() => FALSE)],
    [adoSpecification, native((options) => new AdoSpecification(options))],
    [branch, native((rounds, at) => branches.at(rounds, at))],
    [matchesBranch, native((rounds, held, replay) => branches.matches(rounds, held, replay))],
  ]);
  return { program, branches };
}
