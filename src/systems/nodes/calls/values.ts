/** The values that a system of black-box nodes numbers as they appear, and how traces print them. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Scalar } from "../../../modelling/schema/drafts/type.ts";
import { InternedType } from "../../../modelling/schema/types/interned.ts";
import { roundOwnerText } from "../../../specifications/ado/ado-r.ts";
import { observedMembershipOf, showMembership } from "../../../specifications/refine/members.ts";
import type { Observation } from "../../../specifications/refine/observation.ts";
import { showEntries } from "../../../specifications/refine/observed.ts";
import type { Input, Json } from "../hosts/host.ts";
import type { NodeDisk } from "./disk.ts";
import type { PendingInput } from "./open-inputs.ts";
import { printJson } from "./print-json.ts";

/** How many different values of one kind, such as local states or inputs, a run can number. */
export const MAX_INTERNED_VALUES = 2 ** 24;

/** The state of one node: its observation, and what identifies it. */
export type LocalState = Observation & { readonly _host: HostedNodeState };

/** What the host knows of a node. It is up if it has an identity; otherwise it has failed for good, or is down and awaits its start. */
export interface HostedNodeState extends NodeDisk {
  readonly node: number;
  /** SHA-256 of its dump, or of its inputs so far. */
  readonly identity?: string;
  readonly failure?: string;
  /** The jobs and the possible failures of sends that the node has yet to get; absent if there are none. */
  readonly open?: readonly PendingInput[];
  /** While a thread is paused, a digest of what the node has done since. */
  readonly sincePause?: string;
}

/** An input of a node. One that travels through the network names its receiver. */
export type AddressedInput = Input & { readonly to?: number; readonly text?: string };

export class LocalStateType extends InternedType<LocalState> {
  /** The journal of calls is no part of any state. It is kept here because threads share a type's values, and checkpoints save them. */
  readonly journal: SharedJournal = new CallJournal();

  constructor() {
    super({ _host: { node: 0, stored: {} } }, MAX_INTERNED_VALUES, printLocalState);
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.journal];
  }
}

/** An append-only list of texts that all threads share. Equal texts count once. */
export class SharedJournal extends InternedType<null> {
  /** How often a checkpoint has replaced its contents, and with them the numbers of all values. */
  generation = 0;

  constructor() {
    super(null, MAX_INTERNED_VALUES, String);
  }

  override refill(count: number, length: number): void {
    super.refill(count, length);
    this.generation++;
  }
}

/** Tells all threads where the entries of a checkpoint end. */
class CallJournal extends SharedJournal {
  override refill(count: number, length: number): void {
    super.refill(count, length);
    this.dictionary.numberOf(JSON.stringify({ restored: count }));
  }
}

export const addressedInputType = (): InternedType<AddressedInput> =>
  new InternedType<AddressedInput>({ kind: "timer", name: "" }, MAX_INTERNED_VALUES, printAddressedInput);

/** What the observer sees of a node; `undefined` if it is down or has failed. */
export function observationOf(local: LocalState): Observation | undefined {
  if (local._host.identity === undefined) return undefined;
  const { term, leads, log, compacted, committed, applied, acceptedIn, proposedIn, proposedLog } = local;
  const members = observedMembershipOf(local);
  const ofPaxos = acceptedIn !== undefined && { acceptedIn, ...(proposedIn && { proposedIn, proposedLog }) };
  return {
    term,
    leads,
    log,
    compacted,
    committed,
    applied,
    ...(members && { members }),
    ...ofPaxos,
  } as Observation;
}

const asInputs = new WeakMap<AddressedInput, Input>();

/** The input as its host gets it: the same object each time, so that hosts can cache by it. */
export function toHostInput(delivery: AddressedInput): Input {
  return getOrCreate(asInputs, delivery, () => {
    const { to: _to, text: _text, ...input } = delivery;
    return input as Input;
  });
}

/** Prints a local state, as in `term 2; leads; log [2:no-op]; committed 1`. A trace shows which of these parts a step changes. */
export function printLocalState({ _host, leads, log, ...fields }: LocalState): string {
  if (_host.failure !== undefined) return "failed";
  if (_host.identity === undefined) return "down";
  const { term, ...others } = fields as { readonly [name: string]: Json };
  const members = observedMembershipOf(fields);
  const jobs = _host.open?.filter(({ kind }) => kind === "job") ?? [];
  return (
    [
      ...(term === undefined ? [] : [`term ${term}`]),
      ...(leads ? ["leads"] : []),
      ...(log === undefined ? [] : [`log ${showEntries(log)}`]),
      ...Object.entries(others).map(
        ([name, value]) =>
          `${name} ${members && name === "members" ? showMembership(members) : printJson(value)}`,
      ),
      ...(_host.earlier ? ["has unsynced writes"] : []),
      ...(jobs.length === 0 ? [] : [`jobs [${jobs.map(printAddressedInput).join(", ")}]`]),
    ].join("; ") || "up"
  );
}

/** Prints an input, as in `n1→n2 vote{term: 1}`. */
export function printAddressedInput(delivery: AddressedInput): string {
  const fault = faultInjectedIntoInput(delivery);
  return printPlainDelivery(delivery) + (fault ? ` with ${fault.kind} at ${fault.point}` : "");
}

export const faultInjectedIntoInput = (input: Input): Exclude<Input, { kind: "start" }>["fault"] =>
  input.kind === "start" ? undefined : input.fault;

function printPlainDelivery(delivery: AddressedInput): string {
  const receiver = delivery.to === undefined ? "" : `→${roundOwnerText(delivery.to)}`;
  switch (delivery.kind) {
    case "message":
      return `${roundOwnerText(delivery.from)}${receiver} ${delivery.text ?? printJson(delivery.message)}`;
    case "request":
      return `c${delivery.id}${receiver} ${printJson(delivery.request)}`;
    case "timer":
      return delivery.name;
    case "job":
      return `${delivery.queue}: ${delivery.text ?? printJson(delivery.job)}`;
    case "sendFailed":
      return `failed send to ${roundOwnerText(delivery.peer)}: ${delivery.text ?? printJson(delivery.message)}`;
    case "start":
      return "restart";
  }
}
