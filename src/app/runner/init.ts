/** Starts a user's project: copies one of the working examples in the package's folder `templates`. */

import { existsSync, lstatSync, readdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { dirname, isAbsolute, join, posix, relative, sep } from "node:path";
import { writeAtomically } from "../../base/atomic-write.ts";
import { didYouMean } from "../../base/suggestion.ts";
import { throwIfDiskFull, writeFailureOf } from "../../base/write-error.ts";
import { packageFolder } from "../../modelling/model/stack.ts";
import { makeFolder } from "./files/make-folder.ts";
import { UsageError } from "./process/usage-error.ts";
import { CONFIG_FILE_NAMES } from "./suite/config-file.ts";

export interface ProjectTemplate {
  readonly about: string;
  /** The file to check first. */
  readonly target: string;
  /** The page of the manual that explains the files, relative to the package. */
  readonly guide: string;
  /** The packages that its code imports, which the user has to install. The project's `package.json` is the user's own. */
  readonly dependencies?: readonly string[];
}

export const PROJECT_TEMPLATES = {
  protocol: {
    about: "a model of a protocol with quorums, which refines the ADO",
    target: "model.ts",
    guide: "docs/tutorials/refinement.md",
  },
  application: {
    about: "an application on the ADO, in the .ado language",
    target: "store.ado",
    guide: "docs/tutorials/application.md",
  },
  client: {
    about: "a function on DynamoDB that has a bug, with its check",
    target: "model.ts",
    guide: "docs/tutorials/client.md",
    dependencies: ["@aws-sdk/client-dynamodb", "@aws-sdk/lib-dynamodb"],
  },
  "python-client": {
    about: "a function on DynamoDB in Python that has a bug, with its check",
    target: "model.ts",
    guide: "docs/how-to/python-clients.md",
  },
  javascript: {
    about: "a replicated log in JavaScript, with its harness",
    target: "model.ts",
    guide: "docs/tutorials/replicated-log.md",
  },
  go: { about: "a replicated log in Go, with its harness", target: "model.ts", guide: "docs/how-to/go.md" },
  rust: {
    about: "a replicated log in Rust, with its harness",
    target: "model.ts",
    guide: "docs/how-to/rust.md",
  },
  java: {
    about: "a replicated log in Java, with its harness",
    target: "model.ts",
    guide: "docs/how-to/java.md",
  },
  python: {
    about: "a replicated log in Python, with its harness",
    target: "model.ts",
    guide: "docs/how-to/python.md",
  },
} as const satisfies { readonly [kind: string]: ProjectTemplate };

export type TemplateKind = keyof typeof PROJECT_TEMPLATES;

/** Where a project has the package, if it is installed in the project's own folder. */
const INSTALLED = "node_modules/muchado";

/** What Cargo or Python leaves in a template if it runs where it lies. */
const BUILT = /(^|\/)(target\/|__pycache__\/|Cargo\.lock$)/;

/** The path of a kit in a manifest of a template, which leads from `templates/KIND/check` to the package's `harness`. */
const KIT_PATH = /"?\.\.\/\.\.\/\.\.\/(harness\/\w+)"?/g;

/**
 * The texts of a template's files, by their paths in the new project.
 * @param packagePath leads from the project to Muchado's package, whose kits the manifests name
 */
export function templateFiles(
  kind: TemplateKind,
  packagePath = INSTALLED,
): { readonly [path: string]: string } {
  const folder = join(packageFolder, "templates", kind);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => lstatSync(join(folder, path)).isFile())
    .map(withSlashes)
    .filter((path) => !BUILT.test(path))
    .sort();
  return Object.fromEntries(
    paths.map((path) => [path, withKitsAt(packagePath, readFileSync(join(folder, path), "utf8"))]),
  );
}

function withKitsAt(packagePath: string, text: string): string {
  return text.replaceAll(KIT_PATH, (written: string, kit: string) => {
    // No relative path leads to another drive of Windows.
    const path = posix.join(isAbsolute(packagePath) ? "" : "..", packagePath, kit);
    // A go.mod has quotes only around a path that needs them.
    return written.startsWith('"') || /[^\w./@+-]/.test(path) ? JSON.stringify(path) : path;
  });
}

/** The path from a project to this package. It prefers a link in a `node_modules`, whose target may change with each version. */
function packagePathFrom(folder: string): string {
  const project = realpathSync(folder);
  const own = realpathSync(packageFolder);
  for (let above = project; ; above = dirname(above)) {
    const installed = join(above, INSTALLED);
    if (existsSync(installed) && realpathSync(installed) === own)
      return withSlashes(relative(project, installed));
    if (above === dirname(above)) return withSlashes(relative(project, own));
  }
}

const withSlashes = (path: string): string => path.replaceAll(sep, "/");

/**
 * Writes a template's files into `folder`, and returns their paths in it.
 * @throws UsageError before it writes anything, if one of the files or another configuration is there
 */
export function writeTemplate(kind: TemplateKind, folder: string): string[] {
  const files = templateFiles(kind, packagePathFrom(folder));
  const paths = Object.keys(files);
  const taken = [...new Set([...paths, ...CONFIG_FILE_NAMES])].filter((path) => isTaken(join(folder, path)));
  if (taken.length > 0)
    throw new UsageError(
      `init overwrites nothing, and this folder has ${taken.join(", ")}; run it in an empty folder`,
    );
  for (const [path, text] of Object.entries(files)) {
    try {
      makeFolder(dirname(join(folder, path)));
      writeAtomically(join(folder, path), text);
    } catch (error) {
      // A part of the template would make the next try refuse this folder.
      for (const written of paths.slice(0, paths.indexOf(path))) rmSync(join(folder, written));
      throwIfDiskFull(error);
      throw new UsageError(`${path} cannot be written: ${writeFailureOf(error).reason}`);
    }
  }
  return paths;
}

/** Whether a file, a folder or a link is there, even a link that leads nowhere. */
function isTaken(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    // A file stands where a folder above it would be.
    return true;
  }
}

/** Other usual names of the kinds. */
const SYNONYMS = new Map([
  ["js", "javascript"],
  ["ts", "javascript"],
  ["typescript", "javascript"],
  ["golang", "go"],
  ["jvm", "java"],
  ["py", "python"],
  ["ado", "application"],
  ["clients", "client"],
  ["dynamodb", "client"],
  ["boto3", "python-client"],
]);

/** @throws UsageError */
export function templateKindNamed(word: string): TemplateKind {
  const kinds = Object.keys(PROJECT_TEMPLATES) as TemplateKind[];
  const name = word.toLowerCase();
  const kind = kinds.find((one) => one === (SYNONYMS.get(name) ?? name));
  if (kind !== undefined) return kind;
  const advice = didYouMean(name, kinds) ?? `the kinds are ${kinds.join(", ")}`;
  throw new UsageError(`there is no kind of project named ${word}; ${advice}`);
}
