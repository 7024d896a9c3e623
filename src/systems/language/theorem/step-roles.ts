/** Tells what each step of a program is part of: which client takes it, in which procedure, and which method it invokes. */

import { isDeepStrictEqual } from "node:util";
import { getOrCreate } from "../../../base/get-or-create.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { StepRole } from "../../../modelling/model/step-role.ts";
import type { ClientState } from "../steps/client.ts";
import { PackedField } from "../steps/packed-field.ts";
import { theoremOfInstance } from "./theorem-of.ts";

/** Reads the roles of steps from packed states. Equal roles are the same object. */
export class StepDescriptorReader {
  readonly #transitions: Instance["transitions"];
  readonly #clients: readonly PackedField<ClientState>[];
  readonly #roles = new Map<string, StepRole>();

  /** `undefined` if the model is no program. */
  static of(instance: Instance): StepDescriptorReader | undefined {
    const clients = theoremOfInstance(instance)?.compiled.workloads.length;
    return clients === undefined ? undefined : new StepDescriptorReader(instance, clients);
  }

  private constructor(instance: Instance, clients: number) {
    this.#transitions = instance.transitions;
    this.#clients = Array.from(
      { length: clients },
      (_, i) => new PackedField(instance, "clients", `c${i + 1}`),
    );
  }

  /** @param told the events that the step counts */
  roleOf(action: number, before: Int32Array, after: Int32Array, told: readonly string[]): StepRole {
    const method = nameIn(told, INVOCATION);
    const { client, procedure, beginsCall = false, endsCall = false } = this.#callOf(before, after, told);
    return getOrCreate(
      this.#roles,
      `${action} ${client} ${procedure} ${beginsCall} ${endsCall} ${method}`,
      () => {
        const { name, budget } = this.#transitions[action]!;
        return {
          action,
          ...(client !== undefined && { client }),
          ...(procedure !== undefined && { procedure }),
          beginsCall,
          endsCall,
          ...(method !== undefined && { method }),
          ...(method !== undefined && name === "arrive" && { late: method }),
          ...(budget !== undefined && name !== "fails" && { fault: name }),
        };
      },
    );
  }

  #callOf(before: Int32Array, after: Int32Array, told: readonly string[]): Partial<StepRole> {
    for (const [client, field] of this.#clients.entries()) {
      if (field.read(before) === field.read(after)) continue;
      const [from, to] = [field.decode(field.read(before)), field.decode(field.read(after))];
      if (isSamePlace(from, to) && !hasSentRequest(from, to)) continue;
      if (to.kind === "crashed") return { client };
      // No state has a call that begins and ends in one step.
      const procedure = procedureIn(from) ?? procedureIn(to) ?? nameIn(told, END_OF_CALL)!;
      return { client, procedure, beginsCall: from.kind === "idle", endsCall: to.kind === "idle" };
    }
    return {};
  }
}

/** The events that `answerEventName` of `steps/account.ts` words. */
const INVOCATION = /^invocation of (\S+) /;
const END_OF_CALL = /^call of (\S+) /;

function nameIn(told: readonly string[], event: RegExp): string | undefined {
  for (const text of told) {
    const name = event.exec(text)?.[1];
    if (name !== undefined) return name;
  }
  return undefined;
}

const procedureIn = (state: ClientState): string | undefined =>
  state.kind === "calling" ? state.procedure : undefined;

/** A call that repeats its request is at the same place after an attempt that stays on its way. */
const hasSentRequest = (from: ClientState, to: ClientState): boolean =>
  (to.late?.length ?? 0) > (from.late?.length ?? 0);

/** Whether a client has come equally far in its workload in two of its states. */
function isSamePlace(from: ClientState, to: ClientState): boolean {
  if (from.kind === "calling" && to.kind === "calling")
    return from.at === to.at && isDeepStrictEqual(from.frame, to.frame);
  return from.kind === "idle" && to.kind === "idle" ? from.call === to.call : from.kind === to.kind;
}
