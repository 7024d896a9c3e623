import { chmodSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { folder } from "../../../../app/cli/test/fixtures/command.ts";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { digestOfPackages, formerDigestsOfPackages } from "../../hosts/go/go-digest.ts";
import type { GoPackage } from "../../hosts/go/go-packages.ts";
import { GoTool } from "../../hosts/go/go-tool.ts";
import type { Files } from "./fixtures/project.ts";

const FILES = {
  "go.sum": "example.com/sys v1.0.0 h1:one\n",
  "main.go": "package main\n",
  "main_linux.go": 'package main\nimport "example.com/sys/unix"\n',
  "main_windows.go": 'package main\nimport (\n  "example.com/sys/windows" // (a remark)\n  w "vote/win"\n)\n',
  "win/win.go": "package win\n",
};

/** What `go list` says of a harness on one system. It requires version 1.0.0 of a module, and builds `Version`. */
function harnessOn(
  system: "linux" | "windows",
  files: Files = {},
  { Version = "v1.0.0", GoVersion = "1.26" } = {},
) {
  const root = folder({ ...FILES, ...files });
  const Module = { Path: "vote", Main: true, Dir: root, GoMod: join(root, "go.mod"), GoVersion };
  const main = {
    ImportPath: "vote",
    Name: "main",
    Dir: root,
    Module,
    GoFiles: ["main.go", `main_${system}.go`],
  };
  const win = { ImportPath: "vote/win", Name: "win", Dir: join(root, "win"), Module, GoFiles: ["win.go"] };
  const sys = { Path: "example.com/sys", Version, Dir: root };
  const name = system === "linux" ? "unix" : "windows";
  const downloaded = { ImportPath: `example.com/sys/${name}`, Name: name, Dir: root, Module: sys };
  const built: GoPackage[] = system === "linux" ? [downloaded, main] : [downloaded, win, main];
  const go = {
    find: (paths: readonly string[]) => (paths.includes(win.ImportPath) ? [win] : []),
    manifest: () => ({ Module, Require: [{ Path: sys.Path, Version: "v1.0.0" }] }),
  };
  return { digest: digestOfPackages(go, built), former: formerDigestsOfPackages(built) };
}

afterEach(() => void vi.unstubAllEnvs());

test("a harness in Go has one digest on Linux and in a checkout on Windows", () => {
  const files = Object.entries(FILES).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")]);
  expect(harnessOn("windows", Object.fromEntries(files)).digest).toBe(harnessOn("linux").digest);
});

test.each([
  ["main_windows.go", "package main\n", false],
  ["win/win.go", "package win // More.\n", false],
  ["go.sum", "example.com/sys v1.0.0 h1:other\n", false],
  ["main_test.go", "package main\n", true],
  ["generate.go", "//go:build ignore\n\npackage main\n", true],
  ["main.go~", "package main\n", true],
])("a change of %s alters the digest of a Go harness only if it affects the code", (name, text, isSame) => {
  expect(harnessOn("linux", { [name]: text }).digest === harnessOn("linux").digest).toBe(isSame);
});

test("the digest of a Go harness covers a version that go.mod does not name", () => {
  expect(harnessOn("linux", {}, { Version: "v1.1.0" }).digest).not.toBe(harnessOn("linux").digest);
});

test("a Go harness keeps its digest when `go 1.26` becomes `go 1.26.0`", () => {
  const short = harnessOn("linux");
  const long = harnessOn("linux", {}, { GoVersion: "1.26.0" });
  expect(long.digest).toBe(short.digest);
  expect(long.former).toContainEqual(short.former[0]);
});

test.each([
  "models/libraries/etcd-raft",
  "models/libraries/hashicorp-raft",
  "templates/go",
  "templates/go/check",
])("%s names a version of Go that an older Go can download", (module) => {
  expect(readFileSync(join(packageFolder, module, "go.mod"), "utf8")).toMatch(/^go 1\.\d+\.\d+$/m);
});

test.skipIf(process.platform === "win32")(
  "a Go that cannot download the toolchain go1.26 is run again with go1.26.0",
  () => {
    const root = folder({
      go: `#!/bin/sh
if [ "$GOTOOLCHAIN" = auto ]; then echo "go: download go1.26 for linux/amd64: toolchain not available" >&2; exit 1; fi
if [ "$1" = version ]; then echo "$GOTOOLCHAIN"; exit; fi
echo '{ "GOMOD": "go.mod", "GOWORK": "", "GOFLAGS": "", "GOCACHE": "'$PWD'" }'`,
    });
    chmodSync(join(root, "go"), 0o755);
    vi.stubEnv("PATH", root + delimiter + process.env.PATH).stubEnv("GOTOOLCHAIN", "auto");
    expect(new GoTool(root).run("version")).toBe("go1.26.0+auto\n");
  },
);
