/** The inputs that a node has asked for and not got yet: its jobs, and the failures of its sends. A crash forgets them. */

import type { Effect, Input } from "../hosts/host.ts";

/** Traces show `text` in place of the job or the message. */
export type PendingInput = Extract<Input, { kind: "job" | "sendFailed" }> & { readonly text?: string };

/** The line in which an input waits: the queue of a job, or the receiver of a send. */
const lineOf = (input: PendingInput): string | number => (input.kind === "job" ? input.queue : input.peer);

export const isPendingInput = (input: Input): input is PendingInput =>
  input.kind === "job" || input.kind === "sendFailed";

export const firstPendingInput = (
  open: readonly PendingInput[] | undefined,
  line: string | number,
): PendingInput | undefined => open?.find((one) => lineOf(one) === line);

/** What is open after a call. It is sorted by line, since no order holds between two lines. */
export function pendingInputsAfter(
  before: readonly PendingInput[],
  input: Input,
  effects: readonly Effect[],
): PendingInput[] {
  const taken = isPendingInput(input) ? before.findIndex((one) => lineOf(one) === lineOf(input)) : -1;
  let open = before.filter((_, i) => i !== taken);
  for (const effect of effects) {
    if (effect.kind === "job") open.push(effect);
    if (effect.kind !== "send" || !effect.canFail) continue;
    const { to: peer, message, text } = effect;
    open = open.filter((one) => lineOf(one) !== peer);
    open.push({ kind: "sendFailed", peer, message, ...(text !== undefined && { text }) });
  }
  const keyOf = (one: PendingInput): string => `${one.kind} ${lineOf(one)}`;
  return open.sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}
