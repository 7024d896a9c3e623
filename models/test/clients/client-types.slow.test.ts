/** The build leaves out the code of clients, since `npm ci` installs no SDK. This checks its types against the pinned packages. */

import { spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../../src/app/cli/test/fixtures/command.ts";
import { installLockedPackages } from "../../../src/systems/clients/hosts/install-packages.ts";
import { filesIn, read, root } from "../../../src/test/fixtures/source-files.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";

test.skipIf(!isLong)("the code of the bundled clients has no type error", () => {
  const models = filesIn("models", ".ts");
  const files = models.filter((file) => file.endsWith(".client.ts"));
  const compilerOptions = {
    ...JSON.parse(read("tsconfig.json")).compilerOptions,
    noEmit: true,
    incremental: false,
    tsBuildInfoFile: undefined,
    typeRoots: [join(root, "node_modules/@types")],
    paths: { "muchado/clients": [join(root, "dist/src/systems/clients/clients.d.ts")] },
  };
  // The compiler looks for packages above each file, so the files are copied to where the installed ones are found.
  const cwd = folder({
    ...Object.fromEntries(models.map((file) => [file, read(file)])),
    "package.json": JSON.stringify({ type: "module" }),
    "tsconfig.json": JSON.stringify({ compilerOptions, files }),
  });
  const packages = installLockedPackages(join(root, "models/clients/packages.lock.json"));
  symlinkSync(packages, join(cwd, "node_modules"), "junction");
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout } = spawnSync(process.execPath, [compiler], { cwd, encoding: "utf8" });
  expect(files).toContain("models/clients/powertools-js/pay.client.ts");
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
