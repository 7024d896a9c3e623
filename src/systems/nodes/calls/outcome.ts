/** What a node does in one call, as values. */

import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import {
  type Effect,
  type FiredAndSetTimerNames,
  type Input,
  type Points,
  RESUME_JOB_QUEUE_NAME,
} from "../hosts/host.ts";
import { type CanonicalOutcome, sha256Of } from "./checked-run.ts";
import { diskAfter, isDiskEffect, type NodeDisk } from "./disk.ts";
import { firstPendingInput, type PendingInput, pendingInputsAfter } from "./open-inputs.ts";
import {
  type AddressedInput,
  faultInjectedIntoInput,
  type HostedNodeState,
  type LocalState,
} from "./values.ts";

/** The next local state and the effects of a call. A send has the form of the input that its receiver will get. */
export interface CallOutcome {
  readonly next: LocalState;
  readonly effects: readonly (
    | Extract<AddressedInput, { kind: "message" }>
    | Exclude<Effect, { kind: "send" }>
  )[];
  /** Where the same input can have a fault; absent if nowhere. */
  readonly points?: Points;
}

/** All that a real call reports. The timers are no part of the outcome, since they may differ between nodes with equal dumps. */
export interface NodeCallResult {
  readonly outcome: CallOutcome;
  readonly timers: FiredAndSetTimerNames | undefined;
  /** What JSON has left out. */
  readonly lost: readonly string[] | undefined;
}

/** Whether two outcomes count as equal. Any two failures do: their texts may hold times or addresses, and the node does nothing more. */
export const areSameOutcome = (one: CallOutcome, other: CallOutcome): boolean =>
  [one, other].every(({ next }) => next._host.failure !== undefined) || hasSameJsonText(one, other);

export const nodeCallResultOf = (
  before: LocalState,
  input: Input,
  result: CanonicalOutcome,
): NodeCallResult => ({
  outcome: outcomeOf(before, input, result),
  timers: "failure" in result ? undefined : result.timers,
  lost: "failure" in result ? undefined : result.lost,
});

function outcomeOf({ _host: before }: LocalState, input: Input, result: CanonicalOutcome): CallOutcome {
  const { node } = before;
  if ("failure" in result)
    return { next: { _host: { node, stored: {}, failure: result.failure } }, effects: [] };
  const all = [...result.effects, ...resumptionOf(input)];
  let disk: NodeDisk = diskAfter(before, []);
  const effects = all.flatMap((effect): CallOutcome["effects"] => {
    if (effect.kind === "send") {
      const { kind: _kind, canFail: _canFail, ...sent } = effect;
      return [{ kind: "message", from: node, ...sent }];
    }
    if (!isDiskEffect(effect)) return [effect];
    const was = disk;
    disk = diskAfter(was, [effect]);
    // Storing what is stored already is no effect, so the input may still count as ignored.
    if (hasSameJsonText(was, disk)) return [];
    return [hasSameJsonText(was.stored, disk.stored) ? { kind: "sync" } : effect];
  });
  const identity = result.digest ?? sha256Of((before.identity ?? "") + JSON.stringify(input));
  const open = pendingInputsAfter(before.open ?? [], input, all);
  const sincePause = sincePauseAfter(before, input, { identity, open });
  const _host = {
    node,
    ...disk,
    identity,
    ...(open.length > 0 && { open }),
    ...(sincePause && { sincePause }),
  };
  return { next: { ...result.observed, _host }, effects, ...(result.points && { points: result.points }) };
}

/** A paused thread goes on as a job, so schedules, crashes and the test of recovery treat it like any other work that waits. */
function resumptionOf(input: Input): Effect[] {
  const fault = faultInjectedIntoInput(input);
  return fault?.kind === "pause" ? [{ kind: "job", queue: RESUME_JOB_QUEUE_NAME, job: fault.point }] : [];
}

/**
 * No dump shows the local variables of a paused thread, or what arrives in a channel that only they hold. So a paused node is also
 * known by its state before the pause, and by the inputs that have changed its dump since.
 */
function sincePauseAfter(
  before: HostedNodeState,
  input: Input,
  after: { readonly identity: string; readonly open: readonly PendingInput[] },
): string | undefined {
  const pauses = faultInjectedIntoInput(input)?.kind === "pause";
  if (!pauses && (before.sincePause === undefined || !firstPendingInput(after.open, RESUME_JOB_QUEUE_NAME)))
    return undefined;
  const resumes = input.kind === "job" && input.queue === RESUME_JOB_QUEUE_NAME;
  if (!pauses && !resumes && after.identity === before.identity) return before.sincePause;
  return sha256Of(JSON.stringify([before.identity, before.sincePause, input]));
}
