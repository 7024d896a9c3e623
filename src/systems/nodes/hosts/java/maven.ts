/** Builds a Maven project in a copy of it, since only its own `pom.xml` could send `target` elsewhere. */

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, join, relative, resolve, sep } from "node:path";
import { cacheFolder, readCached, writeCached } from "../../../../base/toolchain/cache.ts";
import { isEditorOrOsJunkFile } from "../../../../base/toolchain/source-digest.ts";
import { HostError } from "../host.ts";
import { digestOfBuildInputs, runTool } from "../process/toolchain.ts";
import { cacheClassPathEntry, filesBelow } from "./class-path.ts";
import { cloneGitHistory, ENV_WITHOUT_GIT_HOOK, workTreeOf } from "./git-history.ts";
import type { Jdk } from "./jdk.ts";

const LIST_CLASS_PATH = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
const LIST = join("target", "muchado-class-path");
const SOURCE = /(^|[\\/])(src|\.mvn)[\\/]|(pom\.xml|\.java|\.kt|\.scala)$/;
/** Plugins write these poms beside the real one, and only `mvnw` reads its wrapper. A checkout may well lack them. */
const UNREAD = /[\\/](\.mvn[\\/]wrapper[\\/]|(dependency-reduced|\.flattened)-pom\.xml$)/;
const TEST_JAR = /<type>\s*test-jar\s*<|<classifier>\s*tests\s*</;
const ADVICE = "install Maven from https://maven.apache.org";

/** What the cache keeps of a build. */
interface Listed {
  readonly entries: string[];
  /** The digest of the jars among them. */
  readonly jars: string;
}

export class MavenProject {
  /** Its poms, code and resources. A checkpoint or a trace that a run writes into the project is none of them. */
  readonly sources: readonly string[];
  /** The sources for the digest of version 0.2.0, which also counted stray and unread files. */
  readonly formerSources: readonly string[];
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
    const found = filesBelow(this.#root, isLeftOut);
    const own = found.filter((file) => !isEditorOrOsJunkFile(file));
    this.#files = [...new Set([...own, ...own.filter(isPom).flatMap(parentsOf)])];
    this.formerSources = found.filter((file) => SOURCE.test(relative(this.#root, file)));
    this.sources = this.formerSources.filter((file) => !isEditorOrOsJunkFile(file) && !UNREAD.test(file));
  }

  /**
   * The module's classes and its dependencies of all scopes. Maven runs unless it has built the very same files against the same jars.
   * @param texts what stands in place of some files
   */
  build(jdk: Jdk, texts: ReadonlyMap<string, string>): string[] {
    const replaced = this.#files.map((file) => texts.get(file) ?? null);
    const settings = [this.#pom, jdk.version, process.env.MAVEN_ARGS, process.env.MAVEN_OPTS];
    const name = `maven-build-${digestOfBuildInputs(this.#root, this.#files, [replaced, settings])}.json`;
    const known: Listed | undefined = JSON.parse(readCached(name)?.toString() ?? "null") ?? undefined;
    // Only Maven knows whether a snapshot has a successor.
    const isFixed = known?.entries.every((entry) => existsSync(entry) && !entry.includes("-SNAPSHOT"));
    if (known && isFixed && digestOfJars(known.entries) === known.jars) return known.entries;
    const entries = this.#buildCopy(texts);
    writeCached(name, JSON.stringify({ entries, jars: digestOfJars(entries) } satisfies Listed));
    return entries;
  }

  #buildCopy(texts: ReadonlyMap<string, string>): string[] {
    const scratch = mkdtempSync(join(cacheFolder(), "maven-"));
    const top = folderAround(this.#root, this.#files);
    const workTree = workTreeOf(top);
    const original = workTree ?? top;
    const copyOf = (path: string): string => join(scratch, relative(original, path));
    try {
      if (workTree !== undefined) cloneGitHistory(workTree, scratch);
      for (const file of this.#files) {
        cpSync(file, copyOf(file), { dereference: true });
        if (texts.has(file)) writeFileSync(copyOf(file), texts.get(file)!);
      }
      const module = copyOf(dirname(this.#pom));
      if (this.#files.some(namesTestJar)) this.#compileWithTests(copyOf(this.#root), module);
      else this.#run(copyOf(this.#root), "compile");
      const listed = readFileSync(join(module, LIST), "utf8").split(delimiter);
      const entries = [join(module, "target", "classes"), ...listed].filter((entry) => existsSync(entry));
      return entries.map((entry) =>
        entry.startsWith(scratch + sep) ? cacheClassPathEntry(entry).path : entry,
      );
    } catch (error) {
      throw error instanceof HostError ? new HostError(error.message.replaceAll(scratch, original)) : error;
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }

  /** Maven finds the `test-jar` of another module only after it has compiled the tests of that module. */
  #compileWithTests(root: string, module: string): void {
    // Nothing needs the module's own tests, and they may use the harness, which the copy lacks.
    rmSync(join(module, "src", "test"), { recursive: true, force: true });
    try {
      this.#run(root, "test-compile");
    } catch (error) {
      // The tests that do not compile may be of no module whose `test-jar` is needed.
      try {
        this.#run(root, "compile");
      } catch {
        throw error;
      }
    }
  }

  #run(folder: string, phase: string): void {
    const pom = relative(this.#root, this.#pom);
    const choice = dirname(pom) === "." ? ["--file", pom] : ["--projects", dirname(pom), "--also-make"];
    const goals = [phase, LIST_CLASS_PATH, `-Dmdep.outputFile=${LIST}`];
    const command = ["mvn", "--batch-mode", "--quiet", ...choice, ...goals];
    runTool({ command, folder, env: ENV_WITHOUT_GIT_HOOK, advice: ADVICE });
  }
}

/** `mvn install` replaces a jar and its pom under one version, and the compiler has copied the constants of that jar. */
function digestOfJars(entries: readonly string[]): string {
  const jars = entries.filter((entry) => entry.endsWith(".jar"));
  const poms = jars.map((jar) => jar.replace(/jar$/, "pom")).filter((pom) => existsSync(pom));
  return digestOfBuildInputs("/", [...jars, ...poms], null);
}

/** The poms that this one inherits from, as far as they lie where `relativePath` says. Maven prefers those to installed ones. */
function parentsOf(pom: string): string[] {
  const chain = new Set([pom]);
  for (const child of chain) {
    const parent = /<parent>.*?<\/parent>/s.exec(pomText(child))?.[0];
    if (parent === undefined || /<relativePath\s*\/>/.test(parent)) break;
    const path = resolve(dirname(child), /<relativePath>\s*(.*?)\s*</s.exec(parent)?.[1] ?? "..");
    const found = [join(path, "pom.xml"), path].find((one) => one.endsWith(".xml") && existsSync(one));
    if (found !== undefined) chain.add(found);
  }
  return [...chain].slice(1);
}

/** The nearest folder, from this one upwards, that has all the files below it. */
function folderAround(folder: string, files: readonly string[]): string {
  const hasAll = files.every((file) => !relative(folder, file).startsWith(`..${sep}`));
  return hasAll ? folder : folderAround(dirname(folder), files);
}

const isPom = (file: string): boolean => basename(file) === "pom.xml";
const namesTestJar = (file: string): boolean => isPom(file) && TEST_JAR.test(pomText(file));

/** Without its comments; empty if there is no such file. */
const pomText = (pom: string): string =>
  existsSync(pom) ? readFileSync(pom, "utf8").replaceAll(/<!--.*?-->/gs, "") : "";

/** The outermost folder whose `pom.xml` leads to this one through its modules, or this one. */
function rootOf(module: string): string {
  for (let above = dirname(module); above !== dirname(above); above = dirname(above)) {
    const text = pomText(join(above, "pom.xml"));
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
