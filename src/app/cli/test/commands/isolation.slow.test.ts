import { describe, expect, test } from "vitest";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { expectRefused, folder, muchado } from "../fixtures/command.ts";
import { late } from "../fixtures/histories.ts";

describe("muchado linearize --consistency", () => {
  test("accepts a history without invocation events, unless the isolation level depends on real time", async () => {
    const skew = `{:type :ok, :value [[:append :x 1] [:r :y nil]]}
{:type :ok, :value [[:append :y 1] [:r :x nil]]}`;
    const surroundings = { cwd: folder({ "skew.edn": skew }) };
    const judged = async (level: string): Promise<unknown> =>
      (await muchado(["linearize", "skew.edn", "--consistency", level], surroundings)).exitCode;
    expect([await judged("serializable"), await judged("snapshot")]).toEqual([1, 0]);
    const strict = ["linearize", "skew.edn", "--consistency", "strict-serializable"];
    await expectRefused(strict, /^skew\.edn:1:1: an event without a process; /, surroundings);
  });

  test("judges several histories, and counts them", async () => {
    const cwd = folder({ "late.edn": late, "broken.edn": "{:process" });
    const words = ["linearize", ".", "--consistency", "strict-serializable"];
    const { stdout, exitCode } = await muchado(words, { cwd });
    expect(stdout).toMatch(/\n2 histories: 1 violated, 1 unreadable\n$/);
    expect(exitCode).toBe(64);
    const json = JSON.parse((await muchado([...words, "--json"], { cwd })).stdout);
    expect(schemaErrors("linearize", json)).toBeNull();
  });

  test.for([
    [
      "serializable --spec register",
      "--spec register goes with --consistency linearizable; leave it out for transactions",
    ],
    ["snapshot --max-memory 1G", /^--max-memory goes with --consistency linearizable; /],
    ["linearizable", /^say what the history is compared with/],
  ] as const)("refuses %s", async ([typed, message]) => {
    const cwd = folder({ "late.edn": late });
    await expectRefused(["linearize", "late.edn", "--consistency", ...typed.split(" ")], message, { cwd });
  });
});
