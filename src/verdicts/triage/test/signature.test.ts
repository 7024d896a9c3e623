import * as fc from "fast-check";
import { expect, test } from "vitest";
import { testForAll } from "../../../test/fixtures/for-all.ts";
import {
  matchesAnySignature,
  normalizeExceptionText,
  normalizeViolationReason,
  propertyOfViolationId,
  violationId,
} from "../signature.ts";

test.for([
  ["n1 failed: Error: no entry 7 at log.ts:12", "n3 failed: Error: no entry 19 at log.ts:40"],
  [
    "n2 failed: panic: tocommit(4) of [1 2] at raft.go:9",
    "n1 failed: panic: tocommit(5) of [1 2 3] at raft.go:10",
  ],
  [
    "n1 failed: bad pointer 0xc000a4 from n2 at src/a.rs:3:14",
    "n2 failed: bad pointer 0x1f from n1 at src/a.rs:4:1",
  ],
] as const)("an exception keeps its signature with other nodes, values and lines: %s", ([one, other]) => {
  expect(normalizeExceptionText(one).exception).toBe(normalizeExceptionText(other).exception);
  expect(normalizeExceptionText(one).lines).not.toBe(normalizeExceptionText(other).lines);
});

test.for([
  ["Error: broken at log.ts:1", "Error: broken at disk.ts:1"],
  ["Error: broken at v1.go:1", "Error: broken at v2.go:1"],
  ["TypeError: no (reading 'term') at a.js:1", "TypeError: no (reading 'index') at a.js:1"],
] as const)("signatures of exceptions differ by their files and words: %s", ([one, other]) => {
  expect(normalizeExceptionText(one).exception).not.toBe(normalizeExceptionText(other).exception);
});

test("a violation's signature keeps the words of its reason, and drops the values and node names", () => {
  expect(normalizeViolationReason('[1:["write",2]] is held only by n1')).toEqual({
    reason: "is held only by",
  });
  expect(normalizeViolationReason("[1:r1, 2:r2] is held only by n1, n2 and n4")).toEqual({
    reason: "is held only by",
  });
  expect(normalizeViolationReason("PullPre: parent (0,0) < committed (1,1)")).toEqual({
    reason: "PullPre parent committed",
  });
  expect(normalizeViolationReason("no order explains it: c1 [read] = null")).toEqual({
    reason: "no order explains it",
  });
});

test.for([
  ["n1: term went back", "n1: log shrank"],
  ["account 2: overdrawn", "account 2: frozen"],
  ["The stock is negative.", "The stock is oversold."],
  ["commit_index went back", "last_applied went back"],
  ["log.length is too large", "queue.length is too large"],
] as const)("signatures differ if reasons differ after a label, or by any word: %s", ([one, other]) => {
  expect(normalizeViolationReason(one)).not.toEqual(normalizeViolationReason(other));
});

test("a violation matches a known violation if it costs at least as much, or by property if it has no signature", () => {
  const known = { property: "safe", needs: ["crash"], cost: 2 };
  expect([1, 2, 3].map((cost) => matchesAnySignature({ ...known, cost }, [known]))).toEqual([
    false,
    true,
    true,
  ]);
  expect([
    matchesAnySignature({ property: "safe" }, [known]),
    matchesAnySignature(known, [{ property: "safe" }]),
  ]).toEqual([true, false]);
});

const anyText = fc.string({ unit: fc.constantFrom(...'[]{}()":;., \n-0xn1aé') });

testForAll([anyText, anyText], { seed: 1 })("any text gives a signature of one line", (property, why) => {
  const signature = {
    property,
    ...normalizeViolationReason(why),
    exception: normalizeExceptionText(why).exception,
  };
  expect(`${signature.reason}${signature.exception}`).not.toContain("\n");
  expect(propertyOfViolationId(violationId(signature))).toBe(property);
});
