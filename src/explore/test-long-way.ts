/** For tests: a model with one way, on which the state grows with each step. */

import { type Model, model, system } from "../model/model.ts";
import { messages, range } from "../schema/schema.ts";

export const longWay: Model = model({
  name: "long-way",
  about: "a message more with each step",
  bounds: { steps: { default: 10, min: 1, max: 5000, about: "steps to the end" } },
  system({ steps }) {
    const sent = messages({ app: { i: range(1, steps) } }, { app: steps });
    return system({ count: range(0, steps), sent }, ({ action, always, sometimes }) => ({
      actions: {
        send: action({}, (s) => {
          if (s.count === steps) return false;
          s.count++;
          s.sent.app.send({ i: s.count });
        }),
      },
      properties: {
        short: always((s) => s.count < steps || "it came to its end"),
        still: always((s) => s.count < steps),
        far: sometimes((s) => s.count === steps - 1),
      },
    }));
  },
}) as Model;
