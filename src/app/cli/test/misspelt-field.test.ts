import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { type Model, model, type State } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, range, record } from "../../../modelling/schema/schema.ts";
import { explore } from "../../../search/explore/explore.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { replay } from "../../../verdicts/trace/replay.ts";
import { documentsOf } from "../../../verdicts/trace/test/fixtures/documents.ts";

const fields = { count: range(0, 9), stores: array(range(0, 2), record({ count: range(0, 9) })) };

/** A counter whose property `low` reads the field `name` of a record. */
function counter(name: string): Model {
  const read = (s: State<typeof fields>) => (s.stores[0] as { readonly [name: string]: number })[name] ?? 0;
  return model({
    name: "counter",
    about: "counts",
    bounds: {},
    system: () =>
      system(fields, ({ action, always }) => ({
        actions: {
          add: action({}, (s) => {
            if (s.count === 9) return false;
            s.count++;
            for (const store of s.stores) store.count = s.count;
          }),
        },
        properties: { low: always((s) => read(s) < 5) },
      })),
  });
}

const misspelt = "property low threw TypeError: cuont is not a field of stores[0]; it has count";

test("a search reports a misspelt field that a property reads", () => {
  const { ending, fault } = explore(instantiate(counter("cuont")), { maxBytes: 2 ** 22 });
  expect(ending).toBe("fault");
  expect(fault?.message).toBe(misspelt);
});

test("a simulation reports a misspelt field that a property reads", async () => {
  const options = { properties: ["low"], strategy: "mixed", steps: 20, seed: 1, from: 0, to: 2 } as const;
  const { ending, fault } = await simulate(instantiate(counter("cuont")), options);
  expect(ending).toBe("fault");
  expect(fault?.message).toBe(misspelt);
});

test("a replay reports a misspelt field that a property reads", () => {
  const document = documentsOf(counter("count")).get("low")!;
  expect(() => replay(instantiate(counter("cuont")), document)).toThrow(misspelt);
});
