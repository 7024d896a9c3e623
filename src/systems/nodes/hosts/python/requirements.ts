/** Reads a file of pip's requirements, with the files that it includes. */

import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

export interface PipRequirements {
  /** The file itself, and those that `-r` and `-c` lead to. */
  readonly files: readonly string[];
  /** Their lines as pip reads them, and the variables of the environment that act like such lines. */
  readonly lines: readonly string[];
  /** The archives in the folders that `--find-links` names, each with its size and its time. */
  readonly archives: readonly string[];
  /** Whether they lead to further files that may change, such as an included URL or an index on this machine. */
  readonly isOpen: boolean;
}

/** pip also takes the beginning of a long option. */
const INCLUDE = /(?:^|\s)(?:-[rc]\s*|--(?:requirem|cons)[a-z]*[\s=]+)("[^"]*"|'[^']*'|\S+)/g;
const FIND_LINKS = /(?:^|\s)(?:-f\s*|--find[a-z-]*[\s=]+)("[^"]*"|'[^']*'|\S+)/g;
const INDEX = /(?:^|\s)(?:-i\s*|--(?:extra-)?index[a-z-]*[\s=]+)("[^"]*"|'[^']*'|\S+)/g;
const OPTION_VARIABLES = {
  PIP_REQUIREMENT: "-r",
  PIP_CONSTRAINT: "-c",
  PIP_FIND_LINKS: "-f",
  PIP_INDEX_URL: "-i",
  PIP_EXTRA_INDEX_URL: "-i",
};

/** @param folder where pip runs */
export function readPipRequirements(file: string, folder: string): PipRequirements {
  const files = new Set([file]);
  const lines: string[] = [];
  const archives: string[] = [];
  let isOpen = false;
  const add = (line: string, from: string): void => {
    lines.push(line);
    isOpen ||= valuesOf(INDEX, line).some(isLocal);
    for (const included of valuesOf(INCLUDE, line).map((name) => resolve(from, name)))
      if (statsOf(included)?.isFile()) files.add(included);
      else isOpen = true;
    for (const name of valuesOf(FIND_LINKS, line).filter(isLocal)) {
      const links = [resolve(from, name), resolve(folder, name)].find((path) => statsOf(path)?.isDirectory());
      if (links === undefined) isOpen = true;
      else archives.push(...archivesIn(links));
    }
  };
  for (const [variable, option] of Object.entries(OPTION_VARIABLES))
    for (const value of process.env[variable]?.match(/\S+/g) ?? []) add(`${option} ${value}`, folder);
  // A line means something else among constraints, so "#" marks where each file begins.
  for (const one of files) for (const line of ["#", ...linesOf(one)]) add(line, dirname(one));
  return { files: [...files], lines, archives, isOpen };
}

const valuesOf = (option: RegExp, line: string): string[] =>
  Array.from(line.matchAll(option), ([, value]) => value!.replaceAll(/^["']|["']$/g, ""));

const isLocal = (place: string): boolean => !/^https?:/.test(place);
const statsOf = (path: string) => statSync(path, { throwIfNoEntry: false });

function archivesIn(folder: string): string[] {
  return readdirSync(folder).map((name) => {
    const stats = statsOf(join(folder, name));
    return `${join(folder, name)} ${stats?.size} ${stats?.ctimeMs}`;
  });
}

function linesOf(file: string): string[] {
  const bytes = readFileSync(file);
  // `pip freeze >` writes UTF-16 in PowerShell.
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)] ?? "utf-8";
  return new TextDecoder(encoding)
    .decode(bytes)
    .replaceAll(/^[ \t]*#.*/gm, "")
    .replaceAll(/\\\r?\n/g, "")
    .replaceAll(/[ \t]#.*/g, "")
    .replaceAll(/\$\{([A-Z0-9_]+)\}/g, (whole, variable) => process.env[variable] || whole)
    .split(/[\r\n]+/);
}
