/** Finds out where pip has taken installed packages from, by the files `direct_url.json` of PEP 610. */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { getOrCreate } from "../../../../base/get-or-create.ts";
import { HostError } from "../host.ts";

/** Of a package that comes from a folder, a repository or an archive, and not from an index. */
export interface PackageOrigin {
  /** The package's folder `.dist-info`. */
  readonly metadata: string;
  readonly url: string;
  readonly dir_info?: object;
  readonly vcs_info?: { readonly commit_id: string };
  /** The hash is written as in `sha256=1f…`. */
  readonly archive_info?: { readonly hash?: string };
}

/** @param packages a folder such as `site-packages` */
export function packageOriginsIn(packages: string): PackageOrigin[] {
  return readdirSync(packages).flatMap((name) => {
    const metadata = join(packages, name);
    const file = join(metadata, "direct_url.json");
    return existsSync(file) ? { ...JSON.parse(readFileSync(file, "utf8")), metadata } : [];
  });
}

/** An installed file, and the file in the user's project that it was copied from. */
export interface InstalledFileCopy {
  readonly path: string;
  readonly original: string;
}

/** @param installed each with its path within its package, as in `raft/log.py` */
export function findInstalledFileCopies(
  installed: readonly { readonly name: string; readonly path: string }[],
): InstalledFileCopy[] {
  const projects = new Map<string, Map<string, string>>();
  return installed.flatMap(({ name, path }) => {
    const packages = path.slice(0, -name.length);
    const project = getOrCreate(projects, packages, () => projectsByFile(packages)).get(name);
    const original = project && originalIn(project, name);
    return original ? { path, original } : [];
  });
}

/** @throws HostError if the original has been edited since it was copied */
export function refuseStaleInstalledCopy({ path, original }: InstalledFileCopy): void {
  // The contents alone do not tell, since a build may rewrite a file, for instance to put in the version.
  const isEdited = statSync(original).ctimeMs > statSync(path).ctimeMs;
  if (isEdited && !readFileSync(original).equals(readFileSync(path)))
    throw new HostError(
      `${original} has changed since pip copied it to ${path}: install it again, or name its folder in the option sources`,
    );
}

/** For each file that pip has copied from a folder of this machine, that folder. */
function projectsByFile(packages: string): Map<string, string> {
  const local = existsSync(packages) ? packageOriginsIn(packages).filter(({ dir_info }) => dir_info) : [];
  return new Map(
    local.flatMap(({ metadata, url }) => {
      const record = join(metadata, "RECORD");
      const rows = existsSync(record) ? readFileSync(record, "utf8").split("\n") : [];
      const project = fileURLToPath(url);
      return existsSync(project) ? rows.map((row) => [row.split(",")[0]!, project] as const) : [];
    }),
  );
}

/** Packages lie in the project's folder or in one such as `src`. `undefined` unless just one place has the file. */
function originalIn(project: string, name: string): string | undefined {
  const atTop = join(project, name);
  const inSrc = join(project, "src", name);
  const usual = [atTop, inSrc].filter(existsSync);
  const found =
    usual.length > 0
      ? usual
      : readdirSync(project)
          .map((one) => join(project, one, name))
          .filter(existsSync);
  return found.length === 1 ? found[0] : undefined;
}
