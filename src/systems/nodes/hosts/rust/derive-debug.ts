/**
 * Gives `Debug` to the structs of a published crate, so that a dump can show their private fields. It copies the crate into the
 * cache, adds the attribute without moving a line, and has Cargo take the copy as a path override, which leaves the lock file alone.
 */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { didYouMean } from "../../../../base/suggestion.ts";
import { showValue } from "../../../../modelling/schema/drafts/errors.ts";
import { HostError } from "../host.ts";
import { buildOnce, digestOfBuildInputs, sourceFilesBelow } from "../process/toolchain.ts";
import type { Cargo, ResolvedPackage } from "./cargo.ts";

/** By the name of a crate, the names of its structs and enums that shall derive `Debug`. */
export type DeriveDebugTypesByCrate = { readonly [crate: string]: readonly string[] };

/** A line that declares a struct or an enum: its indentation, the declaration, and the name. */
const DECLARATION = /^([ \t]*)((?:pub(?:\([^)]*\))?\s+)?(?:struct|enum)\s+(\w+))/gm;

/** @throws TypeError unless the option has a list of names for each crate */
export function requireDeriveDebugOption(given: unknown): void {
  const isNames = (names: unknown): boolean =>
    Array.isArray(names) && names.every((name) => typeof name === "string");
  if (Object(given) !== given || Array.isArray(given) || !Object.values(given as object).every(isNames))
    throw new TypeError(
      `deriveDebug is ${showValue(given)}, and must list the structs of each crate, as in { paxos: ["Replica"] }`,
    );
}

/**
 * The folders of the copies.
 * @param words the options that decide which dependencies a build has
 * @throws HostError if a crate or one of its types is not found
 */
export function copyCratesDerivingDebug(
  cargo: Cargo,
  derived: DeriveDebugTypesByCrate,
  words: readonly string[],
): string[] {
  const crates = Object.entries(derived);
  const packages = crates.length === 0 ? [] : cargo.dependencies(words);
  return crates.map(([name, types]) => copyWithDebug(onlyPackage(packages, name), types));
}

function onlyPackage(packages: readonly ResolvedPackage[], name: string): ResolvedPackage {
  const [found, other] = packages.filter((one) => one.name === name);
  const what = `deriveDebug names the crate ${name}`;
  if (found === undefined) {
    const names = packages.map((one) => one.name);
    throw new HostError(
      `${what}, which is no dependency: ${didYouMean(name, names) ?? "add it to Cargo.toml"}`,
    );
  }
  if (other !== undefined)
    throw new HostError(
      `${what}, of which the harness has the versions ${found.version} and ${other.version}`,
    );
  if (found.source === null)
    throw new HostError(`${what}, which comes from a folder: add #[derive(Debug)] to its source`);
  return found;
}

function copyWithDebug({ name, version, manifest_path }: ResolvedPackage, types: readonly string[]): string {
  const original = dirname(manifest_path);
  // The place of a panic begins at this folder.
  const inner = `${name}-${version}`;
  const kept = buildOnce(
    digestOfBuildInputs(original, sourceFilesBelow(original), ["derive Debug", types]),
    (folder) => {
      const copy = join(folder, inner);
      cpSync(original, copy, { recursive: true });
      const declared = rustFilesIn(copy).flatMap((file) => deriveIn(file, types));
      const missing = types.find((type) => !declared.includes(type));
      if (missing === undefined) return;
      const advice = didYouMean(missing, declared) ?? "one that a macro declares cannot get `Debug`";
      throw new HostError(`deriveDebug names ${missing}, which is no struct or enum of ${inner}: ${advice}`);
    },
  );
  return join(kept, inner);
}

const rustFilesIn = (crate: string): string[] =>
  sourceFilesBelow(crate).filter((file) => file.endsWith(".rs"));

/** Edits a file, and returns the names of all its structs and enums. */
function deriveIn(file: string, types: readonly string[]): string[] {
  const text = readFileSync(file, "utf8");
  const edited = text.replaceAll(DECLARATION, (line, indentation, declaration, name) =>
    types.includes(name) ? `${indentation}#[derive(Debug)] ${declaration}` : line,
  );
  if (edited !== text) writeFileSync(file, edited);
  return Array.from(text.matchAll(DECLARATION), (match) => match[3]!);
}
