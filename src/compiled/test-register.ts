/** A model of `test-code.c` with some of its functions, and what comes of it. */

import { explore } from "../explore/explore.ts";
import { instantiate } from "../model/instance.ts";
import { type Model, model } from "../model/model.ts";
import { messages, node, oneOf, range, record, sequence, subset, volatile } from "../schema/schema.ts";
import { judge } from "../verdict/judge.ts";
import type { Run } from "../verdict/run.ts";
import { compiledSystem } from "./compiled-system.ts";

const nodes = node(2);

/** The code, and the state of a node as it has it. */
export const register = {
  code: { files: [new URL("test-code.c", import.meta.url)] },
  nodes,
  state: {
    stored: range(0, 6),
    phase: volatile(oneOf("IDLE", "WAITING")),
    log: volatile(sequence(record({ value: range(0, 9), by: nodes }), 2)),
    votes: volatile(subset(nodes)),
  },
  fixed: { id: (at: number) => at },
};

/** What calls a handler: a message of a type, a client that appends, or anything at any time. */
export type Handlers = { readonly [name: string]: "write" | "written" | "appends" | "anything" };

export function registerModel(handlers: Handlers, { crashes = 0 } = {}): Model {
  return model({
    name: "register",
    about: "a register that two clients write",
    bounds: {},
    system: () =>
      compiledSystem(
        {
          ...register,
          network: messages({
            write: { from: nodes, value: range(0, 2) },
            written: { to: nodes, from: nodes, value: range(0, 2) },
          }),
        },
        ({ always, called, crash, receives }) => {
          const actions = Object.entries(handlers).map(([name, caller]) => {
            if (caller === "anything") return [name, called()];
            return [name, caller === "appends" ? called({ value: range(7, 7) }) : receives(caller)];
          });
          return {
            actions: Object.fromEntries(actions),
            faults: { crash: crash("on_restart", { budget: crashes }) },
            properties: {
              // Who said that it has written something has it from then on.
              keeps: always((s) =>
                s.network.written.every(({ from, value }) => s.nodes[from]!.stored >= value),
              ),
            },
          };
        },
      ),
  });
}

/** A whole run, with what was wrong by property. */
export function check(handlers: Handlers, options?: { crashes?: number }): Run {
  const instance = instantiate(registerModel(handlers, options));
  const properties = instance.defaultProperties;
  const told = { target: "register", workers: 1, seconds: 0, repeat: "", properties };
  return judge(instance, explore(instance), told);
}
