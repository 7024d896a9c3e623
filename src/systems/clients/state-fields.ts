/** Lays the state of clients and services out as the fields of a model. Each part is interned, so a state is a few numbers. */

import type { Scalar } from "../../modelling/schema/drafts/type.ts";
import { recordKeyedByNode, recordKeyedBySharedObject } from "../../modelling/schema/schema.ts";
import type { SequentialObject } from "../../specifications/history/operations/sequential-object.ts";
import { StatePartType } from "../language/theorem/state-part-types.ts";
import { printJson } from "../nodes/calls/print-json.ts";
import type { Json } from "../nodes/hosts/host.ts";
import type { ClientHistories } from "./steps/histories.ts";
import type { NamedService } from "./steps/service-effects.ts";
import type { ClientState, ClientSystemState, ServiceState } from "./steps/state.ts";
import { type ClientStepWriter, durationText } from "./steps/step-text.ts";

/** The state as bodies and properties get it. Each part is read and replaced whole. */
export interface ClientsDraft {
  readonly clients: { [name: string]: ClientState };
  readonly services: { [name: string]: ServiceState };
  late: ClientSystemState["late"];
  now: ClientSystemState["now"];
  seen: ClientSystemState["seen"];
  /** How much is spent of the budgets of faults that may happen. */
  readonly spent?: { readonly [fault: string]: number };
}

/** The journal of histories is no part of any state. It is kept in a type because threads share a type's values, and checkpoints save them. */
class ClockType extends StatePartType<ClientSystemState["now"]> {
  readonly #journal: Scalar<unknown>;

  constructor(first: ClientSystemState["now"], { journal }: ClientHistories) {
    super(first, { print: (now) => (now === null ? "not read" : durationText(now)) });
    this.#journal = journal;
  }

  override get inner(): readonly Scalar<unknown>[] {
    return [this.#journal];
  }
}

interface Layout {
  readonly services: readonly NamedService[];
  readonly histories: ClientHistories;
  readonly writer: ClientStepWriter;
  readonly object: SequentialObject<unknown> | undefined;
}

export function clientStateFields(first: ClientSystemState, { services, histories, writer, object }: Layout) {
  const clientNames = first.clients.map(({ id }) => `c${id}`);
  const clientTypes = first.clients.map(
    (one) => new StatePartType(one, { print: (client) => writer.clientText(client) }),
  );
  const serviceTypes = services.map(({ service }, i) => {
    const print = ({ current }: ServiceState): string =>
      Object.entries(service.parts(current))
        .map(([name, text]) => `${name} = ${text}`)
        .join("; ") || "empty";
    return new StatePartType(first.services[i]!, { print });
  });
  const fields = {
    clients: recordKeyedByNode(Object.fromEntries(clientNames.map((name, i) => [name, clientTypes[i]!]))),
    services: recordKeyedBySharedObject(
      Object.fromEntries(services.map(({ name }, i) => [name, serviceTypes[i]!])),
    ),
    late: new StatePartType(first.late, {
      print: (late) => late.map((one) => writer.requestText(one)).join("; ") || "none",
    }),
    now: new ClockType(first.now, histories),
    seen: new StatePartType(first.seen, { print: (seen) => observerText(seen, object) }),
  };
  const read = (s: ClientsDraft): ClientSystemState => ({
    clients: clientNames.map((name) => s.clients[name]!),
    services: services.map(({ name }) => s.services[name]!),
    late: s.late,
    now: s.now,
    seen: s.seen,
  });
  const write = (s: ClientsDraft, after: ClientSystemState): void => {
    for (const [i, name] of clientNames.entries()) s.clients[name] = after.clients[i]!;
    for (const [i, { name }] of services.entries()) s.services[name] = after.services[i]!;
    s.late = after.late;
    s.now = after.now;
    s.seen = after.seen;
  };
  return { fields, read, write };
}

function observerText(seen: ClientSystemState["seen"], object: Layout["object"]): string {
  if (typeof seen === "string") return seen;
  return (
    [...new Set(seen.map(({ state }) => object?.describe?.(state) ?? printJson(state as Json)))].join(
      " or ",
    ) || "no object"
  );
}
