import { expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { type Model, model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { flag, messages, record, set } from "../../../modelling/schema/schema.ts";

const modelOf = (build: Model["system"]): Model =>
  model({ name: "names", about: "", bounds: {}, system: build });

test.for(["path", "eraser", "forget"])("a part of a record may be named %s", async (name) => {
  const build = () =>
    system({ route: record({ [name]: set(flag()) }) }, ({ action }) => ({
      actions: {
        add: action({ hop: flag() }, (s, { hop }) => void s.route[name]!.add(hop)),
        reset: action({}, (s) => void Object.assign(s, { route: { [name]: [] } })),
      },
    }));
  expect(await check(modelOf(build))).toMatchObject({ verdict: "holds", states: 4 });
});

test("a message is not taken for dead because a pattern inherits the name of its field", async () => {
  const name: string = "constructor";
  const build = () =>
    system(
      { sent: messages({ made: { [name]: flag(), isBig: flag() } }), isSeen: flag() },
      ({ action, always }) => ({
        actions: {
          make: action({ by: flag(), isBig: flag() }, (s, { by, isBig }) =>
            s.sent.made.send({ [name]: by, isBig }),
          ),
          look: action({}, (s) => {
            s.isSeen = s.sent.made.match({ isBig: true }) !== undefined;
          }),
        },
        properties: { unseen: always((s) => !s.isSeen) },
      }),
    );
  expect((await check(modelOf(build), { reduce: "dead" })).verdict).toBe("violated");
});
