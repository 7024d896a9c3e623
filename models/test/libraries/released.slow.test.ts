/**
 * Released certificates of bundled libraries must pass. `results/released/libraries` has the digests that each release gave
 * to the harnesses, each with the targets that ran it.
 */

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { folder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import { alternativeCertifiedDigests } from "../../../src/app/runner/old-formats/edited-harnesses.ts";
import { getOrCreate } from "../../../src/base/get-or-create.ts";
import { type CatalogEntry, instantiate } from "../../../src/index.ts";
import { foreignCodeDigestsIn } from "../../../src/modelling/model/foreign-code.ts";
import { packageFolder } from "../../../src/modelling/model/stack.ts";
import { lacksJava, lacksMaven } from "../../../src/systems/nodes/hosts/java/test/fixtures/java.ts";
import { sourceFilesBelow } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { lacksPip } from "../../../src/systems/nodes/hosts/python/test/fixtures/python.ts";
import { Cargo } from "../../../src/systems/nodes/hosts/rust/cargo.ts";
import { digestOfCrate } from "../../../src/systems/nodes/hosts/rust/rust-digest.ts";
import { lacksCargo } from "../../../src/systems/nodes/test/fixtures/cargo.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong, sampleOf } from "../../../src/test/fixtures/tiers.ts";
import { loadCatalog } from "../../all.ts";
import { STRUCTS } from "../../libraries/omnipaxos/omnipaxos.ts";

const released = join(packageFolder, "results/released/libraries");
const config: { runs: { target: string }[] } = JSON.parse(
  readFileSync(join(released, "3383f2e/muchado.config.json"), "utf8"),
);
const catalog = await loadCatalog();

/** Each released digest, with the first target that had it and still has that revision. */
const harnesses = readdirSync(released)
  .filter((file) => file.endsWith(".json"))
  .flatMap((file) => {
    const targets: { [digest: string]: string[] } = JSON.parse(readFileSync(join(released, file), "utf8"));
    return Object.entries(targets).flatMap(([digest, identities]) => {
      const target = catalog.find(({ reference }) => identities.includes(reference.identity ?? ""));
      // A mutant that has a build of its own differs from its harness only by a replacement.
      const isVariant = identities.length === 1 && target?.mutant !== undefined;
      return target === undefined || (isVariant && !isLong)
        ? []
        : { name: target.model.name, file, target, digest };
    });
  });

const IS_SKIPPED: { readonly [library: string]: boolean } = {
  "etcd-raft": lacksGo,
  "hashicorp-raft": lacksGo,
  microraft: lacksJava || lacksMaven,
  omnipaxos: lacksCargo,
  pysyncobj: lacksPip,
  "raft-rs": lacksCargo,
};

/** The folders of the harnesses in Rust with their options to Cargo, by the first targets that run them. */
const CRATES: { readonly [target: string]: readonly [folder: string, ...choice: string[]] } = {
  "raft-rs": ["raft-rs"],
  "raft-rs/read-removed-leader": ["raft-rs/deployed"],
  omnipaxos: ["omnipaxos", "--features=dump", JSON.stringify(["omnipaxos", STRUCTS])],
};

/** A build takes minutes, so this lists the files that Cargo would read. The long tier asks Cargo. */
function digestWithoutBuild(path: string, choice: readonly string[]): string {
  const folder = join(packageFolder, "models/libraries", path);
  const crates = [folder, join(packageFolder, "harness/rust")];
  const manifests = crates.map((crate) => join(crate, "Cargo.toml"));
  const sources = crates.flatMap((crate) => sourceFilesBelow(join(crate, "src")));
  const files = [join(folder, "Cargo.lock"), ...manifests, ...sources].sort();
  const cargo = new Cargo(folder, []);
  const locals = manifests.map((manifest) => ({
    manifest_path: manifest,
    target: cargo.packagesAt(manifest)[0]!.targets[0]!,
    executable: manifest === manifests[0] ? "harness" : null,
  }));
  return digestOfCrate(cargo, { folder, files, locals, choice });
}

const digests = new Map<string, string>();

function digestOf({ model, mutant }: CatalogEntry): string {
  const [crate, ...choice] = CRATES[model.name] ?? [];
  return getOrCreate(digests, model.name, () =>
    crate === undefined || isLong
      ? foreignCodeDigestsIn(instantiate(model, mutant?.at.bounds, mutant?.at.faults).root)[0]!
      : digestWithoutBuild(crate, choice),
  );
}

describe("a released certificate", () => {
  // The digest of PySyncObj covers the optional packages that it finds.
  beforeAll(() => {
    if (lacksPip) return;
    const empty = folder();
    execFileSync("python3", ["-m", "venv", empty]);
    vi.stubEnv("VIRTUAL_ENV", empty);
  });

  test.for(harnesses)("of $name may have the digest in $file", ({ name, target, digest }, { skip }) => {
    skip(IS_SKIPPED[name.split("/")[0]!] ?? false);
    const today = digestOf(target);
    const advice = `if its steps are as they were, put ${today} into edited-harnesses.json; otherwise raise its revision`;
    expect([today, ...alternativeCertifiedDigests(today)], advice).toContain(digest);
  });

  test.for(sampleOf(config.runs, 1))(
    "of $target, written by 3383f2e, passes a new search",
    async (run, { skip }) => {
      skip(IS_SKIPPED[run.target] ?? false);
      const certificates = join(released, "3383f2e/certificates");
      const name = readdirSync(certificates).find((file) => file.startsWith(run.target))!;
      const cwd = folder({
        "muchado.config.json": JSON.stringify({ ...config, runs: [run] }),
        [`certificates/${name}`]: readFileSync(join(certificates, name), "utf8"),
      });
      const { stdout, exitCode } = await muchado(["ci", "--json", "--quiet", "--workers", "1"], { cwd });
      expect([exitCode, JSON.parse(stdout).gates]).toEqual([0, []]);
    },
  );
});
