import { describe, expect, test } from "vitest";
import { folder, muchado, PATIENCE } from "../../../../app/cli/test/fixtures/command.ts";
import { checkOnThisThread } from "../../../../app/runner/check-on-this-thread.ts";
import { model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { flag, range } from "../../../../modelling/schema/schema.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";

interface Variation {
  /** The largest size of a batch. A field with few values is tried with each of them. */
  readonly most?: number;
  readonly invariant?: string;
  readonly cut?: string;
  readonly dead?: string;
}

/** The size of a batch is chosen first and read last, later than the sampled walks get. It is reset to 0. */
const batches = ({ most = 8, invariant = "s.batches <= 300", cut = "count(s)", dead = "" }: Variation) => `
import { flag, model, range, system } from "muchado";

function count({ batch, length }) {
  let count = 0;
  for (let at = 0; at < length; at += batch) count++;
  return count;
}

export default model({
  name: "batches",
  about: "a log is cut into batches",
  bounds: {},
  system() {
    const state = { batch: range(0, ${most}), length: range(0, 1500), batches: range(0, 1500), isCut: flag() };
    return system(state, ({ action, always }) => ({
      init: action({ size: range(5, 6) }, (s, { size }) => void (s.batch = size)),
      actions: {
        append: action({}, (s) => s.length < 1500 && void s.length++),
        cut: action({}, (s) => {
          if (s.length < 1500 || s.isCut) return false;
          [s.batches, s.isCut] = [${cut}, true];
        }),
      },
      properties: { few: always((s) => ${invariant}) },
      ${dead}
    }));
  },
});
`;

const cwd = folder({
  "large.ts": batches({ most: 32 }),
  "small.ts": batches({}),
  "property.ts": batches({ cut: "0", invariant: "!s.isCut || count(s) <= 300" }),
  "declared.ts": batches({ dead: "dead: { batch: () => true }," }),
});
const check = (file: string) =>
  muchado(["check", file, "--reduce", "dead", "--quiet", "--verbose", "--step-seconds", PATIENCE], { cwd });

async function expectRestart(file: string): Promise<void> {
  const { stdout, exitCode } = await check(file);
  expect(stdout).toMatch(/^holds .* 3,004 states[\s\S]*wrong guesses cost one restart/);
  expect(exitCode).toBe(0);
}

/** @param isEarly whether a disabled action counts the batches in every state, so that the walks try other sizes */
async function expectToHoldInHand(isEarly: boolean): Promise<void> {
  const state = { batch: range(0, 8), length: range(0, 1500), isCut: flag() };
  const made = system(state, ({ action, always }) => ({
    init: action({ size: range(5, 6) }, (s, { size }) => {
      s.batch = size;
    }),
    actions: {
      append: action({}, (s) => s.length < 1500 && void s.length++),
      cut: action({}, (s) => {
        if (s.isCut || (!isEarly && s.length < 1500)) return false;
        const { batch, length } = s;
        let end = 0;
        while (end < length) end += batch;
        if (end < 1500) return false;
        s.isCut = true;
      }),
    },
    properties: { full: always((s) => !s.isCut || s.length > 1490) },
  }));
  const subject = model({ name: "batches", about: "a log is cut", bounds: {}, system: () => made });
  expect(await checkOnThisThread(subject, { reduce: "dead" })).toMatchObject({
    verdict: "holds",
    failure: null,
  });
}

describe("a loop that never ends once a dead value is reset", () => {
  test("refutes the rule as soon as a large field is read", () => expectRestart("large.ts"));

  // Each of these spends some seconds in the loop.
  const waiting: [string, () => Promise<void>][] = [
    ["refutes the rule for a small field", () => expectRestart("small.ts")],
    ["refutes the rule if it is in a property", () => expectRestart("property.ts")],
    ["refutes the rule in a model in hand", () => expectToHoldInHand(false)],
    ["does not stop the guessing of rules", () => expectToHoldInHand(true)],
    [
      "is blamed on the declaration, if there is one",
      async () => {
        const { stdout, exitCode } = await check("declared.ts");
        expect([exitCode, stdout]).toEqual([
          70,
          expect.stringContaining("correct the declaration for batch"),
        ]);
      },
    ],
  ];
  test.each(sampleOf(waiting, 1))("%s", (_, expectIt) => expectIt());
});
