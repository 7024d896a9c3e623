import { expect, test } from "vitest";
import { flag, messages, model, range, received, system } from "../index.ts";
import { logOf } from "./test-cluster.ts";
import { type Validation, validate } from "./validate.ts";

const mail = model({
  ...{ name: "mail", about: "a letter that is read late", bounds: {} },
  system() {
    const sent = messages({ letter: { size: range(1, 2) } });
    return system({ sent, isOdd: flag(), stage: range(0, 2) }, ({ action }) => ({
      actions: {
        tick: action({}, (s) => {
          s.isOdd = !s.isOdd;
        }),
        send: action({}, (s) => s.sent.letter.send({ size: 1 })),
        sendOther: action({}, (s) => s.sent.letter.send({ size: 2 })),
        read: action({ letter: received(sent, "letter") }, (s, { letter }) => {
          s.stage = 1;
          return letter.size === 1;
        }),
        work: action({}, (s) => {
          if (s.stage === 1) s.stage = 2;
        }),
        finish: action({}, (s) => s.stage === 2),
        giveUp: action({}, (s) => !s.sent.letter.has({ size: 1 })),
      },
    }));
  },
});

/** The verdict where a letter is sent, and time passes before the last events. */
function afterTicks(ticks: number, ...last: string[]): Validation["verdict"] {
  const log = logOf(["send", ...Array(ticks).fill("tick"), ...last]);
  const logged = ["tick", "send", "sendOther", "finish", "giveUp"];
  return validate(mail, log, { event: (action) => ({ action }), logged }).verdict;
}

test("A guard sees a message that was sent long before it first looks", () => {
  expect(afterTicks(4001, "giveUp")).toBe("not explained");
});

test("A forgotten message is received though a newer one fits the event too", () => {
  expect(afterTicks(4001, "sendOther", "read")).toBe("explained");
});

test.each([105, 4001])("A step that is filled in receives a message of %i events ago", (ticks) => {
  expect(afterTicks(ticks, "finish")).toBe("explained");
});
