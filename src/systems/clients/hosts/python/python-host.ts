/**
 * Runs clients that are Python, with the kit in `harness/python/muchado/clients`. The checker itself never loads their code.
 *
 * The interpreter and the packages are found as for nodes. The kit then loads the code once, behind its guards, and lists the files of
 * which this file makes the digest. The plan keeps the texts of the user's files, so a process that starts late runs the same code.
 */

import { mkdirSync, mkdtempSync, readFileSync, realpathSync } from "node:fs";
import { devNull } from "node:os";
import { basename, dirname, join } from "node:path";
import { writeAtomically } from "../../../../base/atomic-write.ts";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { temporaryFolder } from "../../../../base/toolchain/temporary-folder.ts";
import { HostError } from "../../../nodes/hosts/host.ts";
import type { BuiltProgram } from "../../../nodes/hosts/process/program-host.ts";
import { digestOfBuildInputs, oncePerRun, sourceFilesBelow } from "../../../nodes/hosts/process/toolchain.ts";
import {
  type CodeFile,
  digestOfCode,
  editableFilesOf,
  isOwn,
  isPython,
  PYTHON_KIT,
  pathsOf,
} from "../../../nodes/hosts/python/code-files.ts";
import { installPipRequirements } from "../../../nodes/hosts/python/install.ts";
import { DETERMINISTIC_PYTHON_ENV, PythonInterpreter } from "../../../nodes/hosts/python/interpreter.ts";
import { type ClientCodeOptions, ClientHost } from "../client-host.ts";
import { clientEnvironment } from "../environment.ts";

export function pythonClientHost(options: ClientCodeOptions): ClientHost {
  return new ClientHost(() => oncePerRun(["clients", options], () => build(options)), options.callSeconds);
}

/** What the kit needs to load the code. */
interface ClientLoadPlan extends Pick<ClientCodeOptions, "code" | "env" | "shared" | "callSeconds"> {
  /** The folders that pip has filled. They come before the user's environment. */
  readonly installed: readonly string[];
  /** By the path of a file, the bytes to run in its place, in base 64. */
  readonly texts: { readonly [file: string]: string };
}

/** What the kit finds by loading the code. */
interface CodeListing {
  readonly files: readonly CodeFile[];
  /** The paths of the user's other files that the code reads as it loads. */
  readonly settings: readonly string[];
  /** The modules to import once, before any client exists. */
  readonly preloaded: readonly string[];
}

/** The kit runs `site` by itself, once it is ready for what that may import. */
const LAUNCH = ["-S", join(PYTHON_KIT, "launch_clients.py")];

/** boto3 would look for an older file of credentials. On macOS, urllib would ask the system for proxies, which a fork must not do. */
const PYTHON_CLIENT_ENV = { BOTO_CONFIG: devNull, no_proxy: "*", TZ: "UTC" };

let parent: string | undefined;

function build(options: ClientCodeOptions): BuiltProgram {
  const { code, packages, shared, callSeconds, replaced } = options;
  parent ??= realpathSync(temporaryFolder());
  const folder = mkdtempSync(join(parent, "clients-"));
  const home = join(folder, "home");
  mkdirSync(home);
  const interpreter = new PythonInterpreter(dirname(code));
  const installations = packages === undefined ? [] : [installPipRequirements(interpreter, packages)];
  const textsOf = (files: readonly string[]): ClientLoadPlan["texts"] =>
    Object.fromEntries(
      files.map((file) => [file, Buffer.from(replaced[file] ?? readFileSync(file)).toString("base64")]),
    );
  const plan: ClientLoadPlan = {
    code,
    env: clientEnvironment(home, { ...PYTHON_CLIENT_ENV, ...options.env }),
    shared,
    callSeconds,
    installed: installations.map((one) => one.packages),
    texts: textsOf([code]),
  };
  const planFile = join(folder, "plan.json");
  writeAtomically(planFile, JSON.stringify(plan));
  const { files, settings, preloaded } = listCode(interpreter, planFile, basename(code));
  const texts = textsOf([code, ...pathsOf(files.filter(isOwn))]);
  writeAtomically(planFile, JSON.stringify({ ...plan, texts, preloaded, files: pathsOf(files) }));

  const digest = digestOfCode(
    [
      ...files.filter(isPython),
      ...settings.map((path) => ({ name: basename(path), path, isInstalled: false })),
    ],
    [basename(code), replaced[code], options.env, shared],
  );
  const machinery = [...sourceFilesBelow(PYTHON_KIT), ...pathsOf(files.filter((file) => !isPython(file)))];
  return {
    command: interpreter.commandFor(...LAUNCH, "serve", planFile),
    env: DETERMINISTIC_PYTHON_ENV,
    name: basename(code),
    folder: interpreter.folder,
    digest,
    executableDigest: digestOfBuildInputs(PYTHON_KIT, machinery, [digest, interpreter.version]),
    files: [...editableFilesOf(files, installations), ...settings],
    assumptions: [assumptionText("client-python-sdk"), assumptionText("client-python-threads")],
  };
}

/** @throws HostError if the code cannot be loaded */
function listCode(interpreter: PythonInterpreter, planFile: string, name: string): CodeListing {
  const printed = interpreter.run([...LAUNCH, "list", planFile]);
  if (printed === "") throw new HostError(`${name} ends its process while it loads`);
  const listing: CodeListing | { readonly error: string } = JSON.parse(printed);
  if ("error" in listing) throw new HostError(listing.error);
  return { ...listing, files: listing.files.toSorted((a, b) => (a.name < b.name ? -1 : 1)) };
}
