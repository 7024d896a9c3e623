/** Finds out whether a model can read files or the environment, which its digest does not cover. */

import { transformWithEsbuild } from "../../../modelling/model/bundling/bundler.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import { readModuleCode } from "./module-code.ts";

/** What a model can read that its digest does not cover. */
export interface ModelEnvironmentAccess {
  /** The environment variables that its code names. */
  readonly variables: readonly string[];
  /** Whether it may read anything else: files, other variables, or whatever an installed package reads. */
  readonly isOpen: boolean;
}

/** Modules that bring nothing in from outside. Compiled code has a digest of its own; a program may import files. */
const SETTLED_IMPORT = /^muchado(\/compiled)?$|^(node:)?(assert|buffer|crypto|events|path|url|util)(\/|$)/;
/** New names tell the global objects from properties, locals and strings that are spelt like them. */
const MARKS = { process: "$$process", globalThis: "$$global", global: "$$global" };
const NAMED_VARIABLE = /\$\$process\??\.env\??\.([\w$]+)(?![\w$(])/g;
const READS_SURROUNDINGS =
  /\$\$process(?!\??\.std(out|err)\b)|\$\$global(?!\.(?!process\b|fetch\b))|\bfetch\(|\bimport\(|\btypeof require\b|\bparseArgs\b/;

export async function environmentAccessOf({ module }: ModelReference): Promise<ModelEnvironmentAccess> {
  const { text, externals } = await readModuleCode(module);
  const mayUseGlobals = /\b(process|global|globalThis)\b/.test(text);
  const marked = mayUseGlobals
    ? (await transformWithEsbuild(text, { define: MARKS, minifyWhitespace: true })).code
    : text;
  return {
    variables: [...new Set([...marked.matchAll(NAMED_VARIABLE)].map(([, name]) => name!))].sort(),
    isOpen:
      READS_SURROUNDINGS.test(marked.replace(NAMED_VARIABLE, "")) ||
      externals.some((name) => !SETTLED_IMPORT.test(name)),
  };
}

/** Whether a model can change while its digest stays, because it may read files or the environment. */
export async function mayReadExternalInputs(origin: ModelReference): Promise<boolean> {
  const { variables, isOpen } = await environmentAccessOf(origin);
  return isOpen || variables.length > 0;
}
