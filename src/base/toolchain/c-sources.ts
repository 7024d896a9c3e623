/** Reads C files and the headers that they lead to. */

import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, resolve, sep } from "node:path";
import { CompileError } from "./sources.ts";

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** A header that the code only asks for must be there too, or other code would be compiled. */
const NAMED_HEADER = /(?:(?:^|\*\/)\s*#\s*include|__has_include\s*\()\s*(["<])([^">]+)[">]/gm;
const COMPUTED_HEADER = /__has_include\s*\(\s*\w/;
const INCLUDED_MACRO = /^\s*#\s*include\s+\w/m;
const DEFINITION = /^\s*#\s*define\b.*/gm;
const ANY_HEADER = /(["<])([\w./-]+\.(?:h|hh|hpp|inc|def))[">]/g;

interface HeaderSearch {
  /** The folders of headers, besides that of the including file. The compiler provides the other headers. */
  readonly searched: readonly string[];
  /** The compiler's options, which may name headers in macros. */
  readonly options: readonly string[];
  /** Hears of each file, even one that cannot be read. */
  readonly onPath: (path: string) => void;
}

/** The texts of files and of their headers, by path.  @throws CompileError */
export function readWithIncludes(
  paths: readonly string[],
  { searched, options, onPath }: HeaderSearch,
): Map<string, string> {
  const found = new Map<string, string>();
  const read = (path: string): void => {
    if (found.has(path)) return;
    onPath(path);
    const text = readSource(path);
    found.set(path, text);
    for (const header of headersOf(path, text.matchAll(NAMED_HEADER), searched)) read(header);
  };
  for (const path of paths) read(path);
  // Where a macro says which header the code asks for, it may be any that a file or an option names.
  for (const [path, text] of found) {
    const asks = COMPUTED_HEADER.test(text);
    if (!asks && !INCLUDED_MACRO.test(text)) continue;
    // Such an include is often switched off, and a header that only a comment names must not change the digest.
    const naming = [...found.values()].flatMap((one) => (asks ? one : (one.match(DEFINITION) ?? [])));
    const names = [...options, ...naming].join("\n").matchAll(ANY_HEADER);
    for (const header of headersOf(path, names, searched)) read(header);
  }
  return found;
}

/** @param names each with its opening sign.  @throws CompileError if the copies, which have no links, would lead elsewhere */
function headersOf(path: string, names: Iterable<RegExpMatchArray>, searched: readonly string[]): string[] {
  const fileAt = (one: string): string | false => isFile(one) && realpathSync.native(one);
  return [...names].flatMap(([, sign, name]) =>
    (sign === "<" ? searched : [dirname(path), ...searched]).flatMap((folder) => {
      const header = resolve(folder, name!);
      const real = name!.includes("..") && fileAt(folder + sep + name);
      if (real && real !== fileAt(header))
        throw new CompileError(
          `${path} includes ${name} from behind a symbolic link: name the folder by its real path`,
        );
      return isFile(header) ? [header] : [];
    }),
  );
}

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[\s\S]*?\*\/|(["'])(?:\\[\s\S]|[^\\\n])*?\1/g;

/** Each byte that is no UTF-8 becomes U+FFFD, which only a comment can bear. */
function readSource(path: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch {
    throw new CompileError(`${path} cannot be read`);
  }
  const text = bytes.toString();
  if (isUtf8(bytes)) return text;
  const code = text.replaceAll(COMMENT_OR_LITERAL, (whole, quote) => (quote ? whole : ""));
  const line = code.split("\n").find((one) => one.includes("\ufffd"));
  if (line === undefined) return text;
  throw new CompileError(
    `${path} has a byte that is no UTF-8: write an escape such as \\351 in ${line.trim()}`,
  );
}
