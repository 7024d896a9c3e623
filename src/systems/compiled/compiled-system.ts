/**
 * Builds a system whose nodes run compiled code. Its state has the fields of the code's structs under their own names, and its
 * actions call the functions that the code exports, the handlers. This file is the entry point `muchado/compiled`.
 *
 * `compile.ts` turns C into WebAssembly, unless the model brings a module. `wasm` instruments the module, `debug` reads the layout
 * of its structs, and `structs` matches those with the model's fields. `node-actions.ts` makes an action of each handler. For a step,
 * `node-steps.ts` looks the call up in its memo. On a miss, `node-runner.ts` writes the node's fields into the struct, has
 * `machine.ts` run the handler, and reads back the fields, the stores and the messages. A trap becomes part of the state, and
 * violates the property `no-trap`.
 *
 * The memo and the search rely on one invariant: a handler is a function of its node's struct and its input. `machine.ts` and
 * `memory` look for state that is kept elsewhere and for results that depend on uninitialized memory, and report both as errors.
 */

import type {
  Action,
  Fault,
  Parameters,
  Parts,
  State,
  System,
  Vocabulary,
} from "../../modelling/model/model.ts";
import { system } from "../../modelling/model/vocabulary.ts";
import { requireNoExtraArguments } from "../../modelling/schema/arguments.ts";
import type {
  array,
  interned,
  MessageSetsType,
  MessageTypes,
  RecordFieldTypes,
} from "../../modelling/schema/schema.ts";
import type { MutableRecordType } from "../../modelling/schema/types/record.ts";
import type { CompiledNodes } from "./compiled-nodes.ts";
import { CompiledNodeActions } from "./node-actions.ts";

export type { Replacement } from "../../base/toolchain/sources.ts";
export type { Sources } from "./compile.ts";
export type { CompiledNodes } from "./compiled-nodes.ts";

/** The fields of a state of compiled nodes. */
export type CompiledFields<F extends RecordFieldTypes, M extends MessageTypes> = {
  readonly nodes: ReturnType<typeof array<MutableRecordType<object, State<F>>>>;
  /** The durable state of each node. */
  readonly disk: ReturnType<typeof array<MutableRecordType<object, State<F>>>>;
  readonly network: MessageSetsType<M>;
  /** The message of the code's trap; empty until there is one. */
  readonly trap: ReturnType<typeof interned<string>>;
};

type CompiledState<F extends RecordFieldTypes, M extends MessageTypes> = State<CompiledFields<F, M>>;

/** The usual vocabulary, with builders of actions that call the code. An action calls the function of the same name. */
export interface CompiledVocabulary<D, M extends MessageTypes> extends Vocabulary<D> {
  /** Called with each message of a type that arrives. */
  receives(type: keyof M & string): Action<D>;
  /** Called at any time, for any node and with any of the given arguments. */
  called<const P extends Parameters>(parameters?: P): Action<D>;
  /** A crash at any point, after which the node restarts with a call of `restart`. The default budget is 1. */
  crash(restart: string, options?: { budget?: number }): Fault<D>;
}

/** Builds a system whose nodes run compiled code, and whose actions call its functions. */
export function compiledSystem<const F extends RecordFieldTypes, const M extends MessageTypes>(
  compiled: CompiledNodes<F, M>,
  parts: (words: CompiledVocabulary<CompiledState<F, M>, M>) => Parts<CompiledState<F, M>>,
  ...more: []
): System<CompiledState<F, M>> {
  requireNoExtraArguments(
    "compiledSystem(nodes, parts)",
    more,
    "return the actions, faults and properties from one function",
  );
  const nodes = new CompiledNodeActions(compiled as unknown as CompiledNodes<RecordFieldTypes, MessageTypes>);
  return system(nodes.fields as never, (words: Vocabulary<never>) => {
    const made = parts({ ...words, ...nodes.words(words as never) } as never);
    return nodes.complete(made as never, words) as never;
  }) as never;
}
