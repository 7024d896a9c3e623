/** How traces show entries and messages. */

import type { Entry, Position } from "./log.ts";
import { isJoint, type Members } from "./members.ts";
import type { Message } from "./messages.ts";

const namesOf = (nodes: readonly number[]): string => nodes.map((node) => `n${node + 1}`).join("+");

function membersText(members: Members): string {
  const outgoing = isJoint(members) ? ` and ${namesOf(members.outgoing)}` : "";
  const learners = members.learners.length > 0 ? ` teaching ${namesOf(members.learners)}` : "";
  return `voters ${namesOf(members.voters)}${outgoing}${learners}`;
}

/** A no-op has none. */
export const entryValue = ({ write, members }: Entry): string | undefined =>
  members === undefined ? write?.value : membersText(members);

const positionText = ({ index, term }: Position): string => `${index}@${term}`;

const readsText = (reads: number): string => (reads > 0 ? ` reads=${reads}` : "");

export function messageText(message: Message): string {
  if (message.type === "forward") return `forward ${message.request.value ?? "read"}`;
  const title = `${message.type} term=${message.term}`;
  switch (message.type) {
    case "ask":
      return `${title} ${message.kind} last=${positionText(message.last)}`;
    case "grant":
      return `${title} ${message.kind}`;
    case "append": {
      const { after, entries, committed, reads } = message;
      const values = entries.map((entry) => `${entry.term}:${entryValue(entry) ?? "no-op"}`).join(", ");
      return `${title} after=${positionText(after)} [${values}] committed=${committed}${readsText(reads)}`;
    }
    case "install":
      return `${title} snapshot=${positionText(message.snapshot)}`;
    case "accept":
    case "refuse":
      return `${title} index=${message.index}${readsText(message.reads)}`;
    case "outdated":
    case "take-over":
      return title;
  }
}
