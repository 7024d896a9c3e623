import { expect, test } from "vitest";
import { received } from "../../../schema/received.ts";
import { array, messages, option, range, record, set } from "../../../schema/schema.ts";
import { auditStates } from "../../audit/audit.ts";
import { instantiate } from "../../instance.ts";
import { model, type State } from "../../model.ts";
import { enabledSteps } from "../../plain.ts";
import { system } from "../../vocabulary.ts";

const votes = range(0, 2);
const sent = messages({ vote: { from: votes }, ask: { to: votes } });
const state = {
  peers: array(2, record({ votes })),
  ready: set(votes),
  last: option(record({ votes })),
  sent,
};
type Draft = State<typeof state>;
type Body = (s: Draft, message: { readonly from: number }) => unknown;

/** What is told of a guard and of a property that look at the state so. */
function told(look: Body): (string | undefined)[] {
  return [true, false].map((isGuard) => {
    const instance = instantiate(
      model({
        name: "looking",
        about: "is looked at",
        bounds: {},
        system: () =>
          system(state, ({ action, always }) => ({
            actions: {
              begin: action({}, (s) => {
                s.last = { votes: 1 };
                s.ready.add(1);
                s.sent.vote.send({ from: 1 });
              }),
              look: action({ message: received(sent, "vote") }, (s, { message }) => {
                if (isGuard) look(s, message);
              }),
            },
            properties: {
              fine: always((s) => isGuard || look(s, s.sent.vote.values()[0] ?? { from: 0 }) !== 7),
            },
          })),
      }),
    );
    const [{ after }] = enabledSteps(instance, instance.root.initial) as unknown as [{ after: object }];
    try {
      auditStates(instance, [after], instance.properties);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  });
}

const field = (value: unknown, name: string): unknown =>
  (value as { readonly [name: string]: unknown })[name];

test.each<[string, string, Body]>([
  [
    "returns from forEach",
    "forEach does nothing",
    (s) => {
      // biome-ignore lint/suspicious/useIterableCallbackReturn: it is the mistake
      s.peers.forEach((peer) => {
        if (peer.votes < 2) return false;
      });
    },
  ],
  [
    "returns a text from forEach of a set",
    "forEach does nothing",
    () => {
      // biome-ignore lint/suspicious/useIterableCallbackReturn: it is the mistake
      new Set(["wrong"]).forEach((word) => {
        if (word.length > 0) return word;
      });
    },
  ],
  [
    "asks every by an async function",
    "an async function was called",
    (s) => s.peers.every(async ({ votes }) => votes > 1),
  ],
  [
    "misspells a field of a message",
    "frm is not a field of message vote; it has from",
    (_, message) => field(message, "frm"),
  ],
  [
    "misspells one of a message in the state",
    "frm is not a field of message vote",
    (s) => s.sent.vote.some((vote) => field(vote, "frm") === 1),
  ],
  [
    "misspells one of an option",
    "vote is not a field of the record; it has votes",
    (s) => field(s.last, "vote"),
  ],
])("Code that %s gets an error, in guards and in properties", (_, message, look) => {
  expect(told(look)).toEqual([
    expect.stringContaining(`TypeError: ${message}`),
    expect.stringContaining(`TypeError: ${message}`),
  ]);
});

test.each<Body>([
  (s) => {
    let all = true;
    // biome-ignore lint/suspicious/useIterableCallbackReturn: nothing depends on it
    s.peers.forEach((peer) => (all &&= peer.votes > 0));
    return all;
  },
  (s) => {
    s.peers.forEach(({ votes }, i, peers) => {
      if (votes === peers[i]!.votes) return;
    });
  },
  // A message of one type may be asked for a field of another.
  (_, message) => field(message, "to"),
  (s, message) => s.sent.vote.has(message) && s.sent.vote.match(message) === message,
])("The audit reports no lost result in %s", (look) => {
  expect(told(look)).toEqual([undefined, undefined]);
});
