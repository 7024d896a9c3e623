/** Builds a Maven project in a copy of it, since only its own `pom.xml` could send `target` elsewhere. */

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, join, relative, sep } from "node:path";
import { cacheFolder, readCached, writeCached } from "../../../toolchain/cache.ts";
import { HostError } from "../host.ts";
import { digestOf, runTool } from "../process/toolchain.ts";
import { filesBelow, keepEntry } from "./class-path.ts";
import type { Jdk } from "./jdk.ts";

const LIST_CLASS_PATH = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
const LIST = join("target", "muchado-class-path");
const SOURCE = /(^|[\\/])(src|\.mvn)[\\/]|(pom\.xml|\.java|\.kt|\.scala)$/;
const ADVICE = "install Maven from https://maven.apache.org";

export class MavenProject {
  /** Its poms, code and resources. A checkpoint or a trace that a run writes into the project is none of them. */
  readonly sources: readonly string[];
  /** All that Maven gets to see. */
  readonly #files: readonly string[];
  readonly #pom: string;
  /** The outermost folder of the project. Its other modules are built from their sources, not taken from a repository. */
  readonly #root: string;

  /** @param harness the sources that are compiled with the kit, of which Maven knows nothing */
  constructor(pom: string, harness: readonly string[]) {
    this.#pom = pom;
    this.#root = rootOf(dirname(pom));
    const isLeftOut = (path: string): boolean =>
      path !== this.#root && (isForeign(path) || harness.includes(path));
    this.#files = filesBelow(this.#root, isLeftOut);
    this.sources = this.#files.filter((file) => SOURCE.test(relative(this.#root, file)));
  }

  /**
   * The module's classes and its dependencies of all scopes. Maven runs unless it has built the very same files before.
   * @param texts what stands in place of some files
   */
  build(jdk: Jdk, texts: ReadonlyMap<string, string>): string[] {
    const replaced = this.#files.map((file) => texts.get(file) ?? null);
    const settings = [this.#pom, jdk.version, process.env.MAVEN_ARGS, process.env.MAVEN_OPTS];
    const name = `maven-${digestOf(this.#root, this.#files, [replaced, settings])}.json`;
    const known: string[] | undefined = JSON.parse(readCached(name)?.toString() ?? "null") ?? undefined;
    // Only Maven knows whether a snapshot has a successor.
    if (known?.every((entry) => existsSync(entry) && !entry.includes("-SNAPSHOT"))) return known;
    const entries = this.#buildCopy(texts);
    writeCached(name, JSON.stringify(entries));
    return entries;
  }

  #buildCopy(texts: ReadonlyMap<string, string>): string[] {
    const scratch = mkdtempSync(join(cacheFolder(), "maven-"));
    const copyOf = (path: string): string => join(scratch, relative(this.#root, path));
    try {
      for (const file of this.#files) {
        cpSync(file, copyOf(file), { dereference: true });
        if (texts.has(file)) writeFileSync(copyOf(file), texts.get(file)!);
      }
      const module = copyOf(dirname(this.#pom));
      this.#run(scratch);
      const listed = readFileSync(join(module, LIST), "utf8").split(delimiter);
      const entries = [join(module, "target", "classes"), ...listed].filter((entry) => existsSync(entry));
      return entries.map((entry) => (entry.startsWith(scratch + sep) ? keepEntry(entry).path : entry));
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }

  #run(copy: string): void {
    const pom = relative(this.#root, this.#pom);
    const choice = dirname(pom) === "." ? ["--file", pom] : ["--projects", dirname(pom), "--also-make"];
    const goals = ["compile", LIST_CLASS_PATH, `-Dmdep.outputFile=${LIST}`];
    // On Windows, Maven is a script that only a shell can start.
    const maven = process.platform === "win32" ? ["cmd", "/c", "mvn"] : ["mvn"];
    try {
      runTool({
        command: [...maven, "--batch-mode", "--quiet", ...choice, ...goals],
        folder: copy,
        advice: ADVICE,
      });
    } catch (error) {
      throw new HostError((error as Error).message.replaceAll(copy, this.#root));
    }
  }
}

/** The outermost folder whose `pom.xml` leads to this one through its modules, or this one. */
function rootOf(module: string): string {
  for (let above = dirname(module); above !== dirname(above); above = dirname(above)) {
    const pom = join(above, "pom.xml");
    const text = existsSync(pom) ? readFileSync(pom, "utf8").replaceAll(/<!--.*?-->/gs, "") : "";
    const modules = [...text.matchAll(/<module>\s*(.*?)\s*<\/module>/g)].map(([, path]) =>
      join(above, path!),
    );
    if (modules.some((path) => relative(path, module) === "")) return rootOf(above);
  }
  return module;
}

/** Whether a file or folder is Maven's own output, or belongs to another tool. */
function isForeign(path: string): boolean {
  const name = basename(path);
  if (name === "target") return existsSync(join(dirname(path), "pom.xml"));
  return /^(node_modules|\.git|\.idea|\.gradle)$/.test(name);
}
