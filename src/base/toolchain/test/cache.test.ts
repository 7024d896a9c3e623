import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { buildOnce } from "../../../systems/nodes/hosts/process/toolchain.ts";
import { cacheFolder, readCached, sendCacheNoticesTo, trustedCacheSubfolder, writeCached } from "../cache.ts";

const isRoot = process.geteuid?.() === 0;
const STRANGER = 4321;

let home = "";
let temporary = "";
let usual = "";
let spare = "";
let notices: string[] = [];

beforeEach(() => {
  [home, temporary] = [realpathSync(folder()), realpathSync(folder())];
  [usual, spare] = [join(home, "muchado"), join(temporary, `muchado-cache-${process.geteuid?.()}`)];
  vi.stubEnv("XDG_CACHE_HOME", home);
  vi.stubEnv("TMPDIR", temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  notices = [];
  sendCacheNoticesTo((text) => notices.push(text));
});

function made(path: string, mode: number): string {
  mkdirSync(path, { recursive: true });
  chmodSync(path, mode);
  return path;
}

function withUmask<T>(mask: number, use: () => T): T {
  const before = process.umask(mask);
  try {
    return use();
  } finally {
    process.umask(before);
  }
}

describe("the cache", () => {
  test("is made private, whatever the umask is", () => {
    withUmask(0, () => writeCached("answer", "unsat"));
    expect([cacheFolder(), statSync(usual).mode & 0o777]).toEqual([usual, 0o700]);
    expect([String(readCached("answer")), readCached("other"), notices]).toEqual(["unsat", undefined, []]);
  });

  test("may be readable for all, and lie in a sticky folder or behind a link of the user's", () => {
    made(usual, 0o755);
    chmodSync(home, 0o1777);
    expect(cacheFolder()).toBe(usual);
    symlinkSync(home, join(temporary, "link"));
    vi.stubEnv("XDG_CACHE_HOME", join(temporary, "link"));
    expect([cacheFolder(), notices]).toEqual([usual, []]);
  });

  test.for([0o777, 0o1777, 0o702].map((mode) => [mode.toString(8), mode] as const))(
    "switches to a spare folder if its own has mode %s, and warns once",
    ([, mode]) => {
      writeCached("answer", "unsat");
      chmodSync(usual, mode);
      expect([readCached("answer"), cacheFolder()]).toEqual([undefined, spare]);
      expect(notices).toEqual([`another user can write ${usual}, so the cache is in ${spare}`]);
    },
  );

  test("moves away from a folder that others can replace, and makes nothing there", () => {
    chmodSync(home, 0o777);
    expect([cacheFolder(), readdirSync(home)]).toEqual([spare, []]);
  });

  test("moves away from a link that leads to an unsafe folder", () => {
    symlinkSync(made(join(made(join(home, "open"), 0o777), "inner"), 0o700), usual);
    expect(cacheFolder()).toBe(spare);
  });

  test.runIf(isRoot).for([
    ["another user owns", STRANGER, 0, 0o700],
    ["another group can write", 0, STRANGER, 0o770],
    ["root's group can write", 0, 0, 0o770],
  ] as const)("moves away from a folder that %s", ([, user, group, mode]) => {
    chownSync(made(usual, mode), user, group);
    expect(cacheFolder()).toBe(spare);
  });

  test("moves without a warning if its folder cannot be made", () => {
    writeFileSync(usual, "");
    expect([cacheFolder(), notices]).toEqual([spare, []]);
  });

  test("uses a private temporary folder if others can write both its usual and its spare folder", () => {
    made(usual, 0o777);
    made(spare, 0o777);
    writeCached("answer", "unsat");
    expect([dirname(cacheFolder()), statSync(cacheFolder()).mode & 0o777]).toEqual([temporary, 0o700]);
    expect([String(readCached("answer")), readdirSync(usual), readdirSync(spare)]).toEqual(["unsat", [], []]);
  });

  test("ignores modes where there are no user ids, as on Windows", () => {
    writeCached("answer", "unsat");
    for (const path of [usual, join(usual, "answer")]) chmodSync(path, 0o777);
    const { geteuid } = process;
    Object.assign(process, { geteuid: undefined });
    onTestFinished(() => void Object.assign(process, { geteuid }));
    expect([cacheFolder(), String(readCached("answer"))]).toEqual([usual, "unsat"]);
  });
});

describe("a file in the cache", () => {
  test("is not read if others can write it, and is replaced", () => {
    writeCached("answer", "unsat");
    chmodSync(join(usual, "answer"), 0o666);
    expect(readCached("answer")).toBeUndefined();
    writeCached("answer", "unknown");
    expect(String(readCached("answer"))).toBe("unknown");
  });

  test.runIf(isRoot)("is not read if another user owns it", () => {
    writeCached("answer", "unsat");
    chownSync(join(usual, "answer"), STRANGER, 0);
    expect(readCached("answer")).toBeUndefined();
  });

  test("is neither read nor written through a link", () => {
    const target = join(home, "target");
    writeFileSync(target, "unsat");
    symlinkSync(target, join(cacheFolder(), "answer"));
    expect(readCached("answer")).toBeUndefined();
    writeCached("answer", "unknown");
    expect(readFileSync(target, "utf8")).toBe("unsat");
  });

  test("is skipped without an error or leftovers if it cannot be written", () => {
    mkdirSync(join(cacheFolder(), "answer"));
    writeCached("answer", "unsat");
    expect(readdirSync(usual)).toEqual(["answer"]);
  });
});

describe("a build in the cache", () => {
  const built = (text: string): string =>
    join(
      buildOnce("digest", (out) => writeFileSync(join(out, "harness"), text)),
      "harness",
    );

  test("is kept, whatever the umask is", () => {
    withUmask(0, () => built("first"));
    expect([readFileSync(built("second"), "utf8"), notices]).toEqual(["first", []]);
  });

  test("is made again if others can write a file of it", () => {
    chmodSync(built("first"), 0o777);
    expect(readFileSync(built("second"), "utf8")).toBe("second");
    expect(notices).toEqual([expect.stringMatching(/^another user could write in .* built again/)]);
  });

  test("keeps Cargo's world-writable files only while no other user can enter their folder", () => {
    const target = made(join(cacheFolder(), "cargo"), 0o700);
    made(join(target, "debug/deps"), 0o777);
    expect(existsSync(trustedCacheSubfolder("cargo", { isShielded: true }))).toBe(true);
    chmodSync(target, 0o755);
    expect(existsSync(trustedCacheSubfolder("cargo", { isShielded: true }))).toBe(false);
  });
});
