import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { counting, folder, muchado } from "../fixtures/command.ts";

type Files = { readonly [name: string]: string };

/** Watches targets. Each turn waits for some output, and then saves files; after the last one the command is interrupted. */
async function expectTurns(
  targets: readonly string[],
  files: Files,
  turns: [awaited: RegExp, saved?: Files][],
): Promise<void> {
  const cwd = folder(files);
  const { exitCode } = await muchado(["check", ...targets, "--watch", "--quiet"], {
    cwd,
    meanwhile(child) {
      onTestFinished(() => void child.kill());
      let output = "";
      const hear = (text: string): void => {
        output += text;
        if (!turns[0]?.[0].test(output)) return;
        output = "";
        for (const [name, text] of Object.entries(turns.shift()![1] ?? {}))
          writeFileSync(join(cwd, name), text);
        if (turns.length === 0) child.kill("SIGINT");
      };
      child.stdout!.on("data", hear);
      child.stderr!.on("data", hear);
    },
  });
  expect([turns, exitCode]).toEqual([[], 130]);
}

const below = (limit: string, first = ""): string =>
  counting({ first, properties: `low: always((s) => s.hands.get(0) < ${limit})` });

test("--watch checks all files again that are saved together", () =>
  expectTurns(["a.ts", "b.ts"], { "a.ts": below("9"), "b.ts": below("9") }, [
    [/holds b\.ts/, { "a.ts": below("1"), "b.ts": below("1") }],
    [/^(?=.*violated a\.ts)(?=.*violated b\.ts)/s],
  ]));

test("--watch notices an import that was missing or wrong from the start", () =>
  expectTurns(["a.ts"], { "a.ts": below("LIMIT", 'import { LIMIT } from "./limit.js";') }, [
    [/Could not resolve/, { "limit.ts": "export const LIMIT =" }],
    [/limit\.ts:1:/, { "limit.ts": "export const LIMIT = 9;" }],
    [/holds a\.ts/],
  ]));

test("--watch still checks the requested bounds after a violation at the smallest bounds", () =>
  expectTurns(["a.ts"], { "a.ts": below("top * top") }, [
    [/violated a\.ts \(top=1\).*holds a\.ts \(top=3\)/s],
  ]));
