/** Relates the answers of pushes to the methods that a DApp invokes. */

import type { DappDeclaration } from "../syntax/ast.ts";
import { builtInOperations } from "../syntax/names.ts";
import { expressionsIn } from "../syntax/visit.ts";
import type { TypeCheckerState } from "./checker-state.ts";
import type { PushResultTypes } from "./typed.ts";
import { type AdoInstantiation, type Type, typeName } from "./types.ts";

/** Each push of `dapp` with each invocation that answers something and may be on the same object. */
export function pushResultTypesOf(
  { types, unifier }: TypeCheckerState,
  dapp: DappDeclaration,
): PushResultTypes[] {
  const calls = expressionsIn(dapp.procedures.flatMap(({ body }) => body)).flatMap((call) => {
    if (call.kind !== "call" || !types.has(call.object)) return [];
    const object = unifier.look(types.get(call.object)!);
    const answer = unifier.look(types.get(call)!);
    if (object.kind !== "object" || answer.kind === "nothing") return [];
    return [{ name: call.operation.text, object: nameOf(object.instance), answer }];
  });
  const invocations = calls.filter(({ name }) => !builtInOperations.includes(name));
  return calls
    .filter(({ name }) => name === "push")
    .flatMap((push) =>
      invocations
        .filter(({ object }) => object === push.object)
        .map(({ answer }) => ({ taken: push.answer, invoked: answer })),
    );

  function nameOf({ ado, substitution }: AdoInstantiation): string {
    return [ado, ...[...substitution.values()].map((type) => typeName(unifier, type))].join();
  }
}

/** The tuple type of an indexed answer of a push, if the push can answer with nothing else that has an index. */
export function pushResultTupleType({ pushes, unifier }: TypeCheckerState, id: number): Type | undefined {
  const indexed = pushes
    .filter(({ taken }) => unifier.isVariable(taken, id))
    .map(({ invoked }) => unifier.look(invoked))
    .filter(({ kind }) => kind === "tuple" || kind === "map");
  const names = new Set(indexed.map((type) => typeName(unifier, type)));
  return names.size === 1 && indexed[0]!.kind === "tuple" ? indexed[0] : undefined;
}
