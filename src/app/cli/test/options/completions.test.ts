import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { model, system } from "../../../../index.ts";
import { shellCompletions } from "../../options/completions.ts";
import { folder, launcher, muchado } from "../fixtures/command.ts";

const lamp = model({
  name: "lamp",
  about: "a lamp",
  bounds: {},
  system: () => system({}, () => ({ actions: {} })),
});
const load = async () => [{ kind: "protocol" as const, model: lamp, reference: { module: "", export: "" } }];

describe("a shell completes", () => {
  test.each([
    ["", expect.arrayContaining(["check", "completion"])],
    ["ch", expect.arrayContaining(["check"])],
    ["check ", ["lamp"]],
    ["check --re", expect.arrayContaining(["--reduce", "--resume"])],
    ["check --out ", []],
    ["check --json ", ["lamp"]],
    ["show ", []],
  ])("%j with the words that are valid at that position", async (line, expected) => {
    expect(await shellCompletions(line.split(" "), load)).toEqual(expected);
  });
});

test("bash completes the word before the cursor", async () => {
  const { stdout: script } = await muchado(["completion"], {
    cwd: folder(),
    environment: { SHELL: "/bin/bash" },
  });
  const line = `muchado() { ${JSON.stringify(process.execPath)} ${JSON.stringify(launcher)} "$@"; }
    ${script}
    COMP_WORDS=(muchado check --re two); COMP_CWORD=2; _muchado; echo "\${COMPREPLY[@]}"`;
  expect(spawnSync("bash", ["-c", line], { encoding: "utf8" })).toMatchObject({
    stdout: "--reduce --resume\n",
  });
});
