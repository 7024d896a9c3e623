/** Warns of message types that may not reach the nodes that the model intends. */

import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { NodeType } from "../../modelling/schema/types/values.ts";
import { unwrapInternedWideType } from "../../modelling/schema/types/wide.ts";

type MessageFields = { readonly [type: string]: { readonly [field: string]: AnySchemaType } };

/** @param isTaken whether receiving a message removes it from the network */
export const messageAddressingWarnings = (messages: MessageFields, isTaken: boolean): string[] => [
  ...(isTaken ? lostBroadcasts(messages) : []),
  ...oddAddresses(messages),
];

function lostBroadcasts(messages: MessageFields): string[] {
  const broadcasts = Object.keys(messages).filter((type) => !("to" in messages[type]!));
  if (broadcasts.length === 0) return [];
  return [
    `in \`bags\`, only one node gets a message without \`to\`: to broadcast ${broadcasts.join(", ")}, use \`messages\`, or send one to each node`,
  ];
}

/** A struct's `from` and `to` may as well be the ends of a range of the log. */
function oddAddresses(messages: MessageFields): string[] {
  return Object.entries(messages).flatMap(([type, { to, from }]) => {
    const address = to ?? from;
    if (address === undefined || unwrapInternedWideType(address) instanceof NodeType) return [];
    const [name, who] = to === undefined ? ["from", "never"] : ["to", "alone"];
    return `${type}.${name} is not of a type of nodes, and the node with that number ${who} gets the message: rename the field unless it is an address`;
  });
}
