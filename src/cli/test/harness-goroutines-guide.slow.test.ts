import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { packageFolder } from "../../model/stack.ts";
import { lacksGo } from "../../nodes/test/process/fixtures/go.ts";
import { replayed } from "./fixtures/guide.ts";

test.skipIf(lacksGo)(
  "docs/harness-goroutines.md shows what its command prints; `vitest -u` updates it",
  async () => {
    const path = fileURLToPath(new URL("../../../../docs/harness-goroutines.md", import.meta.url));
    // The folder in which the command runs has no packages.
    const [installed, here] = ["./node_modules/muchado/harness/go", join(packageFolder, "harness", "go")];
    const page = await replayed(readFileSync(path, "utf8").replace(installed, here));
    await expect(page.replace(here, installed)).toMatchFileSnapshot(path);
  },
);
