import { describe, expect, test } from "vitest";
import { expectRefused, muchado } from "../fixtures/command.ts";
import { traceFolder } from "../fixtures/traces.ts";

const { cwd } = await traceFolder();

describe.concurrent("muchado show", () => {
  test("prints each step with its node and changed fields, the same for a binary and a JSON trace", async () => {
    const [binary, json] = await Promise.all(
      ["t.trace", "t.json"].map((file) => muchado(["show", file], { cwd })),
    );
    expect(binary!.stdout.split("\n")).toEqual([
      "violated model.ts (top=3), after 2 steps",
      "  small: h2 went\\u{1b}[2J too far",
      "  0  first state",
      "  1  h2: count(hand: h2)",
      "       hands[h2]: 0 → 1",
      "  2  h2: count(hand: h2)",
      "       hands[h2]: 1 → 2",
      "       ✗ small: h2 went\\u{1b}[2J too far",
      "  repeat: muchado check model.ts --bound top=3",
      "  replay: muchado replay t.trace",
      "",
    ]);
    expect(json!.stdout).toBe(binary!.stdout.replace("t.trace", "t.json"));
    expect([binary!.exitCode, json!.exitCode]).toEqual([0, 0]);
  });
});

describe.concurrent("muchado replay", () => {
  test("exits with 1 where the model still fails", async () => {
    const { exitCode, stdout } = await muchado(["replay", "t.trace"], { cwd });
    expect(stdout.split("\n")).toEqual([
      "still fails: model.ts (top=3), at step 2",
      "  small: h2 went\\u{1b}[2J too far",
      "  0  first state",
      "  1  count(hand: h2)",
      "       hands[h2]: 0 → 1",
      "  2  count(hand: h2)",
      "       hands[h2]: 1 → 2",
      "",
    ]);
    expect(exitCode).toBe(1);
  });
});

test("a file that is not a trace is refused in one line", async () => {
  await expectRefused(["show", "model.ts"], /^model\.ts: not a trace; /, { cwd });
});
