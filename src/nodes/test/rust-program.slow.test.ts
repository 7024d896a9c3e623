import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, describe, expect, test, vi } from "vitest";
import { TEST_FOLDER } from "../../test/fixtures/folder.ts";
import type { Input } from "../hosts/host.ts";
import { rustProgram } from "../hosts/rust-program.ts";
import { lacksCargo } from "./fixtures/cargo.ts";
import { testHost } from "./fixtures/host-suite.ts";

const sum = fileURLToPath(new URL("../../../../src/nodes/test/fixtures/rust-sum", import.meta.url));
const crate = fileURLToPath(new URL("../../../../harness/rust", import.meta.url));

const start: Input = { kind: "start", node: 1, nodes: 3, stored: {}, settings: {} };
const timer = (name: string): Input => ({ kind: "timer", name });
const add = (message: number | string): Input => ({ kind: "message", from: 2, message });

/** A package without dependencies, in a folder whose name has a space. Its builds go when the tests end. */
function packageOf(files: { readonly [name: string]: string }): string {
  vi.stubEnv("XDG_CACHE_HOME", process.env[TEST_FOLDER]);
  const folder = mkdtempSync(join(process.env[TEST_FOLDER]!, "a package-"));
  const manifest = '[package]\nname = "small"\nversion = "0.1.0"\nedition = "2021"\n[features]\nmore = []\n';
  for (const [name, text] of Object.entries({ "Cargo.toml": manifest, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const MAIN = "fn main() {}";

afterEach(() => void vi.unstubAllEnvs());

test("a Rust program names Cargo if that is missing", () => {
  vi.stubEnv("PATH", "");
  expect(() => rustProgram({ folder: sum }).prepare!()).toThrow(/`cargo`, which was not found: install Rust/);
});

test("a Rust program needs a Cargo.toml", () => {
  expect(() => rustProgram({ folder: join(sum, "src") }).prepare!()).toThrow(/has no Cargo.toml/);
});

describe.skipIf(lacksCargo)("with Cargo", () => {
  const host = rustProgram({ folder: sum, callSeconds: 2 });
  testHost("a Rust program", () => host);

  describe("the crate muchado-node", () => {
    // These modules use no other crate, so they compile in a moment.
    test.for(["dump.rs", "panics.rs"])("passes the unit tests in %s", (file) => {
      const tests = join(process.env[TEST_FOLDER]!, `${file}.exe`);
      execFileSync("rustc", [
        "--test",
        "--edition=2021",
        "-Adead_code",
        "-o",
        tests,
        join(crate, "src", file),
      ]);
      expect(spawnSync(tests, { encoding: "utf8" }).stdout).toMatch(/test result: ok. [1-9]/);
    });

    test("answers alike whether it goes on from the previous node or starts anew", () => {
      const inputs = [start, add(1), add(2), add(3)];
      host.run(inputs.slice(0, 2));
      expect(host.run(inputs)).toEqual(host.run(inputs));
      expect(host.run([start, add(2), add(2), add(3), add(1)])).toMatchObject({ observed: { term: 8 } });
    });

    test("keeps no node that has panicked", () => {
      host.run([start, add(1)]);
      host.run([start, add(1), timer("fail")]);
      expect(host.run([start, add(1), add(1), add(1)])).toMatchObject({ observed: { term: 3 } });
    });

    test("reports an overflow, and a failed assertion in one line", () => {
      expect(host.run([start, add(255), add(1)])).toEqual({
        failure: "panicked: attempt to add with overflow at src/main.rs:18",
      });
      expect(host.run([start, timer("compare")])).toEqual({
        failure: expect.stringMatching(/^panicked: .*left: .?0.?, right: .?1.? at src\/main.rs:28$/),
      });
    });

    test.skipIf(process.platform === "win32")("lets a node print", () => {
      expect(host.run([start, timer("print")])).toMatchObject({ effects: [] });
    });

    test("blames the harness for a message of another type", () => {
      expect(() => host.run([start, add("one")])).toThrow(/cannot read the input .*"one".*expected u8/);
    });
  });

  describe("the build of a Rust program", () => {
    test("lists the local sources, those of dependencies included", () => {
      const files = host.prepare!().files.map((file) => relative(sum, file).replaceAll("\\", "/"));
      const ofCrate = ["Cargo.toml", "src/dump.rs"].map((file) => `../../../../../harness/rust/${file}`);
      expect(files).toEqual(expect.arrayContaining([...ofCrate, "Cargo.lock", "Cargo.toml", "src/main.rs"]));
      expect(files.filter((file) => file.includes("serde"))).toEqual([]);
    });

    test("has a digest of the sources and features, and not of the folder", () => {
      const digest = (main: string, features: string[] = []): string =>
        rustProgram({ folder: packageOf({ "src/main.rs": main }), features }).prepare!().digest;
      const digests = [digest(MAIN), digest(MAIN), digest(`${MAIN}\n`), digest(MAIN, ["more"])];
      expect(digests.map((one) => digests.indexOf(one))).toEqual([0, 0, 2, 3]);
    });

    test("writes only a lock file to the folder, and then keeps to it", () => {
      const folder = packageOf({ "src/main.rs": MAIN });
      rustProgram({ folder }).prepare!();
      expect(readdirSync(folder).sort()).toEqual(["Cargo.lock", "Cargo.toml", "src"]);
      writeFileSync(join(folder, "Cargo.toml"), '[package]\nname = "small"\nversion = "0.2.0"\n');
      expect(() => rustProgram({ folder }).prepare!()).toThrow(/--locked/);
    });

    test("shows the compiler's errors", () => {
      const folder = packageOf({ "src/main.rs": "fn main() { missing() }" });
      expect(() => rustProgram({ folder }).prepare!()).toThrow(/main.rs:1:13: error.*`missing`/);
    });

    test("needs exactly one binary", () => {
      expect(() => rustProgram({ folder: packageOf({ "src/lib.rs": "" }) }).prepare!()).toThrow(/no binary/);
      const folder = packageOf({ "src/bin/a.rs": MAIN, "src/bin/b.rs": MAIN });
      expect(() => rustProgram({ folder }).prepare!()).toThrow(/several binaries/);
      expect(rustProgram({ folder, bin: "b" }).prepare!().files).toContain(join(folder, "src/bin/b.rs"));
    });
  });
});
