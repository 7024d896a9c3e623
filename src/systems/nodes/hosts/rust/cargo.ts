/** Runs Cargo for one harness, so that every crate has overflow checks and debug assertions. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { toolchainCacheFolder } from "../../../../base/toolchain/cache.ts";
import { HostError } from "../host.ts";
import { allLinkerLibrariesIn, findLinkerLibraries } from "../process/executables.ts";
import { digestOfBuildInputs, isDeniedAccess, runTool } from "../process/toolchain.ts";

/** What Cargo reports of a crate that it has built. */
export interface CargoArtifact {
  readonly reason: "compiler-artifact";
  readonly package_id: string;
  readonly manifest_path: string;
  readonly target: { readonly name: string; readonly kind: readonly string[]; readonly src_path: string };
  /** Whether an earlier build has made it. */
  readonly fresh: boolean;
  readonly executable: string | null;
  readonly profile: {
    readonly opt_level: string;
    readonly debug_assertions: boolean;
    readonly overflow_checks: boolean;
  };
}

/** As `cargo metadata` prints it, whatever the platform. */
export interface CargoPackage {
  readonly manifest_path: string;
  readonly targets: readonly CargoArtifact["target"][];
  readonly dependencies: readonly {
    readonly name: string;
    readonly kind: string | null;
    readonly path?: string;
  }[];
}

/** A package that a build may use. */
export interface ResolvedPackage extends CargoPackage {
  readonly name: string;
  readonly version: string;
  /** Its registry or repository; `null` for a folder. */
  readonly source: string | null;
}

/** What a build script asks of the linker: `static=grant`, `native=/a/folder`. */
interface Links {
  readonly reason: "build-script-executed";
  readonly package_id: string;
  readonly linked_libs: readonly string[];
  readonly linked_paths: readonly string[];
}

export interface CargoBuild {
  readonly artifacts: readonly CargoArtifact[];
  /** The libraries of C that build scripts name. */
  readonly libraries: readonly string[];
  /** All libraries in the folders outside the build that they name. A `#[link]` in the source may take any. */
  readonly linkable: readonly string[];
  /** The ids of the packages that take such libraries from outside the build. */
  readonly linking: readonly string[];
  /** The ids of all that have build scripts. */
  readonly scripted: readonly string[];
}

/** Cargo's `dev` profile, with the least optimisation that makes calls fast, and with panics that can be caught. */
const SETTINGS = {
  CARGO_PROFILE_DEV_OPT_LEVEL: "1",
  CARGO_PROFILE_DEV_DEBUG: "false",
  CARGO_PROFILE_DEV_PANIC: "unwind",
  CARGO_PROFILE_DEV_OVERFLOW_CHECKS: "true",
  CARGO_PROFILE_DEV_DEBUG_ASSERTIONS: "true",
  CARGO_TERM_COLOR: "never",
  // The backtrace of a build script would push its message out of the lines that are shown.
  RUST_BACKTRACE: "0",
};
const CHECKS = ["overflow-checks=true", "debug-assertions=true"];
/** A flag of rustc, which overrides any profile. */
const TURNS_OFF =
  /(?<=-C\s*|--codegen[\s=]|["'\p{Cc}])(overflow[-_]checks|debug[-_]assertions)=(no?|off|false)\b/gu;
/** At level 0, Cargo counts on rustc to turn the checks on. With such a flag, rustc does not. */
const OPTIMISES = /opt[-_]level=|-O\b/;

export class Cargo {
  readonly target: string;
  readonly #folder: string;
  readonly #env: { [name: string]: string };
  readonly #mayOptimise: boolean;

  /**
   * @param variant the features, and whatever else makes builds of one folder differ
   * @throws HostError if a configuration file turns a check off by a flag
   */
  constructor(folder: string, variant: readonly string[]) {
    this.#folder = folder;
    // In a shared target directory, Cargo can take the build of another folder for that of this one, and other features
    // overwrite the executable.
    this.target = toolchainCacheFolder(
      `cargo-${digestOfBuildInputs(folder, [], [folder, ...variant].join()).slice(0, 16)}`,
    );
    const flags = Object.entries(process.env).filter(([name]) => name.endsWith("RUSTFLAGS"));
    const checking = flags.map(([name, text]) => [name, text!.replaceAll(TURNS_OFF, "$1=on")]);
    this.#env = {
      ...SETTINGS,
      ...Object.fromEntries(checking),
      CARGO_TARGET_DIR: this.target,
      CARGO_BUILD_BUILD_DIR: this.target,
      // No source lies there, so Cargo lists each by its whole path.
      CARGO_BUILD_DEP_INFO_BASEDIR: join(this.target, "nothing"),
    };
    // These two take the place of the flags in all files.
    const hasOwnFlags = "RUSTFLAGS" in this.#env || "CARGO_ENCODED_RUSTFLAGS" in this.#env;
    const configurations = hasOwnFlags ? [] : configurationsOf(folder);
    for (const [file, text] of configurations) refuseUncheckedFlags(file, text);
    this.#mayOptimise = [...flags, ...configurations].some(([, text]) => OPTIMISES.test(text!));
  }

  run(...words: string[]): string {
    const advice = "install Rust from https://rustup.rs";
    return runTool({ command: ["cargo", ...words], folder: this.#folder, env: this.#env, advice });
  }

  /** The packages of the workspace that a manifest belongs to. It downloads nothing. */
  packagesAt(manifest: string): CargoPackage[] {
    try {
      return JSON.parse(
        this.run("metadata", "--no-deps", "--format-version=1", `--manifest-path=${manifest}`),
      ).packages;
    } catch (error) {
      // Cargo builds a dependency that lies below a workspace which does not list it, but does not describe it.
      if (error instanceof HostError) return [];
      throw error;
    }
  }

  /** The harness and all its dependencies, which it downloads. */
  dependencies(words: readonly string[]): ResolvedPackage[] {
    return JSON.parse(this.#runFetching("metadata", "--quiet", "--format-version=1", ...words)).packages;
  }

  /** Runs a command that may download crates. A cache of crates that cannot be written is of use for as long as it has them all. */
  #runFetching(...words: string[]): string {
    try {
      return this.run(...words);
    } catch (error) {
      if (!isDeniedAccess(error) || "CARGO_HOME" in this.#env) throw error;
      this.#env.CARGO_HOME = toolchainCacheFolder("cargo-home");
      return this.run(...words);
    }
  }

  /** Removes what was built of a package. */
  clean(id: string): void {
    // Cargo builds for a configured platform, but cleans only for one that is named.
    const platforms = readdirSync(this.target).filter((name) =>
      existsSync(join(this.target, name, "debug", "deps")),
    );
    try {
      this.run("clean", "--quiet", "--package", specOf(id), ...platforms.map((name) => `--target=${name}`));
    } catch {
      // The package is no longer among the dependencies.
    }
  }

  build(words: readonly string[]): CargoBuild {
    const first = this.#build(words);
    // The profile of a single package overrides that of all.
    const overrides = first.artifacts.flatMap(({ package_id, profile }) => {
      const [name] = specOf(package_id).split("@");
      const settings = [
        ...(profile.overflow_checks && profile.debug_assertions ? [] : CHECKS),
        ...(profile.opt_level === "0" && this.#mayOptimise ? ["opt-level=1"] : []),
      ];
      return settings.map((setting) => `--config=profile.dev.package."${name}".${setting}`);
    });
    return overrides.length === 0 ? first : this.#build([...words, ...new Set(overrides)]);
  }

  #build(words: readonly string[]): CargoBuild {
    const build = (format: string): string =>
      this.#runFetching("build", "--quiet", ...words, `--message-format=${format}`);
    // The first call builds, and gives readable errors. The second only tells what was built.
    build("short");
    // Procedural macros can print lines of their own.
    const lines = build("json").split("\n");
    const reports = lines.flatMap((line): CargoArtifact | Links | [] =>
      line.startsWith('{"reason":') ? JSON.parse(line) : [],
    );
    const links = reports.filter((one) => one.reason === "build-script-executed");
    const withoutKind = (text: string): string => text.replace(/^[\w:+,-]+=/, "");
    const folders = links
      .flatMap((one) => one.linked_paths)
      .map((path) => resolve(this.#folder, withoutKind(path)));
    const isOutside = (path: string): boolean => !path.includes(this.target);
    return {
      linking: links.filter((one) => one.linked_paths.some(isOutside)).map((one) => one.package_id),
      linkable: folders.filter(isOutside).flatMap(allLinkerLibrariesIn),
      scripted: links.map((one) => one.package_id),
      artifacts: reports.filter((one) => one.reason === "compiler-artifact"),
      libraries: findLinkerLibraries(
        folders,
        links.flatMap((one) => one.linked_libs.map(withoutKind)),
      ),
    };
  }
}

/** `name@1.2.3`, of the ids `name 1.2.3 (source)`, `source#name@1.2.3` and `source/name#1.2.3`. */
function specOf(id: string): string {
  const parts = /^(\S+) (\S+) \(/.exec(id) ?? /#(.+)@(.+)$/.exec(id) ?? /([^/?]+)(?:\?.*)?#(.+)$/.exec(id)!;
  return `${parts[1]}@${parts[2]}`;
}

/** Cargo's configuration files for a folder, each with its text without comments. */
function configurationsOf(folder: string): [file: string, text: string][] {
  const found: [string, string][] = [];
  const folders = [process.env.CARGO_HOME || join(homedir(), ".cargo"), join(folder, ".cargo")];
  for (let at = folder; at !== dirname(at); at = dirname(at)) folders.push(join(dirname(at), ".cargo"));
  const files = new Set(folders.flatMap((one) => [join(one, "config"), join(one, "config.toml")]));
  for (const file of files) {
    if (!existsSync(file)) continue;
    const text = readFileSync(file, "utf8").replaceAll(/^\s*#.*$/gm, "");
    for (const [, included] of text.matchAll(/["']([^"'\n]+\.toml)["']/g))
      files.add(resolve(dirname(file), included!));
    found.push([file, text]);
  }
  return found;
}

/** Flags from elsewhere would replace all that such a file has, and so build other code than the user's. */
function refuseUncheckedFlags(file: string, text: string): void {
  const [flag] = text.replaceAll("\n", " ").match(TURNS_OFF) ?? [];
  if (flag !== undefined)
    throw new HostError(
      `${file} has the flag ${flag}, which would hide failures: move it to a profile, or set RUSTFLAGS to the other flags`,
    );
}
