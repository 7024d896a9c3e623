/** Tells what a step of clients is part of, so that the signature of a violation names operations and kinds of requests. */

import type { StepRole } from "../../modelling/model/step-role.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { CLIENT_FAULTS, type ClientStepKind } from "./steps/client-steps.ts";
import type { NamedService } from "./steps/service-effects.ts";
import type { AddressedRequest, ClientSystemState } from "./steps/state.ts";

export interface TakenClientStep {
  readonly kind: ClientStepKind;
  readonly before: ClientSystemState;
  readonly after: ClientSystemState;
}

const WITHOUT_CLIENT: readonly ClientStepKind[] = ["arrive", "wait", "slow"];
/** A delayed reply is among them, since a trace that has the reply at once shows the same requests. */
const WITHOUT_REQUEST: readonly ClientStepKind[] = ["call", "reply", "timer"];

export function clientStepRole(
  services: readonly NamedService[],
  { kind, before, after }: TakenClientStep,
): Omit<StepRole, "action"> {
  const isFault = (CLIENT_FAULTS as readonly string[]).includes(kind);
  const plain = { beginsCall: kind === "call", endsCall: false, ...(isFault && { fault: kind }) };
  if (kind === "arrive") {
    const method = kindOfRequest(services, firstChanged(before.late, after.late));
    return { ...plain, method, late: method };
  }
  if (WITHOUT_CLIENT.includes(kind)) return plain;
  const client = before.clients.findIndex((one, i) => !hasSameJsonText(one, after.clients[i]!));
  // The turn of a loop may leave its client as it was.
  if (client < 0) return plain;
  if (kind === "crash") return { ...plain, client };
  const [from, to] = [before.clients[client]!, after.clients[client]!];
  const { operation: procedure, result } = to.calls.at(-1)!;
  const role = { ...plain, client, procedure, endsCall: result !== undefined };
  if (WITHOUT_REQUEST.includes(kind)) return role;
  const method = kindOfRequest(services, firstChanged(from.requests, to.requests));
  return { ...role, method, title: `${method} in ${procedure}` };
}

/** The first request that has gone or changed. If a client has sent the same one again, there is none, and the first stands for it. */
const firstChanged = (
  before: readonly AddressedRequest[],
  after: readonly AddressedRequest[],
): AddressedRequest => before.find((one, i) => !hasSameJsonText(one, after[i] ?? null)) ?? before[0]!;

/** The first word of its text: `PutItem`, `POST`, or the name of a method. */
const kindOfRequest = (services: readonly NamedService[], { service, request }: AddressedRequest): string =>
  services[service]!.service.requestText(request).split(/[\s(]/, 1)[0]!;
