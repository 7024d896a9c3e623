import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { afterAll, describe, expect, test } from "vitest";
import { array, check, model, node, range, system } from "../../../index.ts";
import "../vitest.ts";

/** Hands that count up to `top`; they are said to stay below `limit`. */
const hands = model({
  name: "hands",
  about: "two hands that count",
  theorem: "no hand goes too far",
  bounds: {
    top: { default: 2, min: 1, max: 9, about: "how far they count" },
    limit: { default: 2, min: 1, max: 9, about: "how far they should" },
  },
  system({ top, limit }) {
    const hand = node(2, "h");
    return system({ hands: array(hand, range(0, top)) }, ({ action, fault, always, sometimes }) => ({
      actions: {
        count: action({ hand }, (s, { hand }) => {
          if (s.hands.get(hand) === top) return false;
          s.hands.set(hand, s.hands.get(hand) + 1);
        }),
      },
      faults: {
        drop: fault({ hand }, (s, { hand }) => {
          if (s.hands.get(hand) === 0) return false;
          s.hands.set(hand, 0);
        }),
      },
      properties: {
        low: always((s) => s.hands.get(0) <= limit || `${s.hands.get(0)} is too far`),
        even: sometimes((s) => s.hands.get(0) === s.hands.get(1)),
      },
      extraProperties: { third: sometimes((s) => s.hands.get(0) === 3) },
    }));
  },
});

describe("a model object passed to check()", () => {
  test("is checked within the bounds and faults that are given", async () => {
    const result = await check(hands, { faults: { drop: 0 } });
    expect(result).toHold();
    expect(result.holds).toBe(true);
    expect(result).toMatchObject({ states: 9, theorem: "no hand goes too far", faults: { drop: 0 } });
    expect((await check(hands, { faults: { drop: 0 }, reduce: "symmetry" })).states).toBe(6);
  });

  test("has a counterexample that prints itself, with the call that repeats it", async () => {
    const result = await check(hands, { bounds: { limit: 1 } });
    expect(result.counterexample).toMatchObject({ name: "low", why: "2 is too far" });
    expect(result.counterexample?.trace?.steps.map(({ label }) => label)).toEqual([
      "count(hand: h1)",
      "count(hand: h1)",
    ]);
    expect(inspect(result)).toBe(`${result}`);
    expect(`${result}`).toContain(`
  low: 2 is too far
  0  first state
  1  count(hand: h1)
       hands[h1]: 0 → 1
  2  count(hand: h1)
       hands[h1]: 1 → 2
  repeat: check(model, { bounds: { top: 2, limit: 1 }, faults: { drop: 1 } })
`);
  });

  test("is inconclusive where a limit is met first", async () => {
    expect(await check(hands, { maxStates: 2 })).toMatchObject({ verdict: "inconclusive", limit: "states" });
  });

  test.each<object>([
    { maxStates: Number.NaN },
    { maxDepth: -1 },
    { maxSeconds: "1s" },
    { maxBytes: "4G" },
    { properties: "low" },
    { bounds: 3 },
    { all: "false" },
    { workers: 4 },
    { signal: AbortSignal.abort() },
  ])("is refused with the invalid option %o", async (options) => {
    await expect(check(hands, options)).rejects.toThrow(`check: ${Object.keys(options)[0]} `);
  });

  test("gets an error that says what is wrong with the options", async () => {
    // @ts-expect-error: a bound that the model does not have
    await expect(check(hands, { bounds: { tops: 1 } })).rejects.toThrow('hands has no bound "tops"');
    // @ts-expect-error: an option that there is not
    await expect(check(hands, { maxState: 1 })).rejects.toThrow("did you mean `maxStates`?");
    await expect(check(hands, { properties: ["lo"] })).rejects.toThrow("did you mean `low`?");
    // @ts-expect-error: what is no model
    await expect(check({})).rejects.toThrow("check takes a model");
  });
});

describe("a model file", () => {
  const folder = mkdtempSync(join(tmpdir(), "muchado-embed-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const url = pathToFileURL(join(folder, "store.ado"));
  writeFileSync(
    url,
    `ADO Register {
  shared value : int := 0;
  method write(v) { this.value := v; }
}
theorem few: always Register value < 2 given clients = 1, each write(1), times = 1;
theorem none: always Register value == 0 given clients = 1, each write(1), times = 1;
`,
  );

  test("is checked in a child process, and the URL's fragment selects the model", async () => {
    const named = (name: string): URL => new URL(`#${name}`, url);
    const [few, none] = await Promise.all([check(named("few")), check(named("none"))]);
    expect(few).toHold();
    expect(none).toViolate("always");
    expect(`${none}`).toContain("repeat: muchado check ");
  });

  test("that cannot be checked is refused with what the command line says", async () => {
    await expect(check("no-such-model.ts")).rejects.toThrow("no-such-model.ts: there is no such file");
    await expect(check(url, { signal: AbortSignal.abort() })).rejects.toThrow("abort");
  });
});

describe("a test", () => {
  test("that expects a model to hold fails with the trace", async () => {
    const result = await check(hands, { bounds: { limit: 1 } });
    expect(() => expect(result).toHold()).toThrow(`${result}`);
    expect(() => expect(result).not.toViolate("low")).toThrow("expected low to hold");
  });

  test("fails on an inconclusive or vacuous result, whatever it expects", async () => {
    const cut = await check(hands, { maxStates: 2 });
    const vacuous = await check(hands, { properties: ["low", "third"] });
    for (const result of [cut, vacuous]) {
      expect(result.holds).toBe(false);
      expect(() => expect(result).toHold()).toThrow();
      expect(() => expect(result).not.toHold()).toThrow("expected a violation");
      expect(() => expect(result).toViolate()).toThrow();
      expect(() => expect(result).not.toViolate()).toThrow();
      expect(() => expect(result).not.toViolate("low")).toThrow("expected low to hold");
    }
    expect(() => expect(cut).toViolate("high")).toThrow("checked were low, even");
    expect(() => expect(check(hands)).toHold()).toThrow("await");
  });
});
