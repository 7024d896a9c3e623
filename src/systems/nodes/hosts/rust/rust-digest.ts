/**
 * Computes the digest of a harness in Rust. `cfg` selects other modules and dependencies on each platform, so it covers the
 * sources of the local crates for all platforms. The lock file stands for the other crates.
 */

import { dirname, join, sep } from "node:path";
import { isEditorOrOsJunkFile, portableFilesDigest } from "../../../../base/toolchain/source-digest.ts";
import { registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { digestOfBuildInputs, sourceFilesBelow } from "../process/toolchain.ts";
import type { Cargo, CargoArtifact, CargoPackage } from "./cargo.ts";

/** What Cargo has built on this platform. */
export interface BuiltCrate {
  readonly folder: string;
  /** The local files that it has read. */
  readonly files: readonly string[];
  /** The crates that come from folders. */
  readonly locals: readonly Pick<CargoArtifact, "manifest_path" | "target" | "executable">[];
  /** The options that tell Cargo what to build. */
  readonly choice: readonly string[];
}

/** Muchado's own crate is part of the engine, which digests do not cover. */
const OWN_CRATE = /^muchado[-_]node$/;

/** Also offers the digest that the releases had, which covered just `files`. */
export function digestOfCrate(cargo: Pick<Cargo, "packagesAt">, built: BuiltCrate): string {
  const { folder, files, locals, choice } = built;
  const kit = locals.find(({ target }) => OWN_CRATE.test(target.name));
  const kitFolder = kit && dirname(kit.manifest_path);
  const isOfKit = (file: string): boolean => kitFolder !== undefined && file.startsWith(kitFolder + sep);
  const users = locals.filter((one) => one !== kit);
  const packages = packagesFrom(cargo, users);
  const roots = [
    ...users.flatMap(({ executable, target }) => (executable === null ? [] : target.src_path)),
    ...packages.flatMap(({ targets }) => targets.filter(isLibrary).map((one) => one.src_path)),
  ];
  const scripts = packages.flatMap(({ targets }) => targets.filter(isScript).map((one) => one.src_path));
  const all = [
    ...files,
    ...packages.map((one) => one.manifest_path),
    ...scripts,
    ...roots.flatMap(modulesBeside),
  ];
  const sources = all.filter((file) => !isOfKit(file) && !isEditorOrOsJunkFile(file));
  const digest = portableFilesDigest(folder, sources, choice);
  registerLegacyDigests(digest, () => formerDigests(built, kitFolder));
  return digest;
}

/** The packages of these crates, and those in folders that they depend on for any platform. */
function packagesFrom(cargo: Pick<Cargo, "packagesAt">, crates: BuiltCrate["locals"]): CargoPackage[] {
  const manifests = new Set(crates.map((one) => one.manifest_path));
  const known: CargoPackage[] = [];
  const found: CargoPackage[] = [];
  for (const manifest of manifests) {
    const isIt = (one: CargoPackage): boolean => one.manifest_path === manifest;
    if (!known.some(isIt)) known.push(...cargo.packagesAt(manifest));
    const one = known.find(isIt);
    if (one === undefined) continue;
    found.push(one);
    for (const { name, kind, path } of one.dependencies)
      if (path !== undefined && kind !== "dev" && !OWN_CRATE.test(name))
        manifests.add(join(path, "Cargo.toml"));
  }
  return found;
}

const isLibrary = ({ kind }: CargoArtifact["target"]): boolean =>
  kind.some((one) => /lib$|^proc-macro$/.test(one));
const isScript = ({ kind }: CargoArtifact["target"]): boolean => kind.includes("custom-build");

/** The files that may be modules of the crate with this root. Those in `bin` are other programs. */
function modulesBeside(root: string): string[] {
  const programs = join(dirname(root), "bin") + sep;
  return sourceFilesBelow(dirname(root)).filter((file) => file.endsWith(".rs") && !file.startsWith(programs));
}

/** The hashes that the releases had for the files of Muchado's own crate. */
const RELEASED_HASHES = {
  "Cargo.toml": "af3ecbfb0d67143befb1c40133b405a1e3f856893f03c256e44c273b03cc781e",
  "src/lib.rs": "4d263e8995a560888bddb1efce04b38509b22e3f9c49d17051cc6575f954605b",
  "src/panics.rs": "b38a6673b6402ef79b0bdb9127eb7de05786aca925f6a18372f7565085243d0b",
  "src/serve.rs": "c6b2fda6f77ea737f92d42d3738994c23f7487b126543bf401fa46b8a2bdefb6",
  "src/dump.rs": "e72e86689a68970b304e687ec1f7dbe7ad85fd7d51496e19fb55cd72596f12bb",
  "src/node.rs": "62daf0e3a922c151ffdf155807a8fc060b05f86f1de71fea9a748fcf6ad585f3",
  "src/read.rs": "63cb6f7f9ee97607d0d695dd3f71446b5e229afdde7f10f042cdf0fb23dedd53",
  "src/replay.rs": "3b0dbf48f83f9cb92bd0d8b86b5ace56897b4d15872277a55ba96db0b24605f2",
  "src/world.rs": "4b040c0d3b0b8fd802d2e31782831dd596f796da3afc093d0fe64a64ce7d1642",
};

/** Where a harness reached the crate through a link, the releases hashed its files as they were. */
function formerDigests({ folder, files, choice }: BuiltCrate, kitFolder: string | undefined): string[] {
  const plain = digestOfBuildInputs(folder, files, choice);
  if (kitFolder === undefined) return [plain];
  const hashes = new Map(
    Object.entries(RELEASED_HASHES).map(([name, hash]) => [join(kitFolder, name), hash]),
  );
  // The crate has gained files since.
  const released = files.filter((file) => !file.startsWith(kitFolder + sep) || hashes.has(file));
  return [digestOfBuildInputs(folder, released, choice, hashes), plain];
}
