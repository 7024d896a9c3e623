/**
 * Runs nodes in a Rust program that is written with the crate in `harness/rust`.
 *
 * `cargo.ts` builds the program with overflow checks and debug assertions, and `rust-digest.ts` computes the digest for certificates.
 * `derive-debug.ts` opens published crates to dumps. A `ChildProcessHost` runs the executable.
 */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { type Host, HostError } from "../host.ts";
import { cacheExecutable, isNativeLibraryPath } from "../process/executables.ts";
import { type BuiltProgram, ChildProcessHost } from "../process/program-host.ts";
import {
  digestOfBuildInputs,
  oncePerRun,
  requireFolderPath,
  sourceFilesBelow,
} from "../process/toolchain.ts";
import { Cargo, type CargoArtifact } from "./cargo.ts";
import {
  copyCratesDerivingDebug,
  type DeriveDebugTypesByCrate,
  requireDeriveDebugOption,
} from "./derive-debug.ts";
import { digestOfCrate } from "./rust-digest.ts";

/** The options of `rustProgram`. */
export interface RustProgramOptions {
  /** The folder with the harness's `Cargo.toml`. */
  readonly folder: string | URL;
  /** The name of the binary, if the package has several. */
  readonly bin?: string;
  /** The package's features to turn on. */
  readonly features?: readonly string[];
  /** Structs of published crates that get `#[derive(Debug)]`, so that a dump can show them: `{ paxos: ["Replica"] }`. */
  readonly deriveDebug?: DeriveDebugTypesByCrate;
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a Rust harness. Cargo builds it into Muchado's cache, with debug assertions and overflow checks. */
export function rustProgram(options: RustProgramOptions): Host {
  requireOptions("rustProgram", options, [
    "folder",
    "bin",
    "features",
    "deriveDebug",
    "callSeconds",
    "assumptions",
  ]);
  requireDeriveDebugOption(options.deriveDebug ?? {});
  return new ChildProcessHost(
    () => ({ ...oncePerRun(["rust", options], () => build(options)), hasScratchAsTemporaryFolder: true }),
    options.callSeconds,
  );
}

function build({
  bin,
  features = [],
  deriveDebug = {},
  assumptions = [],
  ...options
}: RustProgramOptions): BuiltProgram {
  const folder = requireFolderPath(options.folder);
  if (!existsSync(join(folder, "Cargo.toml"))) throw new HostError(`${folder} has no Cargo.toml`);
  const derived = Object.entries(deriveDebug).map((one) => JSON.stringify(one));
  const cargo = new Cargo(folder, [...features, ...derived]);
  const workspace = cargo.run("locate-project", "--workspace", "--message-format=plain").trim();
  const lock = join(dirname(workspace), "Cargo.lock");
  const featureWords = features.map((one) => `--features=${one}`);
  const choice = [...(bin === undefined ? [] : [`--bin=${bin}`]), ...featureWords];
  const stamp = join(cargo.target, `muchado-stamp${bin === undefined ? "" : `-${bin}`}.json`);
  const locked = existsSync(lock) ? ["--locked"] : [];
  const copies = copyCratesDerivingDebug(cargo, deriveDebug, [...featureWords, ...locked]);
  const overrides = copies.length === 0 ? [] : [`--config=paths=${JSON.stringify(copies)}`];
  const words = [...choice, ...locked, ...overrides];
  // The lock file stands for the copies, as it does for their originals.
  const isGenerated = (file: string): boolean =>
    [cargo.target, ...copies].some((at) => file.startsWith(at + sep));
  const { artifacts, libraries, linkable, linking, scripted } = buildCurrent(cargo, words, {
    stamp,
    folder,
    isGenerated,
  });

  const executable = onlyExecutable(artifacts, folder);
  const { path, digest: executableDigest } = cacheExecutable(executable);
  const locals = artifacts.filter((one) => isLocal(one) && !isGenerated(one.manifest_path));
  const inputs = [...sourcesOf(executable, folder), ...libraries];
  const sources = inputs.filter((file) => !isGenerated(file));
  const files = [...new Set([workspace, lock, ...locals.map((one) => one.manifest_path), ...sources])].sort();
  const withScript = locals.filter((one) => scripted.includes(one.package_id));
  const isUnwatched = (file: string): boolean => !files.includes(file) && !isGenerated(file);
  writeStamp(stamp, {
    packages: [...new Set([...locals.map((one) => one.package_id), ...linking])],
    files: stampFiles([...sources, ...linkable]),
    unwatched: Object.fromEntries([
      ...withScript.map((one) => [one.package_id, stampFiles(filesOf(one).filter(isUnwatched))]),
      ...artifacts.filter(isVendored).map((one) => [one.package_id, stampFiles(filesOf(one))]),
    ]),
  });
  return {
    command: [path],
    name: basename(executable),
    folder,
    digest: digestOfCrate(cargo, { folder, files, locals, choice: [...choice, ...derived] }),
    executableDigest,
    files,
    assumptions: [
      assumptionText("whole-dump"),
      assumptionText("rust-state"),
      assumptionText("rust-dump-edits"),
      assumptionText("rust-release"),
      assumptionText("rust-json"),
      assumptionText("rust-panics"),
      assumptionText("rust-build"),
      ...assumptions,
    ],
  };
}

/** Builds again what Cargo may wrongly take for current. `stamp` is the path of that of the previous build. */
function buildCurrent(
  cargo: Cargo,
  words: readonly string[],
  {
    stamp,
    folder,
    isGenerated,
  }: { readonly stamp: string; readonly folder: string; isGenerated(file: string): boolean },
): ReturnType<Cargo["build"]> {
  for (const id of missedByCargo(stamp)) cargo.clean(id);
  markChanges(cargo.target);
  const built = cargo.build(words);
  // No stamp tells from which files a build that failed, or was for another binary, has compiled a new package or file.
  const { packages = [], files = [] }: Partial<Stamp> = existsSync(stamp) ? readStamp(stamp) : {};
  const known = new Set(files.map(([file]) => file));
  const hasNewFile = sourcesOf(onlyExecutable(built.artifacts, folder), folder).some(
    (file) => !known.has(file) && !isGenerated(file),
  );
  const reused = built.artifacts.filter(
    (one) =>
      isLocal(one) &&
      !isGenerated(one.manifest_path) &&
      one.fresh &&
      (hasNewFile || !packages.includes(one.package_id)),
  );
  for (const id of new Set(reused.map((one) => one.package_id))) cargo.clean(id);
  return reused.length === 0 ? built : cargo.build(words);
}

/** The packages of the previous build that can go stale, and the digests of its files. */
interface Stamp {
  readonly packages: readonly string[];
  readonly files: readonly Stamped[];
  /** By package, the files at which Cargo may never look again. */
  readonly unwatched?: { readonly [id: string]: readonly Stamped[] };
}

type Stamped = readonly [path: string, digest: string];

/** In place of the digest of a file that has changed before a later build. */
const CHANGED = "";

/** A package's folder may also hold data or checkpoints. */
const MAX_READ_BYTES = 2 ** 26;

/** That of a folder covers the names of its files. */
function digestOfFile(file: string): string {
  const status = statSync(file);
  if (status.isDirectory()) return digestOfBuildInputs(file, [], sourceFilesBelow(file));
  return status.size > MAX_READ_BYTES || isNativeLibraryPath(file)
    ? `${status.size} ${status.ctimeMs}`
    : digestOfBuildInputs(dirname(file), [file], null);
}

const stampFiles = (files: readonly string[]): Stamped[] => files.map((file) => [file, digestOfFile(file)]);

const hasChanged = ([file, digest]: Stamped): boolean => existsSync(file) && digestOfFile(file) !== digest;

const readStamp = (path: string): Stamp => JSON.parse(readFileSync(path, "utf8"));

function writeStamp(path: string, stamp: Stamp): void {
  writeAtomically(path, JSON.stringify(stamp));
}

/**
 * Keeps the changed files of all stamps changed. A build that fails, or is for another binary, may compile a library from
 * them, and Cargo would not notice if the old files came back.
 */
function markChanges(target: string): void {
  for (const name of existsSync(target) ? readdirSync(target) : []) {
    if (!/^muchado-stamp.*\.json$/.test(name)) continue;
    const path = join(target, name);
    const stamp = readStamp(path);
    if (!stamp.files.some(hasChanged)) continue;
    writeStamp(path, {
      ...stamp,
      files: stamp.files.map((one) => (hasChanged(one) ? [one[0], CHANGED] : one)),
    });
  }
}

/** The packages to build again, because Cargo notices no new library of C, no changed file with an old time, and no unwatched one. */
function missedByCargo(path: string): readonly string[] {
  if (!existsSync(path)) return [];
  const { packages, files, unwatched = {} } = readStamp(path);
  const builtAt = statSync(path).mtimeMs;
  const isMissed = ([file, digest]: Stamped): boolean =>
    digest === CHANGED || isNativeLibraryPath(file) || statSync(file).mtimeMs <= builtAt;
  return [
    ...(files.filter(hasChanged).some(isMissed) ? packages : []),
    ...Object.keys(unwatched).filter((id) => unwatched[id]!.some(hasChanged)),
  ];
}

/** A package's folder and its files. */
const filesOf = ({ manifest_path: manifest }: CargoArtifact): string[] => [
  dirname(manifest),
  ...sourceFilesBelow(dirname(manifest)),
];

const isVendored = (artifact: CargoArtifact): boolean =>
  existsSync(join(dirname(artifact.manifest_path), ".cargo-checksum.json"));

/** Whether a crate comes from a folder. The lock file stands for the others. */
const isLocal = (artifact: CargoArtifact): boolean => artifact.package_id.includes("path+file:");

function onlyExecutable(artifacts: readonly CargoArtifact[], folder: string): string {
  const [first, second] = artifacts.flatMap(({ executable }) => executable ?? []);
  if (first === undefined) throw new HostError(`the package in ${folder} has no binary: add src/main.rs`);
  if (second !== undefined)
    throw new HostError(`the package in ${folder} has several binaries: name one with the option \`bin\``);
  return first;
}

/** The local source files of an executable, from the rule for `make` that Cargo writes beside it. */
function sourcesOf(executable: string, folder: string): string[] {
  const rule = readFileSync(executable.replace(/(\.exe)?$/, ".d"), "utf8");
  const [, ...paths] = rule.trim().split(/(?<!\\) /);
  return paths.flatMap((path) => sourceFilesBelow(resolve(folder, path.replaceAll("\\ ", " "))));
}
