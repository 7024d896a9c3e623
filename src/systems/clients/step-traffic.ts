/**
 * Places the steps of clients in a diagram. A request joins the lanes of its client and its service. A late request and a delayed
 * reply are arrows, since they take more than one step.
 */

import { multisetDifference } from "../../base/without.ts";
import type { StepTraffic } from "../../modelling/model/generated-parts.ts";
import type { ClientStep } from "./steps/client-steps.ts";
import type { NamedService } from "./steps/service-effects.ts";
import type { ClientSystemState } from "./steps/state.ts";
import type { ClientStepWriter } from "./steps/step-text.ts";

interface TrafficContext {
  readonly services: readonly NamedService[];
  readonly writer: ClientStepWriter;
}

export function clientStepTraffic(
  { services, writer }: TrafficContext,
  before: ClientSystemState,
  { kind, after, client, request, isHeld }: ClientStep,
): StepTraffic {
  const actor = client === undefined ? undefined : `c${after.clients[client]!.id}`;
  const service = request && services[request.service]!.name;
  const text = request && writer.requestText(request);
  if (kind === "arrive")
    return {
      nodes: [service!],
      transfers: [{ kind: "received", network: "late", message: text!, node: service! }],
    };
  if (actor === undefined) return { nodes: [], transfers: [] };
  const reply = { network: `replies to ${actor}`, message: `reply to ${text}` };
  const [wereLate, areLate] = [before, after].map(({ late }) => late.map((one) => writer.requestText(one)));
  const late = multisetDifference(areLate!, wereLate!);
  const endsReply = request?.reply !== undefined;
  const staysAtClient = endsReply || (kind === "late" && late.length > 0);
  return {
    nodes: service === undefined || staysAtClient ? [actor] : [actor, service],
    transfers: [
      ...(endsReply ? [{ kind: kind === "lost" ? "lost" : "received", ...reply, node: actor } as const] : []),
      ...(isHeld ? [{ kind: "sent", ...reply, node: service! } as const] : []),
      ...late.map((message) => ({ kind: "sent", network: "late", message, node: actor }) as const),
    ],
  };
}
