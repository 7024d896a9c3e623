import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, node, option, range, record } from "../../../modelling/schema/schema.ts";
import { idTruthinessWarnings } from "../ids-as-truth.ts";

const fields = {
  leader: option(node(3)),
  round: option(range(1, 3)),
  peers: array(node(3), record({ votedFor: option(node(3)) })),
};

/** What is said of a model whose `system` has this text. */
function saidOf(text: string): string[] {
  const written = model({
    name: "m",
    about: "made up by a test",
    bounds: {},
    system: () => system(fields, () => ({ actions: {} })),
  });
  const instance = instantiate(written);
  return idTruthinessWarnings({ ...instance, model: { ...written, system: new Function(text) as never } });
}

test.each([
  "if (s.leader) return false;",
  "if (!s.leader) return false;",
  "return s.leader && s.x === 1;",
  "return !s.leader || s.x;",
  "const to = s.leader ? s.leader : at;",
  "while (s.leader && x) {}",
])("a warning says that an id is used as a boolean in %s", (text) => {
  const [said, ...others] = saidOf(text);
  expect(said).toBe(
    "s.leader is asked as if it were true or false, and is false for n1, too: compare it with null",
  );
  expect(others).toEqual([]);
});

test("an id in a record of an array gets a warning if it is used as a boolean", () => {
  expect(saidOf("if (!s.peers[at].votedFor) return;")).toEqual([
    expect.stringMatching(/^s\.peers\[at\]\.votedFor /),
  ]);
});

test.each([
  "if (s.leader === null) return false;",
  "if (s.leader !== null && s.leader !== at) return false;",
  "if (at === s.leader && s.x) return;",
  "return x !== s.leader || y;",
  "elect(s.leader);",
  "const who = s.leader ?? at;",
  "if (s.round) return;",
  "s.leader = at;",
])("no warning says that an id is used as a boolean in %s", (text) => {
  expect(saidOf(text)).toEqual([]);
});
