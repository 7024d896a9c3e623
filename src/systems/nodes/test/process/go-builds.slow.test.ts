import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { muchado } from "../../../../app/cli/test/fixtures/command.ts";
import { templateFiles } from "../../../../app/runner/init.ts";
import { executableDigestsByCode } from "../../../../modelling/model/foreign-code.ts";
import { packageFolder } from "../../../../modelling/model/stack.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { lacks } from "../../../../test/fixtures/tools.ts";
import { digestOfPackages } from "../../hosts/go/go-digest.ts";
import { goProgram } from "../../hosts/go/go-program.ts";
import { GoTool } from "../../hosts/go/go-tool.ts";
import { lacksGo } from "./fixtures/go.ts";
import { START } from "./fixtures/inputs.ts";
import { type Files, projectOf, writeFiles } from "./fixtures/project.ts";

const MODEL = `import { goProgram, nodeModel } from "muchado/nodes";
const host = goProgram({ folder: new URL("check", import.meta.url) });
export default nodeModel({ name: "vote", about: "an election in Go", host, timers: { election: 2 } });
`;

/** A harness that observes `vote.Term()` as its term. */
const MAIN = `package main
import ("example.com/vote"; "muchado/node")
type peer struct{ ticks int }
func (p *peer) Timer(string) { p.ticks++ }
func (peer) Receive(int, string) {}
func (peer) Request(int, string) {}
func (peer) Observe() node.Observation { return node.Observation{Term: uint64(vote.Term())} }
func main() { node.Serve(func(*node.Host) node.Node[string, string] { return &peer{} }) }
`;
const library = (term: number): Files => ({
  "vote.go": `package vote\nfunc Term() int { return ${term} }\n`,
});

/** A library, and its harness in the module that `muchado init` writes. */
const project = (files: Files = {}): string =>
  projectOf({
    "go.mod": "module example.com/vote\n\ngo 1.22\n",
    "check/go.mod": templateFiles("go")["check/go.mod"]!.replaceAll("replog", "vote"),
    "check/main.go": MAIN,
    ...library(1),
    ...files,
  });

const hostIn = (root: string) => goProgram({ folder: join(root, "check") });
const termIn = (root: string): unknown => Object(hostIn(root).run([START])).observed.term;
const go = (cwd: string, ...words: string[]): string => execFileSync("go", words, { cwd, encoding: "utf8" });

afterEach(() => void vi.unstubAllEnvs());

// Each test links executables, which takes seconds.
describe.skipIf(lacksGo)("a harness in Go", () => {
  test("follows changes to its library, and adds no dependency to the library's module", () => {
    const root = project({
      "user/go.mod":
        "module user\ngo 1.22\nrequire example.com/vote v0.0.0\nreplace example.com/vote => ../\n",
    });
    expect(termIn(root)).toBe(1);
    writeFiles(root, library(2));
    expect(termIn(root)).toBe(2);
    expect(go(join(root, "user"), "list", "-m", "all")).not.toContain("muchado");
  });

  test.runIf(isLong)("has one digest on all platforms, which covers the code of each", () => {
    const root = project({
      "vote.go": "package vote\nfunc Term() int { return term }\n",
      "term_other.go": "//go:build !windows\n\npackage vote\nconst term = 1\n",
      "term_windows.go": 'package vote\nimport "example.com/vote/win"\nconst term = win.Term\n',
      "win/win_windows.go": "package win\nconst Term = 1\n",
    });
    const digestOn = (GOOS: string, GOARCH: string): string => {
      vi.stubEnv("GOOS", GOOS).stubEnv("GOARCH", GOARCH);
      const tool = new GoTool(join(root, "check"));
      return digestOfPackages(tool, tool.packages());
    };
    const digest = digestOn("linux", "amd64");
    expect([digestOn("darwin", "arm64"), digestOn("windows", "386")]).toEqual([digest, digest]);
    writeFiles(root, { "win/win_windows.go": "package win\nconst Term = 2\n" });
    expect(digestOn("linux", "amd64")).not.toBe(digest);
  });

  test.runIf(isLong)("follows a header that assembly includes from another folder", () => {
    const root = project({
      "vote.go": "package vote\nvar term int32\nfunc Term() int { return int(term) }\n",
      "term.s":
        '#include "textflag.h"\n#include "inc/term.h"\nDATA ·term(SB)/4, $TERM\nGLOBL ·term(SB), NOPTR, $4\n',
    });
    const built = [1, 2, 2].map((term) => {
      writeFiles(root, { "inc/term.h": `#define TERM ${term}\n` });
      const host = hostIn(root);
      return [executableDigestsByCode.get(host.prepare!().digest), Object(host.run([START])).observed.term];
    });
    expect(built).toEqual([[expect.any(String), 1], [expect.any(String), 2], built[1]]);
  });

  test.runIf(isLong)(
    "builds despite go.work and GOFLAGS, unless the workspace has another copy of the library",
    () => {
      const root = project({ "go.work": "go 1.22\nuse .\n", "fork/go.mod": "module example.com/vote\n" });
      vi.stubEnv("GOFLAGS", "-mod=vendor");
      expect(termIn(root)).toBe(1);
      writeFiles(root, { "go.work": "go 1.22\nuse ./fork\n" });
      expect(() => termIn(root)).toThrow(
        /another example.com\/vote than that of .*go.work: run `go work use/,
      );
    },
  );

  test("lists as an assumption a `replace` directive that only the library's go.mod has", () => {
    const bundled = (file: string): string =>
      readFileSync(join(packageFolder, "models/libraries/etcd-raft", file), "utf8");
    const [required] = /^require google.golang.org\/protobuf .*\n/m.exec(bundled("go.mod"))!;
    const root = project({
      "go.mod": `module example.com/vote\ngo 1.22\n${required}replace google.golang.org/protobuf => ./fork\n`,
      "wire.go": 'package vote\nimport _ "google.golang.org/protobuf/encoding/protowire"\n',
      "check/go.sum": bundled("go.sum"),
    });
    vi.stubEnv("GOFLAGS", "-mod=mod");
    expect(hostIn(root).prepare!().assumptions.join()).toContain("the original google.golang.org/protobuf");
  });

  test("ignores the user's workspace and flags if it is bundled", () => {
    vi.stubEnv("GOWORK", join(project({ "go.work": "go 1.22\nuse .\n" }), "go.work"));
    vi.stubEnv("GOFLAGS", "-mod=vendor -modfile=other.mod");
    const packages = new GoTool(join(packageFolder, "models/libraries/etcd-raft")).packages();
    expect(packages.at(-1)!.ImportPath).toBe("etcd-raft");
  });

  test.runIf(isLong)("watches the sources of vendored packages, and refuses a stale copy", () => {
    const root = project();
    go(join(root, "check"), "mod", "vendor");
    const { files } = hostIn(root).prepare!();
    expect([files.includes(join(root, "vote.go")), files.every((file) => file.startsWith(root))]).toEqual([
      true,
      true,
    ]);
    writeFiles(root, library(2));
    expect(() => termIn(root)).toThrow(/vote.go differs from its copy in vendor.*go mod vendor/);
  });

  test("gets a private cache if Go's cannot be written", () => {
    const root = project();
    vi.stubEnv("XDG_CACHE_HOME", join(root, "go.mod"));
    vi.stubEnv("GOCACHE", join(root, "go.mod", "cache"));
    vi.stubEnv("TMPDIR", join(root, "user"));
    writeFiles(root, { "user/file": "" });
    expect(new GoTool(join(root, "check")).run("env", "GOCACHE")).toContain(join(root, "user"));
  });

  test.runIf(isLong)("refuses a checkpoint of a different executable", async () => {
    const cwd = project({
      "vote.go": 'package vote\nvar Text = "a"\nfunc Term() int { return len(Text) }\n',
      "vote.ts": MODEL,
    });
    const check = (GOFLAGS: string, ...words: string[]) =>
      muchado(["check", "vote.ts", "--no-types", "--workers=1", ...words], { cwd, environment: { GOFLAGS } });
    await check("", "--max-depth=1", "--checkpoint=saved");
    const other = await check("-ldflags=-X=example.com/vote.Text=bb", "--resume=saved");
    expect(other.stderr).toContain("the harness's executable has changed since");
    expect((await check("", "--resume=saved")).stdout).toContain(": 10 states");
  });

  const lacksC = lacksGo || lacks("cc", "-v") || go(".", "env", "CGO_ENABLED").trim() !== "1";

  test.runIf(isLong && !lacksC)("is rebuilt when a linked C library or its header changes", () => {
    const preamble = `// #cgo LDFLAGS: -L\${SRCDIR}/c -lterm\n// #include "c/term.h"\nimport "C"`;
    const root = project({
      "vote.go": `package vote\n${preamble}\nfunc Term() int { return int(C.term() + C.MORE) }\n`,
    });
    const built = (term?: number, more = 0) => {
      writeFiles(root, {
        "c/term.c": `int term(void) { return ${term}; }`,
        "c/term.h": `int term(void);\n#define MORE ${more}`,
      });
      if (term)
        execFileSync("sh", ["-c", "cc -c term.c && ar rcs libterm.a term.o"], { cwd: join(root, "c") });
      const host = hostIn(root);
      const { digest, files, assumptions } = host.prepare!();
      expect([files.at(-1), assumptions.at(-1)]).toEqual([
        join(root, "c/libterm.a"),
        expect.stringMatching(/memory of C/),
      ]);
      return {
        term: Object(host.run([START])).observed.term,
        digest,
        bytes: executableDigestsByCode.get(digest),
      };
    };
    const first = built(1);
    const again = built();
    const linked = built(2);
    const included = built(undefined, 10);
    expect([again, linked.term, included.term]).toEqual([first, 2, 12]);
    expect([linked.digest === first.digest, included.bytes === linked.bytes]).toEqual([false, false]);
  });
});
