/** The scripts that a model is bundled from, without installed packages. They are read once, so the user may edit them meanwhile. */

import { readFileSync, realpathSync, statSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { writeAtomically } from "../../../base/atomic-write.ts";
import { parseJavaScriptFile } from "../../../base/javascript/parse.ts";
import { bundleModule } from "../../../modelling/model/bundling/bundle-module.ts";
import type { ParsedScript, SourceFile } from "../../../verdicts/mutate/mutation.ts";
import { recordedSourceFilesOf, temporaryFile } from "../targets/model-file.ts";

export interface ModelScripts {
  readonly scripts: readonly ParsedScript[];
  /** The files with syntax that only the bundler knows. */
  readonly unparsed: readonly SourceFile[];
  /** Writes a bundle of the model, with these texts in place of their files.  @returns its URL */
  bundle(changed: ReadonlyMap<string, string>): Promise<string>;
}

export function readModelScripts(path: string): ModelScripts {
  const isScript = (file: string): boolean =>
    isScriptName(file) && statSync(file, { throwIfNoEntry: false })?.isFile() === true;
  const files = new Set(
    recordedSourceFilesOf(path).flatMap((file) => (isScript(file) ? realpathSync(file) : [])),
  );
  const texts = new Map([...files].sort().map((file) => [file, readFileSync(file, "utf8")]));
  return {
    ...parseScripts([...texts]),
    async bundle(changed) {
      const outfile = temporaryFile(path, ".mjs");
      const replaced = new Map([...texts, ...changed]);
      const { code } = await bundleModule(path, { outfile, files: new Set(), replaced });
      writeAtomically(outfile, code);
      return pathToFileURL(outfile).href;
    },
  };
}

export const isScriptName = (file: string): boolean => /\.[cm]?[jt]sx?$/i.test(file);

export function parseScripts(
  texts: readonly (readonly [file: string, text: string])[],
): Pick<ModelScripts, "scripts" | "unparsed"> {
  const parsed = texts.map(([file, text]) => ({
    source: { file, text },
    tree: parseJavaScriptFile(file, text),
  }));
  return {
    scripts: parsed.flatMap(({ source, tree }) => (tree === undefined ? [] : { source, tree })),
    unparsed: parsed.flatMap(({ source, tree }) => (tree === undefined ? source : [])),
  };
}
