/** Computes the digest of a harness for certificates. It is the same on every machine, and with every version of the kit. */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { readCached, writeCached } from "../../../../base/toolchain/cache.ts";
import {
  isEditorOrOsJunkFile,
  normalizeLineEndings,
  portableFilesDigest,
  portablePath,
} from "../../../../base/toolchain/source-digest.ts";
import type { Replacement } from "../../../../base/toolchain/sources.ts";
import { type CachedClassPathEntry, filesBelow } from "./class-path.ts";
import { filesInJar } from "./jar.ts";

/** All that a user has put into a harness. */
export interface JavaHarnessInputs {
  readonly folder: string;
  /** Those of the harness and of its Maven project. */
  readonly sources: readonly string[];
  /** The entries of `classPath`, which each machine may build for itself. */
  readonly given: readonly CachedClassPathEntry[];
  /** The jars from Maven's repository. */
  readonly published: readonly CachedClassPathEntry[];
  readonly main: string;
  readonly jvmOptions: readonly string[];
  readonly replace: readonly Replacement[];
}

const CODE = /(\.java|\.kt|pom\.xml)$/;
const RESOURCE = /(^|\/)src\/[^/]+\/resources\//;
const MAVEN_SETTING = /(^|\/)\.mvn\/[^/]+\.(config|xml)$/;

/** @param kit the folder with the classes of the kit */
export function harnessDigest(parts: JavaHarnessInputs, kit: string): string {
  const { folder, sources, given, published, main, jvmOptions, replace } = parts;
  const matching = (pattern: RegExp) => sources.filter((file) => pattern.test(portablePath(folder, file)));
  const settings = matching(MAVEN_SETTING);
  const more = [
    settings.map((file) => [portablePath(folder, file), normalizeLineEndings(readFileSync(file, "latin1"))]),
    given.map((entry) => contentsDigest(entry, kit)),
    published.map(({ digest }) => digest),
    [main, jvmOptions, replace],
  ];
  const others = sources.filter((file) => !settings.includes(file));
  // A pom can make a resource of any file.
  const embedded = new Set([...matching(RESOURCE), ...others.filter((file) => !CODE.test(file))]);
  return portableFilesDigest(folder, others, more, { embedded });
}

/** The digest of the files in a jar or a folder. The bytes of a jar also tell when and where it was packed. */
function contentsDigest({ path, digest, isJar }: CachedClassPathEntry, kit: string): string {
  const name = `classes-${sha256(digest + kit)}`;
  const known = readCached(name)?.toString();
  if (known) return known;
  const files = isJar ? filesInJar(path) : filesInFolder(path);
  if (files === undefined) return digest;
  // A build may compile the kit too. The JVM never loads those classes, since the kit comes first on the class path.
  const ofKit = new Set(filesBelow(kit).map((file) => portablePath(kit, file)));
  const counted = files.filter(([file]) => !isEditorOrOsJunkFile(file) && !ofKit.has(file));
  // The sort is stable, so two files of one name in a jar keep their order.
  counted.sort(([one], [other]) => Number(one > other) - Number(one < other));
  const computed = sha256(JSON.stringify(counted.map(([file, contents]) => [file, sha256(contents)])));
  writeCached(name, computed);
  return computed;
}

const filesInFolder = (folder: string): [name: string, contents: Buffer][] =>
  filesBelow(folder).map((file) => [portablePath(folder, file), readFileSync(file)]);

const sha256 = (contents: string | Buffer): string => createHash("sha256").update(contents).digest("hex");
