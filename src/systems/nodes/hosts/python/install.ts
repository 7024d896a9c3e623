/**
 * Has pip install requirements into the cache.
 *
 * An installation is used again only if its requirements tell what is in it. A folder, a branch or an archive can change under
 * the same name, and only its build knows which files it reads. So with one of those, pip runs every time.
 */

import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { cacheFolder, readCached, writeCached } from "../../../../base/toolchain/cache.ts";
import { HostError } from "../host.ts";
import { buildOnce, cachedBuildFolder, digestOfBuildInputs } from "../process/toolchain.ts";
import type { PythonInterpreter } from "./interpreter.ts";
import { packageOriginsIn } from "./origins.ts";
import { type PipRequirements, readPipRequirements } from "./requirements.ts";

export interface PipInstallation {
  /** The folder with the packages. No later installation changes it. */
  readonly packages: string;
  /** The files of requirements. */
  readonly files: readonly string[];
}

const PACKAGES = "site-packages";

/** @throws HostError if pip fails */
export function installPipRequirements(interpreter: PythonInterpreter, file: string): PipInstallation {
  const requirements = readPipRequirements(file, interpreter.folder);
  const { files, lines, archives, isOpen } = requirements;
  const name = `pip-${digestOfBuildInputs("", [], [lines, archives, interpreter.version])}.txt`;
  const known = isOpen ? undefined : readCached(name)?.toString();
  const kept = known && join(cachedBuildFolder(known), PACKAGES);
  if (kept && existsSync(kept)) return { packages: kept, files };

  const scratch = mkdtempSync(join(cacheFolder(), "pip-"));
  try {
    const made = runPip(interpreter, file, scratch);
    const isReusable = isPinned(made, requirements);
    const digest = digestOfBuildInputs(made, filesWithoutBytecode(made), interpreter.version);
    const folder = buildOnce(digest, (out) => renameSync(made, join(out, PACKAGES)));
    if (isReusable) writeCached(name, digest);
    return { packages: join(folder, PACKAGES), files };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns the folder with the packages. */
function runPip(interpreter: PythonInterpreter, file: string, scratch: string): string {
  const target = join(scratch, PACKAGES);
  mkdirSync(target);
  // Otherwise setuptools keeps its copy of a file in the project's folder `build`, unless the file is newer.
  const settings = join(scratch, "setuptools.cfg");
  writeAtomically(settings, "[build]\nforce = 1\n");
  // pip's own cache knows the wheel of an archive by the archive's path.
  const options = ["--quiet", "--no-input", "--disable-pip-version-check", "--no-user", "--no-cache-dir"];
  try {
    const words = ["-m", "pip", "install", ...options, "--target", target, "--requirement", file];
    interpreter.run(words, { DIST_EXTRA_CONFIG: settings });
  } catch (error) {
    if (!String(error).includes("No module named pip")) throw error;
    throw new HostError(
      `${interpreter.executable} has no pip to install ${file}: add it, as with \`python -m ensurepip\``,
    );
  }
  return target;
}

/** Whether each package is from an index, or the requirements name its commit or its hash. */
function isPinned(packages: string, { lines, isOpen }: PipRequirements): boolean {
  // Where an older pip runs `setup.py install`, it does not record the origin.
  if (isOpen || readdirSync(packages).some((name) => /\.egg-(info|link)$/.test(name))) return false;
  return packageOriginsIn(packages).every(({ vcs_info, archive_info }) => {
    const pin = vcs_info?.commit_id ?? archive_info?.hash?.split("=")[1];
    return pin !== undefined && lines.some((line) => line.includes(pin));
  });
}

/** Bytecode holds the time of its installation. */
const filesWithoutBytecode = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .sort()
    .map((name) => join(folder, name))
    .filter((path) => !path.includes("__pycache__") && statSync(path).isFile());
