/** Runs the user's JDK: that of JAVA_HOME, as Maven and Gradle do, or else that of the PATH. */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { HostError } from "../host.ts";
import { buildOnce, digestOfBuildInputs, runTool, sourceFilesBelow } from "../process/toolchain.ts";
import { environmentForJvm } from "./jvm-options.ts";

const OLDEST = 25;
const ADVICE = `install a JDK from ${OLDEST} on, as from https://adoptium.net, and add it to PATH or set JAVA_HOME`;

export class Jdk {
  readonly java = toolNamed("java");
  /** As `javac --version` prints it. */
  readonly version: string;
  readonly #folder: string;

  /** @throws HostError if there is none, or it is too old */
  constructor(folder: string) {
    this.#folder = folder;
    // Java 8 has only `-version`, and prints that to stderr. The JVM's own log may stand around it.
    this.version = /^javac .*/m.exec(this.#javac("-version"))?.[0].trim() ?? "";
    if (!(Number(/\d+/.exec(this.version)?.[0]) >= OLDEST))
      throw new HostError(`${this.version || "javac 8"} is too old for the harness: ${ADVICE}`);
  }

  /**
   * The cached folder with the classes of these sources.
   * @param classPath entries in the cache, whose paths tell their contents
   * @param texts what stands in place of some files
   */
  compile(
    files: readonly string[],
    classPath: readonly string[],
    texts: ReadonlyMap<string, string>,
  ): string {
    const contents = files.map((file) => [basename(file), texts.get(file) ?? readFileSync(file, "utf8")]);
    return buildOnce(digestOfBuildInputs(this.#folder, [], [this.version, contents, classPath]), (out) => {
      const scratch = join(out, ".sources");
      mkdirSync(scratch);
      const paths = files.map((file, i) => {
        const text = texts.get(file);
        return text === undefined ? file : writeInFolder(join(scratch, String(i)), basename(file), text);
      });
      // Without a class path, javac would look into the current folder and CLASSPATH.
      const words = ["-cp", [out, ...classPath].join(delimiter), "-sourcepath", scratch, "-d", out, ...paths];
      // A command line has room for few files.
      const list = writeInFolder(scratch, "arguments", words.map((word) => JSON.stringify(word)).join("\n"));
      // With equal hash codes, the JVM takes long to link each concatenation of strings in the usual way.
      this.#javac("-g", "-XDstringConcat=inline", "-encoding", "UTF-8", "-Xmaxerrs", "4", `@${list}`);
      rmSync(scratch, { recursive: true });
    });
  }

  /** The cached folder for `--patch-module java.base`, with the classes of the sources below a folder. */
  compilePatch(folder: string): string {
    const files = sourceFilesBelow(folder);
    return buildOnce(digestOfBuildInputs(folder, files, this.version), (out) => {
      this.#javac("--patch-module", `java.base=${folder}`, "-d", out, ...files);
    });
  }

  #javac(...words: string[]): string {
    const command = [toolNamed("javac"), "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", ...words];
    return runTool({ command, folder: this.#folder, env: environmentForJvm(), advice: ADVICE });
  }
}

function toolNamed(name: string): string {
  return process.env.JAVA_HOME ? join(process.env.JAVA_HOME, "bin", name) : name;
}

function writeInFolder(folder: string, name: string, text: string): string {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}
