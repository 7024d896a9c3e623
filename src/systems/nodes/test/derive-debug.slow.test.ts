import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { TEST_FOLDER } from "../../../test/fixtures/folder.ts";
import { rustProgram } from "../hosts/rust/rust-program.ts";
import { lacksCargo } from "./fixtures/cargo.ts";

/** It answers every call with the `Debug` text of a struct that has none. */
const MAIN = `fn main() {
    for _ in std::io::stdin().lines() {
        println!(r#"{{"effects":[],"observed":{{}},"dump":"{:?}"}}"#, itoa::Buffer::new());
    }
}`;

function newPackage(): string {
  vi.stubEnv("XDG_CACHE_HOME", process.env[TEST_FOLDER]);
  const folder = mkdtempSync(join(process.env[TEST_FOLDER]!, "a package-"));
  const manifest =
    '[package]\nname = "small"\nversion = "0.1.0"\nedition = "2021"\n[dependencies]\nitoa = "=1.0.15"\n';
  mkdirSync(join(folder, "src"));
  writeFileSync(join(folder, "Cargo.toml"), manifest);
  writeFileSync(join(folder, "src", "main.rs"), MAIN);
  return folder;
}

afterEach(() => void vi.unstubAllEnvs());

test("deriveDebug needs a list for each crate", () => {
  expect(() => rustProgram({ folder: ".", deriveDebug: ["Buffer"] as never })).toThrow(
    "must list the structs of each crate",
  );
});

describe.skipIf(lacksCargo)("deriveDebug", () => {
  const deriveDebug = { itoa: ["Buffer"] };

  test("shows the private fields of a published crate, which stays as it is", () => {
    const folder = newPackage();
    const host = rustProgram({ folder, deriveDebug });
    const start = { kind: "start", node: 0, nodes: 1, stored: {}, settings: {} } as const;
    expect(Object(host.run([start])).dump).toMatch(/^Buffer \{ bytes: /);
    expect(readFileSync(join(folder, "Cargo.lock"), "utf8")).toMatch(/name = "itoa"\n.*\nsource = "/);
    expect(() => rustProgram({ folder }).prepare!()).toThrow("doesn't implement `Debug`");
  });

  test("leaves the digest and the watched files independent of the cache", () => {
    const folder = newPackage();
    const first = rustProgram({ folder, deriveDebug }).prepare!();
    vi.stubEnv("XDG_CACHE_HOME", mkdtempSync(join(process.env[TEST_FOLDER]!, "cache-")));
    expect(rustProgram({ folder, deriveDebug }).prepare!().digest).toBe(first.digest);
    expect(first.files.filter((file) => !file.startsWith(folder))).toEqual([]);
  });

  test.for([
    [{ itao: ["Buffer"] }, "the crate itao, which is no dependency: did you mean `itoa`?"],
    [{ itoa: ["Bufer"] }, "Bufer, which is no struct or enum of itoa-1.0.15: did you mean `Buffer`?"],
    [{ small: ["Node"] }, "comes from a folder: add #[derive(Debug)] to its source"],
  ] as const)("refuses %j", ([wrong, message]) => {
    expect(() => rustProgram({ folder: newPackage(), deriveDebug: wrong }).prepare!()).toThrow(message);
  });
});
