/** Computes digests of source files that are the same in every checkout, on any system and in any folder. */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, relative, sep } from "node:path";

export interface DigestOptions {
  /** The files that the program gets as data, whatever their names. Each of their bytes counts. */
  readonly embedded?: ReadonlySet<string>;
  /** The texts that stand for some files, whatever they contain. */
  readonly replaced?: ReadonlyMap<string, string>;
}

/**
 * SHA-256, in hexadecimal, of files with their paths from `folder`, and of any JSON that also decides what is built.
 * The order of the files does not count, and neither do the line endings of source code. Each byte of any other file does.
 */
export function portableFilesDigest(
  folder: string,
  files: readonly string[],
  more: unknown,
  { embedded, replaced }: DigestOptions = {},
): string {
  const hashes = new Map(
    files.map((file) => [
      portablePath(folder, file),
      sha256(
        replaced?.get(file) ?? (embedded?.has(file) ? readFileSync(file) : readNormalizedFileBytes(file)),
      ),
    ]),
  );
  const named = [...hashes.keys()].sort().map((path) => [path, hashes.get(path)]);
  return sha256(JSON.stringify([named, more]));
}

/** The bytes of a file, with LF for each CRLF if it is source code. */
export function readNormalizedFileBytes(file: string): Buffer {
  const bytes = readFileSync(file);
  // In latin1, each byte is one character.
  return SOURCE_CODE.test(file)
    ? Buffer.from(normalizeLineEndings(bytes.toString("latin1")), "latin1")
    : bytes;
}

/** The languages that read CRLF as LF, even within a literal. A shell does not. */
const SOURCE_CODE =
  /\.([cm]?[jt]s|[jt]sx|json|go|rs|java|kt|py|rb|[ch]|cc|[ch]pp|cxx|hh|s|toml)$|[\\/](Cargo\.lock|pom\.xml)$/;

/** A text of a checkout on Windows as other systems have it. */
export const normalizeLineEndings = (text: string): string => text.replaceAll("\r\n", "\n");

/** The path of a file from a folder, with slashes. macOS may store an accent apart from its letter. */
export const portablePath = (folder: string, file: string): string =>
  relative(folder, file).split(sep).join("/").normalize();

const OF_FILE_MANAGERS = /^(\.DS_Store|\._.*|Thumbs\.db|[dD]esktop\.ini)$/;
const OF_EDITORS = /^(.*~|#.*#|\.#.*|\..*\.sw[a-p])$/;

/** Whether a file manager or an editor has left this file. A listing of a folder of sources should skip it. */
export const isEditorOrOsJunkFile = (path: string): boolean =>
  [OF_FILE_MANAGERS, OF_EDITORS].some((names) => names.test(basename(path)));

const sha256 = (contents: string | Buffer): string => createHash("sha256").update(contents).digest("hex");
