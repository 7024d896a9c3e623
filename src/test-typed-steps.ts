/** For tests: what the compiler says of mappings and driven systems, by the actions and parameters of their model. It compiles as long as that is so. */

import {
  type Mapping,
  type Model,
  messages,
  model,
  node,
  oneOf,
  range,
  received,
  subset,
  system,
} from "./index.ts";
import type { DrivenSystem } from "./testing/drive.ts";

const bounds = { nodes: { default: 3, min: 1, max: 5, about: "nodes" } };
const votes = model({
  ...{ name: "votes", about: "votes for colours", bounds },
  system({ nodes }) {
    const voter = node(nodes);
    const sent = messages({ vote: { from: voter, colour: oneOf("red", "green") } });
    return system({ sent, round: range(0, 9) }, ({ action, fault }) => ({
      actions: {
        count: action({ vote: received(sent, "vote"), by: subset(voter) }, () => {}),
        close: action({}, () => {}),
      },
      faults: { crash: fault({ at: voter }, () => {}) },
    }));
  },
});
type Known = ReturnType<Mapping<typeof votes>["event"]>;

export const right: Known[] = [
  null,
  { action: "close" },
  { action: "count", with: { vote: { from: 1, colour: "red" }, by: [0, 2] } },
  { action: "count", with: { vote: (vote) => vote.colour === "red", by: (nodes) => nodes.includes(1) } },
  { action: ["count", "crash"], with: { at: (at) => at > 0 } },
  [{ with: { at: 2 } }, { action: "close", after: ({ round }) => round === 1 }],
];

export const wrong: Known[] = [
  // @ts-expect-error: an action that there is not
  { action: "cloes" },
  // @ts-expect-error: one among others
  { action: ["close", "carsh"] },
  // @ts-expect-error: a parameter that the action does not have
  { action: "crash", with: { vote: {} } },
  // @ts-expect-error: a parameter of an action that has none
  { action: "close", with: { at: 1 } },
  // @ts-expect-error: a parameter that no action has
  { with: { att: 1 } },
  // @ts-expect-error: a value of another type
  { action: "crash", with: { at: "n1" } },
  // @ts-expect-error: a field that the message does not have
  { action: "count", with: { vote: { form: 1 } } },
  // @ts-expect-error: a field of another type
  { action: "count", with: { vote: { colour: "blue" } } },
];

export const logged: Mapping<typeof votes>["logged"] = [
  "close",
  // @ts-expect-error: an action that there is not
  "cloes",
];

/** Models with other actions, or none that are known, can stand for one another. */
const paint = model({
  ...{ name: "paint", about: "paints", bounds },
  system: () =>
    system({ colour: oneOf("red", "green") }, ({ action }) => ({ actions: { paint: action({}, () => {}) } })),
});
export let current = votes;
current = paint;
export const untyped: Mapping = { event: () => ({ action: "anything", with: { at: 1 } }) };
export const any: Model = current;

export const driven: DrivenSystem<number[], typeof votes>["actions"] = {
  count: (system, { vote, by }) => system.push(vote.from, by.length),
  close: null,
  // @ts-expect-error: a parameter that the action does not have
  crash: (system, { node }) => system.push(node),
  // @ts-expect-error: an action that there is not
  cloes: null,
};
