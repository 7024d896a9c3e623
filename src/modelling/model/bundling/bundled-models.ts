/** The bundled models that a user's model can import as `muchado/models/NAME`. The build writes a module for each. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ModelReference } from "../load.ts";
import { packageFolder } from "../stack.ts";

const PREFIX = "muchado/models/";

/** The folder of those modules, to which `exports` of the package's manifest leads as well. */
export const NAMED_MODELS_FOLDER = join(packageFolder, "lib", "models", "by-name");

/** The import of a bundled model; `undefined` for any other model. */
export function bundledModelSpecifier({ identity }: ModelReference): string | undefined {
  return identity && PREFIX + identity.replace(/@\d+$/, "");
}

/** The module of this very package that an import names, if it names a bundled model. */
export function bundledModelFile(specifier: string): string | undefined {
  if (!specifier.startsWith(PREFIX)) return undefined;
  const file = join(NAMED_MODELS_FOLDER, `${specifier.slice(PREFIX.length)}.js`);
  return existsSync(file) ? file : undefined;
}

/** `muchado/models/NAME@revision`, which stands for such an import in a digest; `undefined` for any other import. */
export function specifierWithRevision(specifier: string): string | undefined {
  if (bundledModelFile(specifier) === undefined) return undefined;
  const revisions = JSON.parse(readFileSync(join(NAMED_MODELS_FOLDER, "..", "revisions.json"), "utf8"));
  return `${specifier}@${revisions[specifier.slice(PREFIX.length)]?.revision ?? 1}`;
}
