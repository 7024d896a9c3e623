import { execFileSync } from "node:child_process";
import { readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { muchado } from "../../../../../app/cli/test/fixtures/command.ts";
import { templateFiles } from "../../../../../app/runner/init.ts";
import { sampleOf } from "../../../../../test/fixtures/tiers.ts";
import { START } from "../../../test/process/fixtures/inputs.ts";
import { type Files, projectOf, writeFiles } from "../../../test/process/fixtures/project.ts";
import type { Host } from "../../host.ts";
import { installPipRequirements } from "../install.ts";
import { PythonInterpreter } from "../interpreter.ts";
import { type PythonOptions, python } from "../python.ts";
import { lacksPip } from "./fixtures/python.ts";

const harnessOf = (module: string, term: string): string => `import ${module}
from muchado import Node, serve
class Server(Node):
    def __init__(self, host): pass
    def observe(self): return {"term": ${term}}
serve(Server)
`;

const pyprojectWith = (settings: string): string => `[build-system]
requires = ["setuptools"]
build-backend = "setuptools.build_meta"
[project]
name = "replog"
version = "0.1.0"
[tool.setuptools]
py-modules = ["replog"]
${settings}
`;
const IN_SRC = pyprojectWith('package-dir = {"" = "src"}');

const hostIn = (root: string, options: Partial<PythonOptions> = { requirements: "requirements.txt" }): Host =>
  python({ folder: join(root, "check"), ...options });

function termIn(root: string, options?: Partial<PythonOptions>): unknown {
  const host = hostIn(root, options);
  const outcome = host.run([START]);
  host.endProcess!();
  return Object(outcome).observed.term;
}

/** A project whose harness observes `replog.TERM`. */
const projectWith = (requirement: string, files: Files): string =>
  projectOf({
    "check/main.py": harnessOf("replog", "replog.TERM"),
    "check/requirements.txt": requirement,
    ...files,
  });

/** Packs the library with this term into `wheels`, always under one name. */
function writeWheel(root: string, term: number): void {
  writeFiles(root, {
    "wheels/replog.py": `TERM = ${term}`,
    "wheels/replog-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: replog\nVersion: 1\n",
    "wheels/replog-1.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "wheels/replog-1.dist-info/RECORD": "",
  });
  const words = ["-m", "zipfile", "-c", "replog-1-py3-none-any.whl", "replog.py", "replog-1.dist-info"];
  execFileSync("python3", words, { cwd: join(root, "wheels") });
}

beforeEach(() => void vi.stubEnv("VIRTUAL_ENV", ""));
afterEach(() => void vi.unstubAllEnvs());

describe.skipIf(lacksPip)("the requirements of a harness in Python", () => {
  test("are reinstalled when an included file changes, and not while pinned versions stay the same", () => {
    const root = projectWith("-r base.txt", {
      "check/main.py": harnessOf("six", "six.__version__"),
      "check/base.txt": "six==1.16.0",
    });
    expect(termIn(root)).toBe("1.16.0");
    writeFiles(root, { "check/base.txt": "six==1.17.0" });
    expect(termIn(root)).toBe("1.17.0");

    const interpreter = new PythonInterpreter(root);
    const run = vi.spyOn(interpreter, "run");
    const { files } = installPipRequirements(interpreter, join(root, "check/requirements.txt"));
    expect([files[1], run.mock.calls]).toEqual([join(root, "check/base.txt"), []]);
  });

  test("reinstall a local project after an edit, even if the edited file is backdated", async () => {
    const files = templateFiles("python");
    const root = projectOf({
      ...files,
      "model.ts": files["model.ts"]!.replace('sources: ["../src"]', 'requirements: "requirements.txt"'),
      "pyproject.toml": IN_SRC,
      "check/requirements.txt": "..",
    });
    const verdict = async (): Promise<string | undefined> => {
      const words =
        "check model.ts --bound request=0 --faults crash=0 --property one-leader --workers 1 --quiet".split(
          " ",
        );
      return /^\w+/.exec((await muchado(words, { cwd: root })).stdout)?.[0];
    };
    expect(await verdict()).toBe("holds");
    const library = join(root, "src/replog.py");
    writeFiles(root, { "src/replog.py": readFileSync(library, "utf8").replace("2 * len(", "9 * len(") });
    utimesSync(library, 1, 1);
    expect(await verdict()).toBe("violated");
  });

  test.for(
    sampleOf(
      [
        ["a folder", "src/replog.py", IN_SRC],
        ["a finder", "replog.py", pyprojectWith("")],
      ] as const,
      1,
    ),
  )("pick up source edits through an editable install that adds %s", ([, file, pyproject]) => {
    const root = projectWith("-e ..", { "pyproject.toml": pyproject, [file]: "TERM = 1" });
    expect(termIn(root)).toBe(1);
    writeFiles(root, { [file]: "TERM = 2" });
    expect(termIn(root)).toBe(2);
  });

  test.for(["../wheels/replog-1-py3-none-any.whl", "--no-index\n--find-links ../wheels\nreplog==1"])(
    "follow a wheel that is built again, given as %j",
    (requirement) => {
      const root = projectWith(requirement, {});
      const terms = [1, 2].map((term) => {
        writeWheel(root, term);
        return termIn(root);
      });
      expect(terms).toEqual([1, 2]);
    },
  );

  test("may be preinstalled, but an installed copy is refused once its source is edited", () => {
    const root = projectWith("", { "src/replog.py": "TERM = 1" });
    execFileSync("python3", ["-m", "venv", "--without-pip", join(root, ".venv")]);
    const packages = new PythonInterpreter(root).run(["-c", "import site; print(site.getsitepackages()[0])"]);
    writeFiles(packages.trim(), {
      "replog.py": "TERM = 1  # as a build has rewritten it",
      "replog-1.dist-info/RECORD": "replog.py,,\n",
      "replog-1.dist-info/direct_url.json": JSON.stringify({ url: `file://${root}`, dir_info: {} }),
    });
    expect(hostIn(root, {}).prepare!().files).toContain(join(root, "src/replog.py"));
    writeFiles(root, { "src/replog.py": "TERM = 2" });
    expect(() => termIn(root, {})).toThrow(
      /src.replog.py has changed since pip copied it.*the option sources/,
    );
    expect(termIn(root, { sources: ["../src"] })).toBe(2);
  });
});
