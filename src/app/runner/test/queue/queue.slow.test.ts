import { describe, test } from "vitest";
import { counting, expectRefused, folder } from "../../../cli/test/fixtures/command.ts";
import { stranger } from "../fixtures/stranger.ts";

const cwd = folder({ "model.ts": counting() });

const placeOfStranger = stranger();

describe.concurrent("a queue", () => {
  test.each(["", "http://", "redis:"])("is refused if its address begins with %j", async (scheme) => {
    const address = scheme + placeOfStranger();
    const message = `--queue: it takes the address of a Redis server, such as redis://127.0.0.1:6379, and not ${JSON.stringify(address)}`;
    await expectRefused(["worker", "--queue", address], message, { cwd });
    await expectRefused(["simulate", "model.ts", "--queue", address], message, { cwd });
  });

  test.each([
    ["worker", /^say whom to work for: /],
    ["simulate model.ts --seed 1 --path 2 --queue", /^--queue shares runs with others, .* --path /],
    ["mutants two-phase-commit --queue", /^--queue needs --generate/],
    ["simulate model.ts --keep all --out a --queue", /^--queue shares runs with others, .* --keep /],
  ])("is refused with options that do not suit it: %s", (text, message) => {
    const words = text.split(" ");
    return expectRefused(
      words.at(-1) === "--queue" ? [...words, `redis://${placeOfStranger()}`] : words,
      message,
      {
        cwd,
      },
    );
  });
});
