/**
 * Reads the limits that the control groups of Linux set for this process, as containers and systemd do. The files are described in
 * the kernel's admin guide: cgroup-v2.rst, cgroup-v1/memory.rst and scheduler/sched-bwc.rst.
 */

import { posix } from "node:path";

/** Gives the text of a file, which is empty if the file cannot be read. */
export type ReadFile = (path: string) => string;

export interface CgroupMemory {
  readonly limitBytes: number;
  /** What is left below the limit. The page cache counts as left, since the kernel drops it before it kills a process. */
  readonly leftBytes: number;
}

/** The memory of each group with a limit that this process is in. The limit of an outer group covers the inner ones too. */
export function readCgroupMemoryLimits(read: ReadFile): CgroupMemory[] {
  return groupsOf("memory", read).flatMap(({ version, folder }) => {
    const figure = (name: string): number => Number.parseInt(read(`${folder}/${name}`), 10);
    const statistics = read(`${folder}/memory.stat`);
    const statistic = (name: string): number =>
      Number(new RegExp(`^${name} (\\d+)`, "m").exec(statistics)?.[1]);
    // Above `memory.high`, the kernel slows a process down until it is of no use.
    const limits =
      version === 2
        ? [figure("memory.max"), figure("memory.high")]
        : [figure("memory.limit_in_bytes"), statistic("hierarchical_memory_limit")];
    // Version 2 writes "max" for no limit, and version 1 a number near 2^63.
    const limitBytes = Math.min(...limits.filter(Number.isSafeInteger));
    if (limitBytes === Infinity) return [];
    const used = figure(version === 2 ? "memory.current" : "memory.usage_in_bytes") || 0;
    const prefix = version === 2 ? "" : "total_";
    // The figures `file` and `cache` would include shared memory and tmpfs, which cannot be dropped.
    const cached = statistic(`${prefix}active_file`) + statistic(`${prefix}inactive_file`) || 0;
    return [{ limitBytes, leftBytes: Math.max(0, limitBytes - Math.max(0, used - cached)) }];
  });
}

/** How many cores the CPU quotas keep busy, which may be a fraction; infinite without a quota. */
export function cpuQuotaCores(read: ReadFile): number {
  const quotas = groupsOf("cpu", read).map(({ version, folder }) => {
    const [quota, period] =
      version === 2
        ? read(`${folder}/cpu.max`).split(" ")
        : [read(`${folder}/cpu.cfs_quota_us`), read(`${folder}/cpu.cfs_period_us`)];
    return Number(quota) / Number(period);
  });
  // No quota is written as "max" or -1.
  return Math.min(...quotas.filter((cores) => cores > 0));
}

interface Group {
  readonly version: 1 | 2;
  readonly folder: string;
}

/** The group of this process for a controller, and the groups around it, as far as they are mounted. */
function groupsOf(controller: string, read: ReadFile): Group[] {
  const isAmong = (list: string): boolean => list.split(",").includes(controller);
  const memberships = [...read("/proc/self/cgroup").matchAll(/^\d+:([^:\n]*):(.*)$/gm)];
  // A system may have both versions. Then version 2, whose line names no controller, has those that version 1 lacks.
  const first = memberships.find(([, controllers]) => isAmong(controllers!));
  const path = (first ?? memberships.find(([, controllers]) => controllers === ""))?.[2];
  if (path === undefined) return [];
  const version = first === undefined ? 2 : 1;
  return [...read("/proc/self/mountinfo").matchAll(MOUNT)]
    .filter(([, , , type, options]) => (version === 2 ? type === "cgroup2" : isAmong(options!)))
    .flatMap(([, root, point]) => foldersTo(path, { root: unescaped(root!), point: unescaped(point!) }))
    .map((folder) => ({ version, folder }));
}

/** A line of `mountinfo` for control groups: the group that is mounted, its mount point, the type, and the options. */
const MOUNT = /^\S+ \S+ \S+ (\S+) (\S+) .* - (cgroup2?) \S+ (\S+)$/gm;

/** `mountinfo` writes spaces and backslashes in octal. */
const unescaped = (path: string): string =>
  path.replaceAll(/\\([0-7]{3})/g, (_, digits) => String.fromCharCode(Number.parseInt(digits, 8)));

/** The folders from a mount point down to the group at `path`; none if the mounted group does not contain it. */
function foldersTo(path: string, { root, point }: { root: string; point: string }): string[] {
  const names = posix.relative(root, path).split("/").filter(Boolean);
  if (names[0] === "..") return [];
  return [point, ...names.map((_, i) => posix.join(point, ...names.slice(0, i + 1)))];
}
