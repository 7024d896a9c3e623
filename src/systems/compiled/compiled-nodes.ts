/** What a model tells `compiledSystem` about its nodes. */

import { requireOptions } from "../../modelling/schema/arguments.ts";
import { requireArity } from "../../modelling/schema/drafts/callbacks.ts";
import type {
  MessageBagsType,
  MessageSetsType,
  MessageTypes,
  RecordFieldTypes,
} from "../../modelling/schema/schema.ts";
import type { NodeType } from "../../modelling/schema/types/values.ts";
import { type Sources, validateSourceOptions } from "./compile.ts";
import type { HostFunctions } from "./host.ts";

/** The code, the state and the network of a system of compiled nodes. */
export interface CompiledNodes<F extends RecordFieldTypes, M extends MessageTypes> {
  /** C sources, or a module of another language. */
  readonly code: Sources | Uint8Array;
  readonly nodes: NodeType;
  /** The name of the struct that holds a node's state; `node` by default. */
  readonly struct?: string;
  /** Its fields. Those marked `volatile` are lost in a crash. */
  readonly state: F;
  /** Fields that are constant for each node: `{ id: (node) => node }`. */
  readonly fixed?: { readonly [field: string]: (node: number) => number };
  /**
   * The messages, named after their structs. If the struct lacks the field `to`, it is the first argument of the sending
   * function. If it lacks the field `from`, the handler gets it after the message.
   */
  readonly network: MessageSetsType<M> | MessageBagsType<M>;
  /** The message type that each imported function sends. By default, `send_vote` sends a `vote`. */
  readonly senders?: { readonly [name: string]: keyof M & string };
  /** The imported function that stores part of the state, given its address and size; `persist` by default. */
  readonly persist?: string;
  /** Other functions that the code imports. They may depend only on their arguments. */
  readonly host?: HostFunctions;
}

/** @throws TypeError for an option that would be ignored */
export function validateCompiledNodeOptions(compiled: CompiledNodes<RecordFieldTypes, MessageTypes>): void {
  const known = ["code", "nodes", "struct", "state", "fixed", "network", "senders", "persist", "host"];
  const { code, fixed = {} } = requireOptions("compiledSystem", compiled, known);
  if (!(code instanceof Uint8Array)) validateSourceOptions(code);
  for (const [field, of] of Object.entries(fixed)) requireArity(of, 1, `fixed.${field}`, "the node", field);
}
