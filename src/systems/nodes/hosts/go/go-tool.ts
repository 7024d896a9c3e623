/** Runs `go` for one harness, without the settings that are meant for other modules. */

import { existsSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { ensureWritableFolder, toolchainCacheFolder } from "../../../../base/toolchain/cache.ts";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { HostError } from "../host.ts";
import { digestOfBuildInputs, isDeniedAccess, runTool } from "../process/toolchain.ts";
import { GO_LIST_FIELDS, type GoModule, type GoPackage, isUserGoPackage } from "./go-packages.ts";

const SETTINGS = ["GOMOD", "GOWORK", "GOFLAGS", "GOCACHE", "GOHOSTOS", "GOHOSTARCH"] as const;
type Settings = { readonly [name in (typeof SETTINGS)[number]]: string };

/** As `go work edit -json` prints it. */
interface Workspace {
  readonly Use: readonly { readonly DiskPath: string }[] | null;
  readonly Replace: readonly ReplaceLine[] | null;
}

/** As `go mod edit -json` prints it. */
interface Manifest {
  readonly Module: GoModule;
  readonly Require?: readonly GoModule[] | null;
  readonly Replace?: readonly ReplaceLine[] | null;
}

interface ReplaceLine {
  readonly Old: Pick<GoModule, "Path" | "Version">;
  readonly New: Pick<GoModule, "Path" | "Version">;
}

/** The user's flags, and the tags that Muchado adds to the user's own. */
interface Build {
  readonly flags: readonly string[];
  readonly tags: readonly string[];
}

/** The Go that builds a harness. */
interface Toolchain {
  readonly root: string;
  readonly version: string;
  /** What else decides which files of the standard library are compiled. */
  readonly target: readonly string[];
}

const ADVICE = "install Go from https://go.dev/dl";
const BUNDLED = join(packageFolder, "models", sep);
/** An empty GOFLAGS would not override what `go env -w` has stored. */
const OF_BUNDLED = { GOWORK: "off", GOFLAGS: "-mod=readonly", GO111MODULE: "on" };

export class GoTool {
  /** That of the package `main`. */
  readonly folder: string;
  /** That of `go.mod`, or of `go.work` if the harness is in a workspace. */
  readonly moduleFolder: string;
  /** What `go list` and `go build` get. */
  readonly flags: readonly string[];
  /** The build tags that they or GOFLAGS set. */
  readonly tags: readonly string[];
  /** What they or GOFLAGS pass to the linker. */
  readonly linkerFlags: string;
  #command = "go";
  readonly #env: { [name: string]: string } = {};
  /** The `go.work` above a harness that is none of its modules. */
  readonly #passedWorkspace: string | undefined;

  constructor(folder: string, build: Build = { flags: [], tags: [] }) {
    this.folder = folder;
    const isBundled = (folder + sep).startsWith(BUNDLED);
    if (isBundled) Object.assign(this.#env, OF_BUNDLED);
    const settings = this.#settings();
    const { GOMOD: module, GOWORK: work, GOFLAGS: flags } = settings;
    if (isBundled) Object.assign(this.#env, { GOOS: settings.GOHOSTOS, GOARCH: settings.GOHOSTARCH });
    if (settings.GOCACHE === "off" || !ensureWritableFolder(settings.GOCACHE))
      this.#env.GOCACHE = toolchainCacheFolder("go-build");

    const hasWorkspace = work !== "" && work !== "off";
    const isMember = hasWorkspace && this.#foldersOf(work).includes(realPathOf(dirname(module)));
    if (hasWorkspace && !isMember) [this.#passedWorkspace, this.#env.GOWORK] = [work, "off"];
    this.moduleFolder = dirname(isMember ? work : module);
    if (!existsSync(join(this.moduleFolder, "vendor")) && flags.includes("-mod=vendor"))
      this.#env.GOFLAGS = flags.replaceAll("-mod=vendor", "-mod=readonly");
    const flagged = (name: string): string => valueOfFlag(name, build.flags, flags);
    this.tags = [...flagged("tags").split(/[ ,]/).filter(Boolean), ...build.tags];
    this.flags = [...build.flags, ...(build.tags.length > 0 ? [`-tags=${this.tags.join()}`] : [])];
    this.linkerFlags = flagged("ldflags");
  }

  /** This is the first call of `go`, so it downloads the toolchain that the module asks for. */
  #settings(): Settings {
    const ask = (): Settings => JSON.parse(this.run("env", "-json", ...SETTINGS));
    try {
      return ask();
    } catch (error) {
      // For the line `go 1.26`, an older Go asks for the toolchain go1.26, whose name is go1.26.0.
      const toolchain = /\bdownload (go1\.\d+)[ :]/.exec(String(error))?.[1];
      if (toolchain === undefined) throw error;
      this.#env.GOTOOLCHAIN = `${toolchain}.0+auto`;
      return ask();
    }
  }

  run(...words: string[]): string {
    return runTool({
      command: [this.#command, ...words],
      folder: this.folder,
      env: this.#env,
      advice: ADVICE,
    });
  }

  /** Runs the same Go on a folder of Muchado's own, without the harness's workspace and flags. */
  runAlone(folder: string, ...words: string[]): string {
    const env = { ...this.#env, ...OF_BUNDLED, GOFLAGS: "-buildvcs=false" };
    return runTool({ command: [this.#command, ...words], folder, env, advice: ADVICE });
  }

  /** Keeps to the Go that the harness's module selects, in any folder, and lets an overlay replace its files. */
  pinToolchain(): Toolchain {
    const printed = this.run("env", "GOROOT", "GOMODCACHE", "GOVERSION", "GOOS", "GOARCH", "GOEXPERIMENT");
    const [found, modules, version, ...target] = printed.split(/\r?\n/) as [string, string, string];
    // No overlay may replace a file in the cache of modules, where Go keeps a toolchain that it has downloaded.
    const root = found.startsWith(modules + sep) ? linkTo(found) : found;
    const command = join(root, "bin", process.platform === "win32" ? "go.exe" : "go");
    if (existsSync(command)) this.#command = command;
    Object.assign(this.#env, { GOROOT: root, GOTOOLCHAIN: "local" });
    return { root, version, target };
  }

  /** All that the harness imports, except the standard library, and then the harness. Downloads what is missing. */
  packages(): GoPackage[] {
    const list = (): string =>
      this.run("list", ...this.flags, "-deps", `-json=${GO_LIST_FIELDS.join()}`, ".");
    let printed: string;
    try {
      printed = list();
    } catch (error) {
      // A cache of modules that cannot be written is of use for as long as it has them all.
      if (!isDeniedAccess(error) && !/module cache not found/.test(String(error)))
        throw withoutListing(error);
      const flags = `${this.run("env", "GOFLAGS").trim()} -modcacherw`;
      const path = toolchainCacheFolder("go-path");
      Object.assign(this.#env, { GOPATH: path, GOMODCACHE: join(path, "pkg", "mod"), GOFLAGS: flags });
      printed = list();
    }
    const packages = objectsIn<GoPackage>(printed).filter((one) => !one.Standard);
    if (this.#passedWorkspace !== undefined) this.#refuseOtherCopies(packages, this.#passedWorkspace);
    return packages;
  }

  /** Those of these packages that are on this machine, even if this platform builds none of their files. Downloads nothing. */
  find(paths: readonly string[]): GoPackage[] {
    const command = [
      this.#command,
      "list",
      ...this.flags,
      "-e",
      "-find",
      `-json=${GO_LIST_FIELDS.join()}`,
      ...paths,
    ];
    const env = { ...this.#env, GOPROXY: "off", GONOPROXY: "none" };
    const printed = runTool({ command, folder: this.folder, env, advice: ADVICE });
    return objectsIn<GoPackage>(printed).filter((one) => !one.Standard && one.Dir && existsSync(one.Dir));
  }

  /** The modules that a library replaces and its harness does not. Go heeds only the `replace` lines of a main module. */
  lostReplacements(packages: readonly GoPackage[]): string[] {
    const libraries = packages.filter((one) => isUserGoPackage(one) && !one.Module!.Main);
    const originals = packages.flatMap(({ Module: one }) => (one && !one.Main && !one.Replace ? one : []));
    const isBuilt = ({ Old }: ReplaceLine): boolean =>
      originals.some(({ Path, Version }) => Path === Old.Path && Version === (Old.Version ?? Version));
    const files = new Set(libraries.flatMap(({ Module: one }) => one!.GoMod ?? []));
    const lines = [...files].flatMap((file) => this.manifest(file).Replace ?? []);
    return [...new Set(lines.filter(isBuilt).map(({ Old }) => Old.Path))];
  }

  /** Without its workspace, a harness could get a published version in place of the code that the user works on. */
  #refuseOtherCopies(packages: readonly GoPackage[], work: string): void {
    const replaced = (this.#workspace(work).Replace ?? []).map(({ Old }) => Old.Path);
    const members = this.#foldersOf(work).map((folder) => ({
      folder,
      path: this.manifest(join(folder, "go.mod")).Module.Path,
    }));
    const isOther = ({ Path, Dir, Replace }: GoModule): boolean => {
      const taken = realPathOf(Dir ?? resolve(this.moduleFolder, Replace?.Path ?? "vendor"));
      return replaced.includes(Path) || members.some(({ path, folder }) => path === Path && folder !== taken);
    };
    const other = packages.find(({ Module: module }) => module !== undefined && isOther(module));
    if (other !== undefined)
      throw new HostError(
        `the harness would be built with another ${other.Module!.Path} than that of ${work}: run \`go work use .\` in ${this.moduleFolder}`,
      );
  }

  manifest(file: string): Manifest {
    return JSON.parse(this.run("mod", "edit", "-json", file));
  }

  #workspace(work: string): Workspace {
    return JSON.parse(this.run("work", "edit", "-json", work));
  }

  #foldersOf(work: string): string[] {
    const used = this.#workspace(work).Use ?? [];
    return used.map(({ DiskPath }) => realPathOf(resolve(dirname(work), DiskPath)));
  }
}

/** The value of a flag of `go build`. One among the user's flags replaces one in GOFLAGS. */
function valueOfFlag(name: string, flags: readonly string[], stored: string): string {
  const given = flags.map((flag) => new RegExp(`^--?${name}=(.*)`).exec(flag)?.[1]).findLast(Boolean);
  return given ?? new RegExp(`(?:^|\\s)(['"]?)--?${name}=(.*?)\\1(?=\\s|$)`).exec(stored)?.[2] ?? "";
}

/** `go list` prints the packages that it has found before it says what is missing. */
const withoutListing = (error: unknown): unknown =>
  error instanceof HostError ? new HostError(error.message.replace(/\n[\s\S]*\n {2}\}(?=\n)/, "")) : error;

/** A link in Muchado's cache that leads to a folder. */
function linkTo(folder: string): string {
  const link = join(toolchainCacheFolder("go-roots"), digestOfBuildInputs(folder, [], folder).slice(0, 16));
  try {
    symlinkSync(folder, link, "junction");
  } catch (error) {
    if (!existsSync(link)) throw error;
  }
  return link;
}

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

const objectsIn = <Value>(printed: string): Value[] =>
  printed.split(/^(?=\{)/m).map((text) => JSON.parse(text));

/** Writes the file that makes `go build` read these texts in place of their files, and returns its path. */
export function writeGoBuildOverlay(texts: readonly (readonly [string, string])[], folder: string): string {
  const copies = texts.map(([file, text], i) => {
    const copy = join(folder, `replaced-${i}`);
    writeFileSync(copy, text);
    return [file, copy];
  });
  const overlay = join(folder, "overlay.json");
  writeFileSync(overlay, JSON.stringify({ Replace: Object.fromEntries(copies) }));
  return overlay;
}
