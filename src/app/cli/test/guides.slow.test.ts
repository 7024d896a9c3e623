import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageFolder } from "../../../modelling/model/stack.ts";
import { lacksJava } from "../../../systems/nodes/hosts/java/test/fixtures/java.ts";
import { lacksPip, lacksPython } from "../../../systems/nodes/hosts/python/test/fixtures/python.ts";
import { lacksCargo } from "../../../systems/nodes/test/fixtures/cargo.ts";
import { lacksGo } from "../../../systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../test/fixtures/tiers.ts";
import { blocksOf, hasCommands, MANUAL_PAGES, replayed } from "./fixtures/guide.ts";

/** For each page that needs a compiler, whether this machine lacks it. */
const LACKS_COMPILER: { readonly [page: string]: boolean } = {
  "docs/how-to/go.md": lacksGo,
  "docs/how-to/java.md": lacksJava,
  "docs/how-to/python.md": lacksPython,
  "docs/how-to/python-clients.md": lacksPip,
  "docs/findings/python-traps.md": lacksPip,
  "docs/how-to/rust.md": lacksCargo,
};

/** For each page whose further examples take long, the heading from which only the long tier runs its commands. */
const LONG_FROM: { readonly [page: string]: string } = {
  "docs/tutorials/client.md": "## Check a published package",
  "docs/how-to/python-clients.md": "## Find the bug",
  "docs/findings/python-traps.md": "## PynamoDB",
};

const read = (page: string): string => readFileSync(join(packageFolder, page), "utf8");

test.for(MANUAL_PAGES.filter((page) => hasCommands(blocksOf(read(page)))))(
  "%s shows what its commands print; `vitest -u` has it show what they print now",
  async (page, { skip }) => {
    skip(LACKS_COMPILER[page] === true);
    const text = read(page);
    const heading = isLong ? undefined : LONG_FROM[page];
    const end = heading === undefined ? text.length : text.indexOf(heading);
    const current = (await replayed(text.slice(0, end))) + text.slice(end);
    await expect(current).toMatchFileSnapshot(join(packageFolder, page));
  },
);
