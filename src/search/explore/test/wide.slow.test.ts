import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Model, model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { elementOf, received } from "../../../modelling/schema/received.ts";
import {
  bags,
  list,
  messages,
  node,
  option,
  range,
  sequence,
  set,
} from "../../../modelling/schema/schema.ts";
import { explore } from "../explore.ts";
import { findSymmetry } from "../reduce/interchangeable.ts";

/** Three nodes send each other their logs. `room` is how long a log could be: 3 entries are all that there are. */
function gossip(room: number): Model {
  const server = node(3, "s");
  const log = sequence(range(0, 9), room);
  const sent = messages({ log: { from: server, log } }, { log: 4 });
  const lost = bags({ log: { to: server, log } }, 2);
  const seen = set(log, { capacity: 3 });
  const state = { sent, lost, seen, last: option(log), order: list(log, 2), size: range(0, 3) };
  return model({
    name: "gossip",
    about: "logs in messages",
    bounds: {},
    system: () =>
      system(state, ({ action, always, sometimes }) => ({
        actions: {
          send: action({ from: server }, (s, { from }) => {
            if (s.size === 3 || s.sent.log.match({ from })) return false;
            s.sent.log.send({ from, log: Array.from({ length: s.size }, (_, i) => i) });
            s.size++;
          }),
          receive: action({ message: received(sent, "log") }, (s, { message }) => {
            if (s.last !== null || s.seen.has(message.log)) return false;
            s.seen.add(message.log);
            s.last = message.log;
            if (s.order.length < 2) s.order.push(message.log);
          }),
          lose: action({ one: elementOf(seen), to: server }, (s, { one, to }) => {
            if (s.last !== one || s.lost.log.size === 2) return false;
            s.lost.log.send({ to, log: one });
            s.last = null;
          }),
        },
        properties: {
          found: always((s) =>
            s.lost.log.values().every(({ log }) => s.lost.log.match({ log }) !== undefined),
          ),
          long: sometimes((s) => s.lost.log.match({ log: [0, 1] }) !== undefined),
          no: always((s) => s.lost.log.match({ log: [1] }) === undefined),
        },
      })),
  });
}

describe("values of a domain that is too large for codes", () => {
  test.each([undefined, "symmetry"] as const)(
    "are stored, found and compared as others are (%s)",
    (reduce) => {
      const [few, many] = [3, 12].map((room) => {
        const instance = instantiate(gossip(room));
        const { ending, states, transitions, depth, violations, witnesses } = explore(instance, {
          maxBytes: 2 ** 26,
          groups: reduce === undefined ? [] : findSymmetry(instance),
        });
        return {
          ending,
          states,
          transitions,
          depth,
          violations: violations.length,
          witnesses: witnesses.length,
        };
      });
      expect(many).toEqual(few);
      expect(few).toMatchObject({ ending: "complete", violations: 0, witnesses: 1 });
      expect(few!.states).toBeGreaterThan(100);
    },
  );

  test("are refused outside the domain, with the part that is wrong", () => {
    const { fault } = explore(instantiate(sending([0, 10])), { maxBytes: 2 ** 22 });
    expect(fault?.message).toMatch(/sent\.log\.log\[1\]: 10 is not in 0\.\.9/);
  });

  test("cannot be enumerated as the choices of a parameter", () => {
    const vast = () => instantiate(parameter());
    expect(vast).toThrow(
      /has 1\d+ values, which are too many for a parameter: draw it from what is in the state/,
    );
  });
});

function sending(log: number[]): Model {
  const sent = messages({ log: { log: sequence(range(0, 9), 12) } }, { log: 1 });
  return model({
    name: "sending",
    about: "one message",
    bounds: {},
    system: () =>
      system({ sent }, ({ action }) => ({ actions: { go: action({}, (s) => s.sent.log.send({ log })) } })),
  });
}

function parameter(): Model {
  return model({
    name: "parameter",
    about: "too many choices",
    bounds: {},
    system: () =>
      system({ x: range(0, 1) }, ({ action }) => ({
        actions: { go: action({ log: sequence(range(0, 9), 12) }, () => false) },
      })),
  });
}
