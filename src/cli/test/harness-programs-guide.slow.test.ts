import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { replayed } from "./fixtures/guide.ts";

const lacksPython = spawnSync("python3", ["--version"]).status !== 0;

test.skipIf(lacksPython)(
  "docs/harness-programs.md shows what its commands print; `vitest -u` updates it",
  async () => {
    const path = fileURLToPath(new URL("../../../../docs/harness-programs.md", import.meta.url));
    await expect(await replayed(readFileSync(path, "utf8"))).toMatchFileSnapshot(path);
  },
);
