import { execFileSync, spawnSync } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, describe, expect, test, vi } from "vitest";
import { TEST_FOLDER } from "../../../test/fixtures/folder.ts";
import { isLong, sampleOf } from "../../../test/fixtures/tiers.ts";
import type { Input } from "../hosts/host.ts";
import { rustProgram } from "../hosts/rust/rust-program.ts";
import { lacksCargo } from "./fixtures/cargo.ts";
import { testHost, testWrites } from "./fixtures/host-suite.ts";

const sum = fileURLToPath(
  new URL("../../../../../src/systems/nodes/test/fixtures/rust-sum", import.meta.url),
);
const crate = fileURLToPath(new URL("../../../../../harness/rust", import.meta.url));

const start = { kind: "start", node: 1, nodes: 3, stored: {}, settings: {} } as const;
const timer = (name: string): Input => ({ kind: "timer", name });
const add = (message: number | string): Input => ({ kind: "message", from: 2, message });

const manifestOf = (name: string): string =>
  `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "2021"\n`;

/** A package without dependencies, in a folder whose name has a space. Its builds go when the tests end. */
function packageOf(files: { readonly [name: string]: string }): string {
  vi.stubEnv("XDG_CACHE_HOME", process.env[TEST_FOLDER]);
  const folder = mkdtempSync(join(process.env[TEST_FOLDER]!, "a package-"));
  const manifest = `${manifestOf("small")}[features]\nmore = []\n`;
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
  testWrites(() => host);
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

    test("gives the same reply whether it continues the previous node or replays from the start", () => {
      const inputs = [start, add(1), add(2), add(3)];
      host.run(inputs.slice(0, 2));
      expect(host.run(inputs)).toEqual(host.run(inputs));
      expect(host.run([start, add(2), add(2), add(3), add(1)])).toMatchObject({ observed: { term: 8 } });
    });

    test("reads what a node has last stored, also since its start", () => {
      const overwriting = (sum: number | null): Input => ({
        ...start,
        stored: { sum: 1 },
        settings: { overwrite: { sum } },
      });
      expect(host.run([overwriting(2), add(0)])).toMatchObject({ observed: { term: 2 } });
      expect(host.run([overwriting(null)])).toMatchObject({ observed: { term: 0 } });
      expect(host.run([start, add(3), timer("load")])).toMatchObject({ effects: [{ result: 3 }] });
    });

    test("reads every digit of a float", () => {
      const values = { leases: [1.0715660391465826e-75, { rate: 0.9856906946328695 }] };
      expect(host.run([{ ...start, settings: { overwrite: values } }])).toMatchObject({
        effects: [{ values }],
      });
    });

    test("does not blame a node if the previous one panics as it is dropped", () => {
      host.run([start, add(177)]);
      expect(host.run([start])).toMatchObject({ observed: { term: 0 } });
    });

    test("does not reuse a node that has panicked", () => {
      host.run([start, add(1)]);
      host.run([start, add(1), timer("fail")]);
      expect(host.run([start, add(1), add(1), add(1)])).toMatchObject({ observed: { term: 3 } });
    });

    test("reports an overflow, and a failed assertion in one line", () => {
      expect(host.run([start, add(255), add(1)])).toEqual({
        failure: "panicked: attempt to add with overflow at src/main.rs:21",
      });
      expect(host.run([start, timer("compare")])).toEqual({
        failure: expect.stringMatching(/^panicked: .*left: .?0.?, right: .?1.? at src\/main.rs:31$/),
      });
    });

    test.skipIf(process.platform === "win32")("lets a node print", () => {
      expect(host.run([start, timer("print")])).toMatchObject({ effects: [] });
    });

    test("blames the harness for a message that JSON cannot hold", () => {
      expect(() => host.run([start, timer("wide")])).toThrow("JSON cannot hold the message");
    });

    test("blames the harness for a message of another type", () => {
      expect(() => host.run([start, add("one")])).toThrow(/cannot read the input .*"one".*expected u8/);
    });
  });

  describe("the build of a Rust program", () => {
    test("lists the local sources, those of dependencies included", () => {
      const files = host.prepare!().files.map((file) => relative(sum, file).replaceAll("\\", "/"));
      const ofCrate = ["Cargo.toml", "src/dump.rs"].map((file) => `../../../../../../harness/rust/${file}`);
      expect(files).toEqual(expect.arrayContaining([...ofCrate, "Cargo.lock", "Cargo.toml", "src/main.rs"]));
      expect(files.filter((file) => file.includes("serde"))).toEqual([]);
    });

    test("has a digest of the sources and features, and not of the folder", () => {
      const digest = (main: string, features: string[] = []): string =>
        rustProgram({ folder: packageOf({ "src/main.rs": main }), features }).prepare!().digest;
      const digests = [digest(MAIN), digest(MAIN), digest(`${MAIN}\n`), digest(MAIN, ["more"])];
      expect(digests.map((one) => digests.indexOf(one))).toEqual([0, 0, 2, 3]);
    });

    test.runIf(isLong)("has a digest that covers the code of other platforms, and no test", () => {
      const files = {
        "Cargo.toml": `${manifestOf("small")}[target.'cfg(target_os = "none")'.dependencies]\nbare = { path = "bare" }\n[workspace]\n`,
        "src/main.rs": `#[cfg(target_os = "none")]\nmod other;\n${MAIN}`,
        "src/other.rs": "",
        "bare/Cargo.toml": manifestOf("bare"),
        "bare/src/lib.rs": "",
      };
      const digests = ["", "tests/one.rs", "src/other.rs", "bare/src/lib.rs"].map(
        (file) =>
          rustProgram({ folder: packageOf({ ...files, ...(file && { [file]: "// More." }) }) }).prepare!()
            .digest,
      );
      expect(digests.map((one) => digests.indexOf(one))).toEqual([0, 0, 2, 3]);
    });

    test("writes only Cargo.lock to the package's folder, and refuses a stale lock file later", () => {
      const folder = packageOf({ "src/main.rs": MAIN });
      rustProgram({ folder }).prepare!();
      expect(readdirSync(folder).sort()).toEqual(["Cargo.lock", "Cargo.toml", "src"]);
      writeFileSync(join(folder, "Cargo.toml"), '[package]\nname = "small"\nversion = "0.2.0"\n');
      expect(() => rustProgram({ folder }).prepare!()).toThrow(/--locked/);
    });

    /** A program that reports the value of an expression, or that it panics, as the failure of every call. */
    const reporting = (expression: string): string => `fn main() { for _ in std::io::stdin().lines() {
      println!("{{\\"failure\\":\\"{:?}\\"}}", std::panic::catch_unwind(|| ${expression}).ok()); } }`;
    const reportIn = (folder: string): unknown => Object(rustProgram({ folder }).run([start])).failure;
    const OFF = "overflow-checks = false\ndebug-assertions = false\n";

    test.for(
      sampleOf(
        [
          ["the profile", `[profile.dev]\n${OFF}`, undefined],
          ["the profile of a package", `[profile.dev.package.lib]\n${OFF}`, undefined],
          ["a level of optimisation", "[profile.dev.package.lib]\nopt-level = 0", "-C opt-level=2"],
          ["RUSTFLAGS", "", "-C overflow-checks=off -Cdebug-assertions=no"],
        ] as const,
        1,
      ),
    )("has overflow checks and debug assertions whatever %s says", ([, profile, flags]) => {
      vi.stubEnv("RUSTFLAGS", flags);
      const folder = packageOf({
        "Cargo.toml": `${manifestOf("small")}[dependencies]\nlib = { path = "lib" }\n[workspace]\n${profile}`,
        "src/main.rs": reporting("(lib::ASSERTS, std::panic::catch_unwind(|| lib::before(0)).ok())"),
        "lib/Cargo.toml": manifestOf("lib"),
        "lib/src/lib.rs":
          "pub const ASSERTS: bool = cfg!(debug_assertions); pub fn before(n: u8) -> u8 { n - 1 }",
      });
      expect(reportIn(folder)).toBe("Some((true, None))");
    });

    test("refuses a configuration whose flags turn the checks off", () => {
      const config = '[build]\nrustflags = ["-C", "overflow-checks=off"]\n';
      const folder = packageOf({ "src/main.rs": MAIN, ".cargo/config.toml": config });
      expect(() => reportIn(folder)).toThrow(/config.toml has the flag overflow-checks=off/);
      writeFileSync(join(folder, ".cargo/config.toml"), 'include = ["fast.toml"]');
      writeFileSync(join(folder, ".cargo/fast.toml"), config);
      expect(() => reportIn(folder)).toThrow(/fast.toml has the flag/);
    });

    test("recompiles a changed file even if its timestamp is older than the last build", () => {
      const folder = packageOf({ "src/main.rs": reporting("1") });
      expect(reportIn(folder)).toBe("Some(1)");
      writeFileSync(join(folder, "src/main.rs"), reporting("2"));
      utimesSync(join(folder, "src/main.rs"), 1, 1);
      expect(reportIn(folder)).toBe("Some(2)");
    });

    test.skipIf(process.platform === "win32").for([
      ["a build script", ["rustc-link-lib=static=term"], ""],
      ["the source", [], '#[link(name = "term", kind = "static")]'],
    ] as const)("relinks a changed C library that %s names", ([, lines, attribute]) => {
      const links = ["rerun-if-changed=build.rs", "rustc-link-search=native=c", ...lines];
      const folder = packageOf({
        "build.rs": `fn main() { ${links.map((line) => `println!("cargo:${line}");`).join("")} }`,
        "src/main.rs": `${attribute} extern "C" { fn term() -> i32; } ${reporting("unsafe { term() }")}`,
        "c/term.c": "int term(void) { return TERM; }",
      });
      const reports = [1, 2].map((term) => {
        const script = `cc -c -DTERM=${term} term.c && ar rcs libterm.a term.o`;
        execFileSync("sh", ["-c", script], { cwd: join(folder, "c") });
        return reportIn(folder);
      });
      expect(reports).toEqual(["Some(1)", "Some(2)"]);
    });

    test.skipIf(process.platform === "win32")(
      "follows a vendored crate, and C that a build script compiles",
      () => {
        const folder = packageOf({
          "Cargo.toml": `${manifestOf("small")}[dependencies]\nlib = "0.1"\n`,
          ".cargo/config.toml":
            '[source.crates-io]\nreplace-with = "own"\n[source.own]\ndirectory = "vendor"\n',
          "vendor/lib/Cargo.toml": manifestOf("lib"),
          "vendor/lib/.cargo-checksum.json": '{"files":{}}',
          "vendor/lib/src/lib.rs": "pub const TERM: u8 = 1;",
          "build.rs": 'fn main() { std::process::Command::new("sh").arg("build.sh").status().unwrap(); }',
          // As with the crate cc, the line about the environment keeps Cargo from watching the folder.
          "build.sh": `cc -c term.c -o "$OUT_DIR/term.o" && cd "$OUT_DIR" && ar rcs libterm.a term.o
          printf 'cargo:%s\\n' rerun-if-env-changed=CC "rustc-link-search=$OUT_DIR" rustc-link-lib=static=term`,
          "src/main.rs": `extern "C" { fn term() -> i32; } ${reporting("(lib::TERM, unsafe { term() })")}`,
          "term.c": "int term(void) { return 1; }",
        });
        expect(reportIn(folder)).toBe("Some((1, 1))");
        writeFileSync(join(folder, "vendor/lib/src/lib.rs"), "pub const TERM: u8 = 2;");
        writeFileSync(join(folder, "term.c"), "int term(void) { return 2; }");
        expect(reportIn(folder)).toBe("Some((2, 2))");
      },
    );

    test("follows a file from which a build script generates code", () => {
      const folder = packageOf({
        "build.rs": `fn main() { println!("cargo:rerun-if-env-changed=PROTOC");
          for file in ["term.proto", "new.proto"] { std::fs::copy(file, std::env::var("OUT_DIR").unwrap() + "/term.rs").ok(); } }`,
        "src/main.rs": reporting('include!(concat!(env!("OUT_DIR"), "/term.rs"))'),
        "term.proto": "1",
      });
      symlinkSync(folder, join(folder, "circle"), "junction");
      expect(reportIn(folder)).toBe("Some(1)");
      writeFileSync(join(folder, "term.proto"), "2");
      expect(reportIn(folder)).toBe("Some(2)");
      writeFileSync(join(folder, "new.proto"), "3");
      expect(reportIn(folder)).toBe("Some(3)");
    });

    test("runs what it has built, also after a later build", () => {
      const folder = packageOf({ "src/main.rs": reporting("1") });
      const first = rustProgram({ folder });
      first.prepare!();
      writeFileSync(join(folder, "src/main.rs"), reporting("2"));
      expect([reportIn(folder), first.run([start])]).toEqual(["Some(2)", { failure: "Some(1)" }]);
    });

    test("recompiles a backdated library if the only earlier build has failed", () => {
      const folder = packageOf({ "src/lib.rs": "pub const TERM: u8 = 1;", "src/main.rs": reporting("typo") });
      expect(() => reportIn(folder)).toThrow("typo");
      writeFileSync(join(folder, "src/main.rs"), reporting("small::TERM"));
      writeFileSync(join(folder, "src/lib.rs"), "pub const TERM: u8 = 2;");
      utimesSync(join(folder, "src/lib.rs"), 1, 1);
      expect(reportIn(folder)).toBe("Some(2)");
    });

    test("recompiles a backdated file when Cargo's `target` and `dep-info-basedir` are set", () => {
      const [, platform] = /host: (.+)/.exec(execFileSync("rustc", ["-vV"], { encoding: "utf8" }))!;
      const folder = packageOf({
        ".cargo/config.toml": `[build]\ntarget = "${platform}"\ndep-info-basedir = "src"\n`,
        "src/lib.rs": "pub const TERM: u8 = 1;",
        "src/main.rs": reporting("small::TERM"),
      });
      expect(reportIn(folder)).toBe("Some(1)");
      writeFileSync(join(folder, "src/lib.rs"), "pub const TERM: u8 = 2;");
      utimesSync(join(folder, "src/lib.rs"), 1, 1);
      expect(reportIn(folder)).toBe("Some(2)");
    });

    test("recompiles a library that is restored with an old timestamp after a failed build", () => {
      const library = "pub const TERM: u8 = 1;";
      const main = reporting("small::TERM");
      const folder = packageOf({ "src/lib.rs": library, "src/main.rs": main });
      expect(reportIn(folder)).toBe("Some(1)");
      writeFileSync(join(folder, "src/lib.rs"), "pub const RENAMED: u8 = 2;");
      expect(() => reportIn(folder)).toThrow("TERM");
      writeFileSync(join(folder, "src/lib.rs"), library);
      utimesSync(join(folder, "src/lib.rs"), 1, 1);
      expect(reportIn(folder)).toBe("Some(1)");
    });

    test("recompiles a file that is restored from a backup after a failed build", () => {
      const main = reporting("small::TERM");
      const folder = packageOf({ "src/lib.rs": "pub const TERM: u8 = 1;", "src/main.rs": main });
      const library = join(folder, "src/lib.rs");
      const backup = join(folder, "lib.bak");
      expect(reportIn(folder)).toBe("Some(1)");
      copyFileSync(library, backup);
      writeFileSync(library, "pub const TERM: u8 = 2;");
      writeFileSync(join(folder, "src/main.rs"), reporting("typo"));
      expect(() => reportIn(folder)).toThrow("typo");
      writeFileSync(join(folder, "src/main.rs"), main);
      renameSync(backup, library);
      expect(reportIn(folder)).toBe("Some(1)");
    });

    test("recompiles a backdated module that so far only another binary has used", () => {
      const main = reporting("small::TERM");
      const library =
        '#[cfg(feature = "wide")] mod wide; #[cfg(feature = "wide")] pub use wide::TERM; #[cfg(not(feature = "wide"))] pub const TERM: u8 = 1;';
      const folder = packageOf({
        "Cargo.toml": `${manifestOf("small")}[features]\nwide = []\n`,
        "src/lib.rs": library,
        "src/wide.rs": "pub const TERM: u8 = 2;",
        "src/bin/a.rs": main,
        "src/bin/b.rs": main,
      });
      const report = (bin: string, features: string[]) => rustProgram({ folder, bin, features }).run([start]);
      expect([report("a", []), report("b", ["wide"])]).toEqual([
        { failure: "Some(1)" },
        { failure: "Some(2)" },
      ]);
      writeFileSync(join(folder, "src/wide.rs"), "pub const TERM: u8 = 3;");
      utimesSync(join(folder, "src/wide.rs"), 1, 1);
      expect(report("a", ["wide"])).toEqual({ failure: "Some(3)" });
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
