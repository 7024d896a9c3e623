/**
 * The history that `withHistory` adds to a system. The model's own code gets a state without those fields, and their updates may
 * write no other. So the runs of the model are those with history, less these fields.
 */

import { readNamedMember } from "../code/members.ts";
import { or } from "../logic/formulas.ts";
import { FALSE, type Term } from "../logic/term.ts";
import { symbolicRecordEntries } from "../state/constructors.ts";
import type { StateLayoutNode } from "../state/layout.ts";
import type { StateLeaf, SymbolicStore } from "../state/store.ts";
import {
  recordType,
  requireHistoryFreeType,
  SymbolicType,
  type SymbolicTypeStructure,
} from "../state/types.ts";
import { callSymbolicFunction, nativeFunction, SymbolicFunction } from "../values/callable.ts";
import {
  captureHazardsAndWatchpoints,
  noteHazard,
  refuseToProve,
  runWithEarlierObjectsFrozen,
  symbolicExecution,
  Unprovable,
} from "../values/execution.ts";
import { SymbolicRecord } from "../values/record.ts";
import type { Value } from "../values/value.ts";

type RecordForm = SymbolicTypeStructure & { kind: "record" };

const joinedState = (own: RecordForm, added: RecordForm): SymbolicType =>
  new SymbolicType({ ...own, fields: new Map([...own.fields, ...added.fields]) }, [...added.fields.keys()]);

/** A body and then its update of the history. They get different parts of the state, so only a step can run them. */
class Followed extends SymbolicFunction {
  readonly arity = 2;
  readonly body: Value;
  readonly update: Value;

  constructor(body: Value, update: Value) {
    super();
    this.body = body;
    this.update = update;
  }

  call(): never {
    return refuseToProve("a proof cannot call a body that updates history: apply withHistory last");
  }
}

/** The model's own body of an action, and its update of the history, if it has one. */
export function actionBodyAndHistoryUpdate(action: Value): { readonly body: Value; readonly update?: Value } {
  const body = readNamedMember(action, "body");
  return body instanceof Followed ? body : { body };
}

/** `withHistoryVariables` */
export function addHistoryVariables(system: Value, history: Value): Value {
  const parts = runWithEarlierObjectsFrozen(() => callSymbolicFunction(history));
  const updates = new Map(symbolicRecordEntries(readNamedMember(parts, "after")));
  const updating = (name: string, action: Value): Value =>
    updates.has(name)
      ? new SymbolicRecord([
          ...symbolicRecordEntries(action),
          ["body", new Followed(readNamedMember(action, "body"), updates.get(name))],
        ])
      : action;
  const allUpdating = (part: string): Value =>
    new SymbolicRecord(
      symbolicRecordEntries(readNamedMember(system, part)).map(([name, action]) => [
        name,
        updating(name, action),
      ]),
    );
  const joined = (part: string): Value =>
    new SymbolicRecord([system, parts].flatMap((one) => symbolicRecordEntries(readNamedMember(one, part))));
  const own = requireHistoryFreeType(readNamedMember(system, "state"));
  const added = recordType(symbolicRecordEntries(readNamedMember(parts, "fields")));
  if (hasVolatile(added))
    refuseToProve("history cannot be volatile, since forget would change it: reset it under after");
  // The model has runs at such a size, and a proof would find no state there.
  noteHazard("throws", isEmpty(added), "a field of the history has a type without a value");
  const init =
    readNamedMember(system, "init") ??
    SymbolicRecord.of({ parameters: SymbolicRecord.of({}), body: nativeFunction(() => undefined) });
  return SymbolicRecord.of({
    ...Object.fromEntries(symbolicRecordEntries(system)),
    state: joinedState(own.form as RecordForm, added.form as RecordForm),
    init: updating("init", init),
    actions: allUpdating("actions"),
    faults: allUpdating("faults"),
    invariant: joined("invariant"),
    restsOn: joined("restsOn"),
  });
}

function isEmpty({ form }: SymbolicType): Term {
  if (form.kind === "record") return or(...[...form.fields.values()].map(isEmpty));
  if (form.kind === "array") return isEmpty(form.element);
  return (form.kind === "value" && form.scalar.isEmpty?.()) || FALSE;
}

function hasVolatile({ form }: SymbolicType): boolean {
  if (form.kind === "record") return form.volatile.size > 0 || [...form.fields.values()].some(hasVolatile);
  return form.kind === "array"
    ? hasVolatile(form.element)
    : form.kind === "volatile" || form.scalar.isVolatile === true;
}

/** A state as the model's own code sees it. */
export const layoutWithoutHistory = (root: StateLayoutNode): StateLayoutNode => ({
  ...root,
  children: new Map([...root.children].filter(([name]) => !root.type.history.includes(name))),
});

/** Runs the update of the history.  @param own the state without it.  @throws Unprovable if it may write there */
export function runHistoryUpdate(own: StateLayoutNode, store: SymbolicStore, update: () => void): void {
  const earlier = new Map(store.written);
  const { hazards, watchpoints } = captureHazardsAndWatchpoints(update);
  // To assume that history never overflows would leave out runs of the model.
  symbolicExecution.hazards.push(...hazards.map((one) => ({ ...one, overflows: undefined })));
  symbolicExecution.watchpoints.push(...watchpoints);
  const wroteTo = (leaf: StateLeaf): boolean => store.written.get(leaf) !== earlier.get(leaf);
  const requireKept = ({ leaf, generation, path, children }: StateLayoutNode): void => {
    const stray = [leaf, generation].find(wroteTo);
    if (stray !== undefined)
      throw new Unprovable(
        store.written.get(stray)!.place,
        `this writes to ${path}, a field of the model: history may change only its own fields`,
      );
    children.forEach(requireKept);
  };
  requireKept(own);
}
