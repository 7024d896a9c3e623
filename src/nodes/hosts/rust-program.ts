/** Runs nodes in a Rust program that is written with the crate in `harness/rust`. */

import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { cachedFolder, PRIVATE_FOLDER } from "../../compiled/cache.ts";
import { requireOptions } from "../../schema/arguments.ts";
import { DUMP_IS_WHOLE, type Host, HostError } from "./host.ts";
import { type Built, ProgramHost } from "./process/program-host.ts";
import { digestOf, filesAt, folderAt, oncePerRun, runTool } from "./process/toolchain.ts";

export interface RustProgramOptions {
  /** The folder with the harness's `Cargo.toml`. */
  readonly folder: string | URL;
  /** The name of the binary, if the package has several. */
  readonly bin?: string;
  /** The package's features to turn on. */
  readonly features?: readonly string[];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a Rust harness. Cargo builds it into Muchado's cache, with debug assertions and overflow checks. */
export function rustProgram(options: RustProgramOptions): Host {
  requireOptions("rustProgram", options, ["folder", "bin", "features", "callSeconds", "assumptions"]);
  return new ProgramHost(() => oncePerRun(["rust", options], () => build(options)), options.callSeconds);
}

/** Cargo's `dev` profile, with the least optimisation that makes calls fast, and with panics that can be caught. */
const SETTINGS = {
  CARGO_PROFILE_DEV_OPT_LEVEL: "1",
  CARGO_PROFILE_DEV_DEBUG: "false",
  CARGO_PROFILE_DEV_PANIC: "unwind",
  CARGO_TERM_COLOR: "never",
  // The backtrace of a build script would push its message out of the lines that are shown.
  RUST_BACKTRACE: "0",
};

/** What Cargo reports of a crate that it has built. */
interface Artifact {
  readonly reason: string;
  readonly package_id: string;
  readonly manifest_path: string;
  readonly executable: string | null;
}

function build({ bin, features = [], assumptions = [], ...options }: RustProgramOptions): Built {
  const folder = folderAt(options.folder);
  if (!existsSync(join(folder, "Cargo.toml"))) throw new HostError(`${folder} has no Cargo.toml`);
  // In a shared target directory, Cargo can take the build of another folder for that of this one.
  const target = cachedFolder(`cargo-${digestOf(folder, [], folder).slice(0, 16)}`, { isShielded: true });
  mkdirSync(target, { recursive: true, mode: PRIVATE_FOLDER });
  const cargo = (...words: string[]): string =>
    runTool({
      command: ["cargo", ...words],
      folder,
      env: { ...SETTINGS, CARGO_TARGET_DIR: target },
      advice: "install Rust from https://rustup.rs",
    });

  const workspace = cargo("locate-project", "--workspace", "--message-format=plain").trim();
  const lock = join(dirname(workspace), "Cargo.lock");
  const choice = [
    ...(bin === undefined ? [] : [`--bin=${bin}`]),
    ...features.map((one) => `--features=${one}`),
  ];
  const words = ["build", "--quiet", ...choice, ...(existsSync(lock) ? ["--locked"] : [])];
  // The first call builds, and gives readable errors. The second only tells what was built.
  cargo(...words, "--message-format=short");
  const artifacts = artifactsIn(cargo(...words, "--message-format=json"));

  const executable = onlyExecutable(artifacts, folder);
  const manifests = artifacts.filter(isLocal).map((artifact) => artifact.manifest_path);
  const sources = sourcesOf(executable, folder).filter((file) => !file.startsWith(target + sep));
  const files = [...new Set([workspace, lock, ...manifests, ...sources])].sort();
  const digest = digestOf(folder, files, choice);
  return { command: [executable], folder, digest, files, assumptions: [DUMP_IS_WHOLE, ...assumptions] };
}

function artifactsIn(output: string): Artifact[] {
  // Procedural macros can print lines of their own.
  const lines = output.split("\n").filter((line) => line.startsWith('{"reason":'));
  return lines
    .map((line): Artifact => JSON.parse(line))
    .filter(({ reason }) => reason === "compiler-artifact");
}

/** Whether a crate comes from a folder. The lock file stands for the others. */
const isLocal = (artifact: Artifact): boolean => artifact.package_id.includes("path+file:");

function onlyExecutable(artifacts: readonly Artifact[], folder: string): string {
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
  return paths.flatMap((path) => filesAt(resolve(folder, path.replaceAll("\\ ", " "))));
}
