import { describe, expect, it } from "vitest";
import { explore } from "../../../search/explore/explore.ts";
import { simulate } from "../../../search/simulate/simulate.ts";
import { judge } from "../../../verdicts/judge/judge.ts";
import { theoremsOf } from "../load.ts";
import { expectToEnd, instanceOf, mistakes, onAdo, onProtocol } from "./fixtures/broken-programs.ts";

it.each(Object.keys(mistakes) as (keyof typeof mistakes)[])(
  "%s stops the check with an error, wherever it occurs in the program",
  (mistake) => {
    expectToEnd(mistake, "L implements C", onAdo);
  },
);

it("A division by zero also ends the run of a program over a protocol", () => {
  expectToEnd("a division by zero", "always L c.n < 100", onProtocol);
});

describe("a mistake of the program", () => {
  it("is an error with its place if it is in a constant", () => {
    const source =
      "const K = 1 / 0;\nADO C { shared n : int := K; method get() { return n; } }\ntheorem t: always C n == 0 given clients = 1, each get(), times = 1;";
    expect(theoremsOf("wrong.ado", source)).toMatchObject({
      errors: [{ line: 1, column: 11, message: "this is divided by 0" }],
    });
  });

  const [loop, message] = mistakes["a loop that does not end"];

  it("ends a simulation, too", async () => {
    const instance = instanceOf(`${loop} return c.add(x)!;`, "L implements C", onAdo);
    const properties = instance.defaultProperties;
    const found = await simulate(instance, {
      properties,
      strategy: "mixed",
      steps: 9,
      seed: 1,
      from: 0,
      to: 9,
    });
    expect(found.fault?.message).toContain(message);
  });

  it("does not affect the run if no client reaches it", () => {
    const instance = instanceOf(`${loop} return c.add(x)!;`, "L implements C", onAdo.replace("| add(1)", ""));
    const properties = instance.defaultProperties;
    const told = { target: "t", workers: 1, seconds: 0, repeat: "", properties };
    expect(judge(instance, explore(instance), told)).toMatchObject({ verdict: "holds", vacuous: [] });
  });
});
