/**
 * Runs a harness in Python that uses the kit in `harness/python`.
 *
 * `interpreter.ts` finds Python, and `install.ts` installs requirements. The kit then loads the harness once and lists the files of its
 * code, of which this file makes the digest. The cache keeps the texts of the user's files, so a process that starts late in a search
 * runs the same code as the first. A `ChildProcessHost` runs the interpreter.
 */

import { readFileSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { type Replacement, sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { requireOptions } from "../../../../modelling/schema/arguments.ts";
import { type Host, HostError } from "../host.ts";
import { type BuiltProgram, ChildProcessHost } from "../process/program-host.ts";
import {
  buildOnce,
  digestOfBuildInputs,
  oncePerRun,
  requireFolderPath,
  sourceFilesBelow,
  textsAfterReplacements,
} from "../process/toolchain.ts";
import {
  type CodeFile,
  digestOfCode,
  editableFilesOf,
  isOwn,
  isPython,
  PYTHON_KIT,
  pathsOf,
} from "./code-files.ts";
import { installPipRequirements } from "./install.ts";
import { DETERMINISTIC_PYTHON_ENV, PythonInterpreter } from "./interpreter.ts";

/** The options of `python`. Paths are relative to `folder`. */
export interface PythonOptions {
  /** The folder of the harness, in which it runs. */
  readonly folder: string | URL;
  /** The file that calls `muchado.serve`; `main.py` unless given. */
  readonly main?: string;
  /** Further folders from which the harness imports, such as `../src`. */
  readonly sources?: readonly (string | URL)[];
  /** A file of requirements, which pip installs into Muchado's cache. */
  readonly requirements?: string | URL;
  /** A command, an executable or a virtual environment. By default it is `VIRTUAL_ENV`, the nearest `.venv`, or `python3`. */
  readonly interpreter?: string | URL;
  /** Text to be replaced in the harness or in a package that it imports, to plant a bug. The files stay as they are. */
  readonly replace?: readonly Replacement[];
  /** How long a call may take before it counts as endless; 5 unless given. */
  readonly callSeconds?: number;
  /** What "holds" rests on besides the dump, each as a clause. */
  readonly assumptions?: readonly string[];
}

/** The host for a harness in Python. It needs CPython 3.14 or later. */
export function python(options: PythonOptions): Host {
  requireOptions("python", options, [
    "folder",
    "main",
    "sources",
    "requirements",
    "interpreter",
    "replace",
    "callSeconds",
    "assumptions",
  ]);
  if (options.folder === undefined) throw new TypeError("folder must name the folder of the harness");
  if (!Array.isArray(options.sources ?? []))
    throw new TypeError('sources must list folders, such as ["../src"]');
  return new ChildProcessHost(
    () => oncePerRun(["python", options], () => prepareHarness(options)),
    options.callSeconds,
  );
}

const LAUNCH = join(PYTHON_KIT, "launch.py");

const ASSUMPTIONS = [
  assumptionText("python-globals"),
  assumptionText("python-identity"),
  assumptionText("whole-dump"),
  assumptionText("python-chance"),
  assumptionText("python-json"),
  assumptionText("python-exceptions"),
];

/** What the kit needs to load a harness. */
interface HarnessLoadPlan {
  readonly main: string;
  /** The folders to import from. */
  readonly path: readonly string[];
  /** Those that pip has filled, which come next. */
  readonly installed: readonly string[];
}

function prepareHarness(options: PythonOptions): BuiltProgram {
  const { sources = [], requirements, replace = [], assumptions = [] } = options;
  const folder = requireFolderPath(options.folder);
  const main = realpathSync(existing("file", options.main ?? "main.py", folder));
  const interpreter = new PythonInterpreter(folder, options.interpreter);
  const required = requirements === undefined ? [] : [existing("file", requirements, folder)];
  const path = [dirname(main), ...sources.map((source) => existing("folder", source, folder))];
  const installations = required.map((file) => installPipRequirements(interpreter, file));
  const plan = { main, path, installed: installations.map(({ packages }) => packages) };

  const code = listCode(interpreter, plan);
  const files = editableFilesOf(code, installations);
  const digest = digestOfCode(code.filter(isPython), [basename(main), replace]);
  const extensions = digestOfBuildInputs(folder, pathsOf(code.filter((file) => !isPython(file))), []);
  return {
    command: interpreter.commandFor(LAUNCH, "serve", keepPlan(plan, code, replace)),
    env: DETERMINISTIC_PYTHON_ENV,
    name: basename(main),
    folder,
    digest,
    executableDigest: digestOfBuildInputs(
      folder,
      [],
      [digest, interpreter.version, pythonKitDigest(), extensions],
    ),
    files,
    assumptions: [...ASSUMPTIONS, ...assumptions],
  };
}

/** The current kit goes on from the checkpoints of the released one: its dumps only leave out more of Python's own caches. */
const KIT_DIGESTS = {
  current: "88c443841094eccc30d348351424cd0b4f4efcb2cc502cf51ce54fc17d67c37c",
  released: "5689d2139db10fcea06277b648cf6f19265d9f82a15ad5671112d18949205cbd",
};

/** What ties a checkpoint of nodes to the kit. They use nothing of its part for clients. */
export function pythonKitDigest(): string {
  const files = sourceFilesBelow(PYTHON_KIT).filter(
    (file) => !relative(PYTHON_KIT, file).includes("clients"),
  );
  const digest = digestOfBuildInputs(PYTHON_KIT, files, []);
  return digest === KIT_DIGESTS.current ? KIT_DIGESTS.released : digest;
}

function listCode(interpreter: PythonInterpreter, plan: HarnessLoadPlan): CodeFile[] {
  const listed = interpreter.run([LAUNCH, "list", JSON.stringify(plan)]);
  if (listed === "") throw new HostError(`the harness ${plan.main} exits while it loads`);
  return (JSON.parse(listed) as CodeFile[]).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Writes a plan into the cache, with the texts of the user's files and of those that `replace` changes. Returns its path. */
function keepPlan(plan: HarnessLoadPlan, code: readonly CodeFile[], replace: readonly Replacement[]): string {
  const replaced = textsAfterReplacements(replace.length > 0 ? pathsOf(code.filter(isPython)) : [], replace);
  const texts = [...pathsOf(code.filter(isOwn)), ...replaced.keys()].map((file) => [
    file,
    Buffer.from(replaced.get(file) ?? readFileSync(file)).toString("base64"),
  ]);
  const whole = JSON.stringify({ ...plan, files: pathsOf(code), texts: Object.fromEntries(texts) });
  const kept = buildOnce(digestOfBuildInputs(".", [], whole), (out) =>
    writeAtomically(join(out, "plan.json"), whole),
  );
  return join(kept, "plan.json");
}

function existing(kind: "file" | "folder", given: string | URL, folder: string): string {
  const path = String(given).startsWith("file:") ? sourcePathOf(given) : resolve(folder, String(given));
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() !== (kind === "folder"))
    throw new HostError(`the harness needs the ${kind} ${path}, and there is none`);
  return path;
}
