/** Runs `go` for one harness, without the settings that are meant for other modules. */

import { existsSync, realpathSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { packageFolder } from "../../../model/stack.ts";
import { canWrite, toolCache } from "../../../toolchain/cache.ts";
import { HostError } from "../host.ts";
import { type Module, PACKAGE_FIELDS, type Package } from "./go-packages.ts";
import { isDeniedAccess, runTool } from "./toolchain.ts";

const SETTINGS = ["GOMOD", "GOWORK", "GOFLAGS", "GOCACHE", "GOHOSTOS", "GOHOSTARCH"] as const;
type Settings = { readonly [name in (typeof SETTINGS)[number]]: string };

/** As `go work edit -json` prints it. */
interface Workspace {
  readonly Use: readonly { readonly DiskPath: string }[] | null;
  readonly Replace: readonly { readonly Old: { readonly Path: string } }[] | null;
}

const BUNDLED = join(packageFolder, "models", sep);
/** An empty GOFLAGS would not override what `go env -w` has stored. */
const OF_BUNDLED = { GOWORK: "off", GOFLAGS: "-mod=readonly", GO111MODULE: "on" };

export class GoTool {
  /** That of the package `main`. */
  readonly folder: string;
  /** That of `go.mod`, or of `go.work` if the harness is in a workspace. */
  readonly moduleFolder: string;
  /** What GOFLAGS passes to the linker. */
  readonly linkerFlags: string;
  readonly #env: { [name: string]: string } = {};
  /** The `go.work` above a harness that is none of its modules. */
  readonly #passedWorkspace: string | undefined;

  constructor(folder: string) {
    this.folder = folder;
    const isBundled = (folder + sep).startsWith(BUNDLED);
    if (isBundled) Object.assign(this.#env, OF_BUNDLED);
    const settings: Settings = JSON.parse(this.run("env", "-json", ...SETTINGS));
    const { GOMOD: module, GOWORK: work, GOFLAGS: flags } = settings;
    if (isBundled) Object.assign(this.#env, { GOOS: settings.GOHOSTOS, GOARCH: settings.GOHOSTARCH });
    if (settings.GOCACHE === "off" || !canWrite(settings.GOCACHE)) this.#env.GOCACHE = toolCache("go-build");

    const hasWorkspace = work !== "" && work !== "off";
    const isMember = hasWorkspace && this.#foldersOf(work).includes(realPathOf(dirname(module)));
    if (hasWorkspace && !isMember) [this.#passedWorkspace, this.#env.GOWORK] = [work, "off"];
    this.moduleFolder = dirname(isMember ? work : module);
    if (!existsSync(join(this.moduleFolder, "vendor")) && flags.includes("-mod=vendor"))
      this.#env.GOFLAGS = flags.replaceAll("-mod=vendor", "-mod=readonly");
    this.linkerFlags = /(?:^|\s)(['"]?)--?ldflags=(.*?)\1(?=\s|$)/.exec(flags)?.[2] ?? "";
  }

  run(...words: string[]): string {
    const advice = "install Go from https://go.dev/dl";
    return runTool({ command: ["go", ...words], folder: this.folder, env: this.#env, advice });
  }

  /** All that the harness imports, except the standard library, and then the harness. Downloads what is missing. */
  packages(): Package[] {
    const list = (): string => this.run("list", "-deps", `-json=${PACKAGE_FIELDS.join()}`, ".");
    let printed: string;
    try {
      printed = list();
    } catch (error) {
      // A cache of modules that cannot be written is of use for as long as it has them all.
      if (!isDeniedAccess(error) && !/module cache not found/.test(String(error))) throw error;
      const flags = `${this.run("env", "GOFLAGS").trim()} -modcacherw`;
      const path = toolCache("go-path");
      Object.assign(this.#env, { GOPATH: path, GOMODCACHE: join(path, "pkg", "mod"), GOFLAGS: flags });
      printed = list();
    }
    const packages = objectsIn<Package>(printed).filter((one) => !one.Standard);
    if (this.#passedWorkspace !== undefined) this.#refuseOtherCopies(packages, this.#passedWorkspace);
    return packages;
  }

  /** Without its workspace, a harness could get a published version in place of the code that the user works on. */
  #refuseOtherCopies(packages: readonly Package[], work: string): void {
    const replaced = (this.#workspace(work).Replace ?? []).map(({ Old }) => Old.Path);
    const members = this.#foldersOf(work).map((folder) => {
      const printed = this.run("mod", "edit", "-json", join(folder, "go.mod"));
      return { folder, path: (JSON.parse(printed) as { Module: Module }).Module.Path };
    });
    const isOther = ({ Path, Dir, Replace }: Module): boolean => {
      const taken = realPathOf(Dir ?? resolve(this.moduleFolder, Replace?.Path ?? "vendor"));
      return replaced.includes(Path) || members.some(({ path, folder }) => path === Path && folder !== taken);
    };
    const other = packages.find(({ Module: module }) => module !== undefined && isOther(module));
    if (other !== undefined)
      throw new HostError(
        `the harness would be built with another ${other.Module!.Path} than that of ${work}: run \`go work use .\` in ${this.moduleFolder}`,
      );
  }

  #workspace(work: string): Workspace {
    return JSON.parse(this.run("work", "edit", "-json", work));
  }

  #foldersOf(work: string): string[] {
    const used = this.#workspace(work).Use ?? [];
    return used.map(({ DiskPath }) => realPathOf(resolve(dirname(work), DiskPath)));
  }
}

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

const objectsIn = <Value>(printed: string): Value[] =>
  printed.split(/^(?=\{)/m).map((text) => JSON.parse(text));
