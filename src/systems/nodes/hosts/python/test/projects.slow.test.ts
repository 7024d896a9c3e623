import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { firing, START } from "../../../test/process/fixtures/inputs.ts";
import { type Files, projectOf, writeFiles } from "../../../test/process/fixtures/project.ts";
import type { Host } from "../../host.ts";
import { type PythonOptions, python, pythonKitDigest } from "../python.ts";
import { lacksPython } from "./fixtures/python.ts";

const harnessWith = (serve = "serve(Server)"): string => `from muchado import Node, serve
import raft

class Server(Node):
    def __init__(self, host): self.state = raft.State()
    def timer(self, name): exec(name)
    def observe(self): return {"term": raft.TERM}

${serve}
`;

const library = (folder: string, term = 1): Files => ({
  [`${folder}/raft/__init__.py`]: `TERM = ${term}\ncache = []\nclass State: pass\n`,
  [`${folder}/raft/later.py`]: "",
});

const PROJECT = { "check/main.py": harnessWith(), ...library("src") };

const hostIn = (root: string, options: Partial<PythonOptions> = { sources: ["../src"] }): Host =>
  python({ folder: join(root, "check"), ...options });
const termOf = (host: Host): number => Object(host.run([START])).observed.term;

/** Makes a virtual environment that has the library with this term. */
function makeEnvironment(folder: string, term: number): void {
  execFileSync("python3", ["-m", "venv", "--without-pip", folder]);
  writeFiles(folder, library(`lib/${readdirSync(join(folder, "lib"))[0]}/site-packages`, term));
}

beforeEach(() => void vi.stubEnv("VIRTUAL_ENV", ""));
afterEach(() => void vi.unstubAllEnvs());

test("without Python, a harness tells where to get it", () => {
  const root = projectOf(PROJECT);
  vi.stubEnv("PATH", root);
  expect(() => hostIn(root).prepare!()).toThrow(/which was not found: install Python 3.14 or later/);
});

test("the digest of the Python support code is unchanged, so released checkpoints can be resumed", () => {
  const advice = "if an edit of the kit keeps its dumps, put the new digest into KIT_DIGESTS";
  expect(pythonKitDigest(), advice).toBe("5689d2139db10fcea06277b648cf6f19265d9f82a15ad5671112d18949205cbd");
});

const hasLazyImports = spawnSync("python3", ["-c", "lazy import os"]).status === 0;

describe.skipIf(lacksPython)("a project in Python", () => {
  test.runIf(hasLazyImports)("may import lazily, and its digest covers what it imports so", () => {
    const main = harnessWith().replace("import raft", "lazy import raft, decimal, absent");
    const root = projectOf({ ...PROJECT, "check/main.py": main });
    const host = hostIn(root);
    expect(termOf(host)).toBe(1);
    expect(host.run(firing("decimal.Decimal(1)"))).toMatchObject({ observed: { term: 1 } });
    expect(host.run(firing("absent.run()"))).toMatchObject({ failure: expect.stringContaining("absent") });
    const { digest } = host.prepare!();
    writeFiles(root, library("src", 2));
    expect(hostIn(root).prepare!().digest).not.toBe(digest);
  });

  test("runs in the environment of its option, or else the active one, or else the nearest", () => {
    const root = projectOf(PROJECT);
    for (const [term, name] of [".venv", "active", "chosen"].entries())
      makeEnvironment(join(root, name), term + 1);
    expect(termOf(hostIn(root, {}))).toBe(1);
    expect(hostIn(root, {}).prepare!().digest).toBe(hostIn(root).prepare!().digest);
    expect(() => hostIn(root, {}).run(firing("raft.cache.append(1)"))).toThrow("raft.cache[0] has changed");
    vi.stubEnv("VIRTUAL_ENV", join(root, "active"));
    expect(termOf(hostIn(root, {}))).toBe(2);
    expect(termOf(hostIn(root, { interpreter: "../chosen" }))).toBe(3);
    expect(() => hostIn(root, { requirements: "main.py" }).prepare!()).toThrow(/has no pip to install/);
  });

  test("has a digest of its code, which depends on no folder or line ending", () => {
    const digestOf = (files: Files) => hostIn(projectOf({ ...PROJECT, ...files })).prepare!().digest;
    const digest = digestOf({});
    expect(digestOf({ "check/main.py": harnessWith().replaceAll("\n", "\r\n"), "src/unused.py": "" })).toBe(
      digest,
    );
    expect(digestOf({ "src/raft/later.py": "x = 1" })).not.toBe(digest);
  });

  test("runs a snapshot of its sources with replacements applied, and its folder gets no new files", () => {
    const root = projectOf(PROJECT);
    const plain = hostIn(root);
    const mutant = hostIn(root, { sources: ["../src"], replace: [{ text: "TERM = 1", by: "TERM = 5" }] });
    expect(mutant.prepare!().digest).not.toBe(plain.prepare!().digest);
    writeFiles(root, library("src", 2));
    expect([plain, mutant, hostIn(root)].map(termOf)).toEqual([1, 5, 2]);
    expect(plain.prepare!().files).toContain(join(root, "src/raft/later.py"));
    expect(readdirSync(join(root, "src/raft"))).toEqual(["__init__.py", "later.py"]);
  });

  test("may import more while it runs, but only of packages that the digest covers", () => {
    const host = hostIn(projectOf({ ...PROJECT, "src/other.py": "" }));
    expect(host.run(firing("import raft.later, fractions"))).toHaveProperty("dump");
    expect(() => host.run(firing("import other"))).toThrow(/imports other.*at the top of the harness/);
  });

  test("can leave a module variable, the clock and the random state out of its dump, or have no dump", () => {
    const served = (serve: string) => hostIn(projectOf({ ...PROJECT, "check/main.py": harnessWith(serve) }));
    const host = served('serve(Server, omit=["raft.cache", "time", "random"])');
    const changes = "import random, time; raft.cache.append(random.random()); time.sleep(1)";
    expect(host.run(firing(changes))).toEqual(host.run([START]));
    const generator = firing("self.state = (x for x in [1])");
    expect(served("serve(Server, dump=False)").run(generator)).toEqual({
      effects: [],
      observed: { term: 1 },
    });
  });

  test.for<[string, string, RegExp]>([
    ["a missing module", "import absent", /line 9.*No module named 'absent'\s+Install it for/s],
    ["wrong syntax", "def", /main.py", line 9.*SyntaxError/s],
    ["no call of serve", "", /main.py must call muchado.serve once/],
    ["a misspelt omission", 'serve(Server, omit=["Server.stat"])', /did you mean "Server.state"\?/],
    ["something else than a node", "serve(lambda host: 1)", /must get what makes a muchado.Node/],
  ])("gets an error that explains %s", ([, lastLine, message]) => {
    const host = hostIn(projectOf({ ...PROJECT, "check/main.py": harnessWith(lastLine) }));
    expect(() => host.run([START])).toThrow(message);
  });

  test.for<[Partial<PythonOptions>, RegExp]>([
    [{ main: "absent.py" }, /needs the file .*absent.py, and there is none/],
    [{ sources: ["main.py"] }, /needs the folder .*main.py/],
    [{ interpreter: "../src" }, /src is no virtual environment/],
  ])("is refused with the options %j", ([options, message]) => {
    expect(() => hostIn(projectOf(PROJECT), options).prepare!()).toThrow(message);
  });
});
