import { execFileSync } from "node:child_process";
import { chmodSync } from "node:fs";
import { totalmem } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { folder } from "../../cli/test/fixtures/command.ts";

/** Each proof reserves 5 GiB for its search. The program has a process of its own, since the tests collect their garbage. */
const PROGRAM = `
import { model, node, prove, system } from ${JSON.stringify(new URL("../../../index.js", import.meta.url).href)};

const tiny = model({
  name: "tiny",
  about: "one field",
  bounds: { n: { default: 2, min: 1, max: 4, about: "nodes" } },
  system: ({ n }) =>
    system({ at: node(n) }, ({ action, always }) => ({
      actions: { go: action({ to: node(n) }, (s, { to }) => void (s.at = to)) },
      properties: { inside: always((s) => s.at < n) },
    })),
});

const results = [];
let maxBytes = 0;
for (let i = 0; i < 14; i++) {
  results.push(await prove(tiny, { solver: "./undecided", workers: 1 }));
  maxBytes = Math.max(maxBytes, process.memoryUsage().arrayBuffers);
}
console.log(JSON.stringify({ failures: results.flatMap(({ failure }) => failure ?? []), maxBytes }));
`;

const SOLVER =
  '#!/bin/sh\n[ "$1" = --version ] && echo "Z3 version 0" && exit\ncat >/dev/null\necho unknown\n';

test.runIf(isLong)(
  "many proofs in one process free their reserved memory, so each can start its solver",
  () => {
    const cwd = folder({ "proofs.mjs": PROGRAM, undecided: SOLVER });
    chmodSync(join(cwd, "undecided"), 0o755);
    const env = { ...process.env, XDG_CACHE_HOME: folder() };
    const printed = execFileSync(process.execPath, ["proofs.mjs"], { cwd, env, encoding: "utf8" });
    const { failures, maxBytes } = JSON.parse(printed);
    expect(failures).toEqual([]);
    expect(maxBytes).toBeLessThan(totalmem() / 4);
  },
);
