import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { folder, muchado } from "./fixtures/command.ts";
import { blocksOf } from "./fixtures/guide.ts";

/** The width of a column depends on the rows that an excerpt leaves out. */
const unpadded = (table: string): string[] => table.trim().replaceAll(/ +/g, " ").split("\n");

test("the rows that the README shows of the bundled models are those of their checks", async () => {
  const blocks = blocksOf(readFileSync(join(packageFolder, "README.md"), "utf8"));
  const excerpt = blocks.find(({ language }) => language === "text")!.text;
  const targets = [...excerpt.matchAll(/✓ (\S+)/g)].map(([, target]) => target!);
  const { stdout } = await muchado(["check", ...targets], { cwd: folder() });
  expect(unpadded(stdout)).toEqual(expect.arrayContaining(unpadded(excerpt)));
});
