/**
 * Builds and runs a harness on the JVM that uses the kit in `harness/java`.
 *
 * `jdk.ts` and `maven.ts` run the tools, and `class-path.ts` keeps the classes where no later build can change them.
 * `harness-digest.ts` says what a certificate is about. A `ChildProcessHost` runs the JVM.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { isEditorOrOsJunkFile } from "../../../../base/toolchain/source-digest.ts";
import type { Replacement } from "../../../../base/toolchain/sources.ts";
import { registerLegacyDigests } from "../../../../modelling/model/foreign-code.ts";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { type Host, HostError } from "../host.ts";
import { requireCommand } from "../process/program.ts";
import { type BuiltProgram, ChildProcessHost } from "../process/program-host.ts";
import {
  digestOfBuildInputs,
  oncePerRun,
  requireFolderPath,
  runTool,
  textsAfterReplacements,
} from "../process/toolchain.ts";
import { cacheClassPathEntry, classPathEntries, filesBelow, resolvePathOrUrl } from "./class-path.ts";
import { formerJavaHarnessDigest } from "./former-digest.ts";
import { harnessDigest } from "./harness-digest.ts";
import { Jdk } from "./jdk.ts";
import { environmentForJvm, jvmOptionsWithGcOverride } from "./jvm-options.ts";
import { MavenProject } from "./maven.ts";

/** The options of `javaProgram`. Paths are relative to `folder`. */
export interface JavaProgramOptions {
  /** The folder of the harness. The `.java` files that lie directly in it are compiled. */
  readonly folder: string | URL;
  /** The full name of the class whose `main` calls `Harness.serve`. */
  readonly main: string;
  /** The `pom.xml` of the module whose classes and dependencies the harness uses; by default that in `folder`, if any. */
  readonly pom?: string | URL;
  /** Further `.java` files, and folders of them, to compile with the harness. */
  readonly sources?: readonly (string | URL)[];
  /** Jars and folders of classes. `libs/*` stands for all jars in `libs`. A text may join several, as `java -cp` takes them. */
  readonly classPath?: string | readonly (string | URL)[];
  /** A command that brings `classPath` up to date before each run, such as `["gradle", "installDist"]`. */
  readonly build?: readonly [string, ...string[]];
  /** Further options of `java`, such as `-Dname=value`. */
  readonly jvmOptions?: readonly string[];
  /** Text to be replaced before the build, in the harness, `sources` or the Maven project. The files stay as they are. */
  readonly replace?: readonly Replacement[];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a harness on the JVM. It needs a JDK from 25 on, in JAVA_HOME or the PATH, and `mvn` if there is a `pom.xml`. */
export function javaProgram(options: JavaProgramOptions): Host {
  requireOptions("javaProgram", options, [
    "folder",
    "main",
    "pom",
    "sources",
    "classPath",
    "build",
    "jvmOptions",
    "replace",
    "callSeconds",
    "assumptions",
  ]);
  if (typeof options.main !== "string") throw new TypeError('main must name a class, such as "check.Main"');
  if (options.build !== undefined) requireCommand(options.build, "build");
  return new ChildProcessHost(
    () => oncePerRun(["java", options], () => buildProgram(options)),
    options.callSeconds,
  );
}

const KIT = join(packageFolder, "harness", "java");
const KIT_OPTIONS = join(KIT, "jvm.options");
const PATCH = join(packageFolder, "harness", "java-base");
const LAUNCHER = join(packageFolder, "harness", "java-launcher", "muchado", "Launcher.java");

const ASSUMPTIONS = [
  assumptionText("java-statics"),
  assumptionText("java-identity"),
  assumptionText("whole-dump"),
  assumptionText("java-chance"),
  assumptionText("java-tasks"),
  assumptionText("java-waiting"),
  assumptionText("java-json"),
  assumptionText("java-timer-order"),
  assumptionText("java-futures"),
];

function buildProgram(options: JavaProgramOptions): BuiltProgram {
  const { main, build, replace = [], jvmOptions = [], assumptions = [] } = options;
  const folder = requireFolderPath(options.folder);
  const jdk = new Jdk(folder);
  if (build !== undefined) runTool({ command: build, folder });

  const sources = sourcesOf(folder, options.sources ?? []);
  const project = projectOf(folder, options.pom, sources);
  const files = [...sources, ...(project?.sources ?? [])];
  const texts = textsAfterReplacements(replace.length > 0 ? files.filter(isSource) : [], replace);
  const given = classPathEntries([options.classPath ?? []].flat(), folder);
  const ofUser = given.map(cacheClassPathEntry);
  const ofMaven = project?.build(jdk, texts).map(cacheClassPathEntry) ?? [];
  const libraries = [...ofUser, ...ofMaven].map(({ path }) => path);

  const kit = jdk.compile(filesBelow(KIT).filter(isJava), [], texts);
  const launcher = jdk.compile([LAUNCHER], [], texts);
  const patch = `--patch-module=java.base=${jdk.compilePatch(PATCH)}`;
  // Everything runs on the class path, where the declaration of a module has no meaning.
  const compiled = sources.filter((file) => basename(file) !== "module-info.java");
  const harness = compiled.length > 0 ? [jdk.compile(compiled, [kit, ...libraries], texts)] : [];
  const classPath = [kit, ...harness, ...libraries];
  const launch = ["-cp", [launcher, ...classPath].join(delimiter), "muchado.Launcher", main];

  // Maven's own classes depend on the compiler, so their sources stand for them.
  const published = ofMaven.filter(({ isJar }) => isJar);
  const parts = { folder, sources: files, given: ofUser, published, main, jvmOptions, replace };
  const digest = harnessDigest(parts, kit);
  const formerSources = [...sources, ...(project?.formerSources ?? [])];
  registerLegacyDigests(digest, () => [formerJavaHarnessDigest({ ...parts, sources: formerSources })]);
  const settings = [readFileSync(KIT_OPTIONS, "utf8"), jvmOptions, main];
  return {
    command: [jdk.java, `@${KIT_OPTIONS}`, patch, ...jvmOptionsWithGcOverride(jvmOptions), ...launch],
    env: environmentForJvm(),
    name: main,
    folder,
    digest,
    executableDigest: digestOfBuildInputs(folder, [], [jdk.version, classPath, patch, settings]),
    // Watching what the build writes would start it again and again.
    files: [...files, ...(build === undefined ? given.flatMap((entry) => filesBelow(entry)) : [])],
    assumptions: [...ASSUMPTIONS, ...assumptions],
  };
}

const isJava = (file: string): boolean => file.endsWith(".java") && !isEditorOrOsJunkFile(file);
const isSource = (file: string): boolean => /\.(java|kt|scala)$/.test(file);

function sourcesOf(folder: string, further: readonly (string | URL)[]): string[] {
  const own = readdirSync(folder).map((name) => join(folder, name));
  const others = further.flatMap((source) => {
    const path = resolvePathOrUrl(source, folder);
    if (!existsSync(path)) throw new HostError(`${path} is among the harness's sources, and does not exist`);
    return filesBelow(path);
  });
  return [...new Set([...own.sort(), ...others])].filter(isJava);
}

function projectOf(
  folder: string,
  pom: string | URL | undefined,
  sources: readonly string[],
): MavenProject | undefined {
  const path = resolvePathOrUrl(pom ?? "pom.xml", folder);
  if (existsSync(path)) return new MavenProject(path, sources);
  if (pom !== undefined) throw new HostError(`the harness's pom, ${path}, does not exist`);
  return undefined;
}
