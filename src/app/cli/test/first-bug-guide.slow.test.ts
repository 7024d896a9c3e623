/** The commands of the page that need the last violation of their folder. `guides.slow.test.ts` runs the others, each in a new folder. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { folder, muchado } from "./fixtures/command.ts";
import { blocksOf, filesAfter } from "./fixtures/guide.ts";

test("the lease's violation is drawn, and no longer fails after the fix", async () => {
  const page = readFileSync(join(packageFolder, "docs/start/first-bug.md"), "utf8");
  const [show, replay] = [...page.matchAll(/^npx muchado (.*)$/gm)].map(([, words]) => words!.split(" "));
  const leases = filesAfter(blocksOf(page)).flatMap((files) => files["lease.ts"] ?? []);
  const cwd = folder({ "lease.ts": leases[0]! });
  await muchado(["check", "lease.ts"], { cwd });
  await muchado(show!, { cwd });
  expect(existsSync(join(cwd, "lease.html"))).toBe(true);

  writeFileSync(join(cwd, "lease.ts"), leases.at(-1)!);
  expect((await muchado(replay!, { cwd })).stdout).toMatch(/^no longer fails/);
});
