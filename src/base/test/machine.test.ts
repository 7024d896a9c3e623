import { describe, expect, test } from "vitest";
import {
  allowedMemoryBytes,
  availableBytes,
  availableCores,
  installedMemoryBytes,
  type MachineResources,
} from "../machine.ts";

const GIB = 2 ** 30;
type Files = { readonly [path: string]: string | number };

/** A machine with 64 GiB and 32 cores. */
function machine(platform: NodeJS.Platform, freeGib: number, files: Files = {}): MachineResources {
  return {
    platform,
    totalBytes: () => 64 * GIB,
    freeBytes: () => freeGib * GIB,
    cores: () => 32,
    read: (path) => (path in files ? `${files[path]}\n` : ""),
  };
}

const figuresOf = (one: MachineResources) => ({
  availableGib: availableBytes(one) / GIB,
  allowedGib: allowedMemoryBytes(one) / GIB,
  cores: availableCores(one),
});

const onLinux = (...files: readonly Files[]) => figuresOf(machine("linux", 40, Object.assign({}, ...files)));
const UNLIMITED = { availableGib: 40, allowedGib: 64, cores: 32 };

/** The files of a group, by its folder below /sys/fs/cgroup. */
const group = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`/sys/fs/cgroup${folder}/${name}`, text]));

const statistics = (gibs: { readonly [name: string]: number }): string =>
  Object.entries(gibs)
    .map(([name, gib]) => `${name} ${gib * GIB}`)
    .join("\n");

test("This machine has some memory and a core", () => {
  expect(availableBytes()).toBeGreaterThan(0);
  expect(availableBytes()).toBeLessThanOrEqual(allowedMemoryBytes());
  expect(allowedMemoryBytes()).toBeLessThanOrEqual(installedMemoryBytes());
  expect(availableCores()).toBeGreaterThanOrEqual(1);
});

test("macOS has half of its memory available, though Node 20 and 22 report next to none", () => {
  expect(figuresOf(machine("darwin", 0.1))).toEqual({ ...UNLIMITED, availableGib: 32 });
  expect(figuresOf(machine("darwin", 40))).toEqual(UNLIMITED);
});

test.for(["win32", "linux"] as const)(
  "Without control groups, %s has the memory and cores that it reports",
  (platform) => {
    expect(figuresOf(machine(platform, 3))).toEqual({ ...UNLIMITED, availableGib: 3 });
  },
);

describe("with control groups of version 2", () => {
  const member = (path: string): Files => ({
    "/proc/self/cgroup": `0::${path}`,
    "/proc/self/mountinfo": [
      "25 30 0:23 / /sys rw,nosuid shared:7 - sysfs sysfs rw",
      "34 25 0:29 / /sys/fs/cgroup ro,nosuid shared:9 - cgroup2 cgroup rw,nsdelegate",
    ].join("\n"),
  });

  test("a group without limits leaves the machine's figures as they are", () => {
    const files = {
      "memory.max": "max",
      "memory.high": "max",
      "memory.current": GIB,
      "cpu.max": "max 100000",
    };
    expect(onLinux(member("/"), group("", files))).toEqual(UNLIMITED);
  });

  test("the page cache counts as available memory, and shared memory does not", () => {
    const files = {
      "memory.max": 8 * GIB,
      "memory.current": 8 * GIB,
      "memory.stat": statistics({ anon: 1, file: 7, shmem: 2, inactive_file: 4, active_file: 1 }),
    };
    expect(onLinux(member("/"), group("", files))).toEqual({ availableGib: 5, allowedGib: 8, cores: 32 });
  });

  test("a limit above the machine's memory adds no memory", () => {
    expect(onLinux(member("/"), group("", { "memory.max": 128 * GIB }))).toEqual(UNLIMITED);
  });

  test("no memory is available above the limit at which the kernel throttles", () => {
    const files = { "memory.max": 8 * GIB, "memory.high": 2 * GIB, "memory.current": 3 * GIB };
    expect(onLinux(member("/"), group("", files))).toMatchObject({ availableGib: 0, allowedGib: 2 });
  });

  test.for([
    ["200000 100000", 2],
    ["125000 50000", 2],
    ["50000 100000", 1],
    ["6400000 100000", 32],
  ] as const)("the quota %s gives %i cores", ([quota, cores]) => {
    expect(onLinux(member("/"), group("", { "cpu.max": quota })).cores).toBe(cores);
  });

  test("nested groups give the tightest limits, minus the memory that sibling groups use", () => {
    const figures = onLinux(
      member("/pods/pod/job"),
      group("/pods", { "memory.max": 16 * GIB, "memory.current": 14 * GIB, "cpu.max": "800000 100000" }),
      group("/pods/pod", { "memory.max": "max", "cpu.max": "300000 100000" }),
      group("/pods/pod/job", { "memory.max": 4 * GIB, "memory.current": GIB, "cpu.max": "max 100000" }),
      group("/pods/other", { "memory.max": GIB, "cpu.max": "100000 100000" }),
    );
    expect(figures).toEqual({ availableGib: 2, allowedGib: 4, cores: 3 });
  });
});

describe("with control groups of version 1", () => {
  /** Version 2 is mounted as well, without controllers. */
  const member = (path: string, root: string): Files => ({
    "/proc/self/cgroup": `5:cpuset:/\n4:memory:${path}\n3:cpu,cpuacct:${path}\n1:name=systemd:/\n0::/`,
    "/proc/self/mountinfo": [
      "40 36 0:31 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw",
      "41 36 0:32 / /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset",
      `42 36 0:33 ${root} /sys/fs/cgroup/cpu,cpuacct ro master:11 - cgroup cgroup rw,cpu,cpuacct`,
      `43 36 0:34 ${root} /sys/fs/cgroup/memory ro master:12 - cgroup cgroup rw,memory`,
    ].join("\n"),
  });
  const quota = (microseconds: number): Files => ({
    "cpu.cfs_quota_us": microseconds,
    "cpu.cfs_period_us": 100000,
  });
  const NO_LIMIT = { "memory.limit_in_bytes": "9223372036854771712", "memory.usage_in_bytes": GIB };
  const LIMIT = {
    "memory.limit_in_bytes": 4 * GIB,
    "memory.usage_in_bytes": 4 * GIB,
    "memory.stat": statistics({
      inactive_file: 0,
      active_file: 0,
      total_inactive_file: 2,
      total_active_file: 1,
    }),
  };
  const LIMITED = { availableGib: 3, allowedGib: 4, cores: 2 };

  test("a group without limits leaves the machine's figures as they are", () => {
    const files = [group("/memory", NO_LIMIT), group("/cpu,cpuacct", quota(-1))];
    expect(onLinux(member("/", "/"), ...files)).toEqual(UNLIMITED);
  });

  test.for([
    ["/docker/0a1b", "/docker/0a1b"],
    ["/machine.slice/a\\x2db.scope", "/machine.slice/a\\134x2db.scope"],
  ] as const)("a container finds its group %s at the mount point", ([path, root]) => {
    const files = [group("/memory", LIMIT), group("/cpu,cpuacct", quota(200000))];
    expect(onLinux(member(path, root), ...files)).toEqual(LIMITED);
    expect(onLinux(member("/elsewhere", root), ...files)).toEqual(UNLIMITED);
  });

  test("the limits of an outer group count", () => {
    const figures = onLinux(
      member("/jobs/one", "/"),
      group("/memory/jobs", LIMIT),
      group("/memory/jobs/one", NO_LIMIT),
      group("/cpu,cpuacct/jobs", quota(200000)),
      group("/cpu,cpuacct/jobs/one", quota(-1)),
    );
    expect(figures).toEqual(LIMITED);
  });

  test("the memory limit of an outer group counts even if that is not mounted", () => {
    const files = { ...NO_LIMIT, "memory.stat": statistics({ hierarchical_memory_limit: 4 }) };
    expect(onLinux(member("/pod/job", "/pod/job"), group("/memory", files))).toEqual({
      ...LIMITED,
      cores: 32,
    });
  });
});
