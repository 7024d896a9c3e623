import { describe, expect, test } from "vitest";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { findings } from "../../clients/etcd3/findings.ts";
import { check, outcome } from "../fixtures/check.ts";

const outcomeOf = (name: string) => outcome(check(findings.find((model) => model.name === `etcd3/${name}`)!));

test("a transaction of etcd3 commits twice", () => {
  expect(outcomeOf("commits-twice")).toBe("counted-once, 6 steps: a call has counted twice");
});

describe.skipIf(!isLong)("on etcd3", () => {
  const VIOLATIONS = {
    "nobody-elected": "elected-in-time, 12 steps",
    "elected-after-resign": "only-leader-leads, 13 steps",
    "missed-event": "calls-end, 6 steps",
    "unfenced-write": "only-holder-writes, 7 steps",
  };

  test.for(Object.entries(VIOLATIONS))("%s violates %s", ([name, violation]) => {
    expect(outcomeOf(name)).toContain(violation);
  });

  test.for(["commits-twice", ...Object.keys(VIOLATIONS)])("%s-avoided holds, and is not vacuous", (name) => {
    expect(outcomeOf(`${name}-avoided`)).toEqual(expect.any(Array));
  });
});
