/** Computes the digest of a model, which ties checkpoints, certificates and the parts of a suite to that model. */

import { createHash } from "node:crypto";
import { foreignCodeDigestsIn } from "../../../modelling/model/foreign-code.ts";
import type { Instance } from "../../../modelling/model/instance.ts";
import type { ModelReference } from "../../../modelling/model/load.ts";
import { withoutProofHints } from "../../../systems/language/syntax/hints.ts";
import { printWithOneTheorem } from "../../../systems/language/syntax/print.ts";
import {
  compileNamedTheorem,
  type TheoremLoadArguments,
} from "../../../systems/language/theorem/load-theorem.ts";
import { typeCheckProgram } from "../../../systems/language/types/check.ts";
import { readModuleCode } from "./module-code.ts";

/** How digests are made. Only `old-formats` has other schemes than the current one. */
export interface DigestScheme {
  /** The text that stands for the module at a URL, with all that it imports. */
  textOf(module: string): Promise<string>;
  /** The digest of a built-in model, from its `name@revision`. */
  ofBuiltIn(identity: string): string;
  /** Whether a digest covers the rules by which a program's pulls take their times. */
  readonly coversRules: boolean;
  /** Whether it covers a program's hints for proofs. The bundled programs have gained some since the releases. */
  readonly coversHints?: boolean;
}

/** In hexadecimal. */
export const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** The scheme that hashes the `canonicalSource` of a module, with these options. */
export const canonicalDigestScheme = (options: { readonly isPortable: boolean }): DigestScheme => ({
  async textOf(module) {
    const code = await readModuleCode(module);
    return code.files.size === 0
      ? ""
      : (await import("./canonical-source.ts")).canonicalSource(code, options);
  },
  ofBuiltIn: sha256,
  coversRules: true,
});

const CURRENT: DigestScheme = { ...canonicalDigestScheme({ isPortable: true }), coversHints: true };

/** SHA-256, in hexadecimal, of all that a model is made of: its module, and the compiled code that it runs at these bounds, if any. */
export async function modelDigest(origin: ModelReference, { root }: Instance): Promise<string> {
  return joinDigests(await moduleDigest(origin), foreignCodeDigestsIn(root));
}

/** The digest of a model, from that of its module and those of the compiled code that it runs. */
export const joinDigests = (own: string, foreign: readonly string[]): string =>
  foreign.length === 0 ? own : sha256([own, ...foreign].join());

/**
 * SHA-256, in hexadecimal, of a model's module, its imports and its argument. It does not depend on folders, layout,
 * comments or types. It omits the engine and the files that the module reads at run time. Installed packages count by name
 * and version, and built-in models by name and revision.
 */
export async function moduleDigest(reference: ModelReference, scheme = CURRENT): Promise<string> {
  const { module, export: name, argument = null, identity } = reference;
  if (identity !== undefined) return scheme.ofBuiltIn(identity);
  const parts = [await scheme.textOf(module), name, JSON.stringify(await portable(argument, scheme))];
  return sha256(parts.map((part) => `${part.length}:${part}`).join(""));
}

export const isTheoremLoadArguments = (argument: unknown): argument is TheoremLoadArguments =>
  typeof argument === "object" && argument !== null && "program" in argument;

/** Makes a module's argument independent of paths: references to other modules become their digests. */
async function portable(argument: unknown, scheme: DigestScheme): Promise<unknown> {
  if (typeof argument !== "object" || argument === null) return argument;
  if ("module" in argument && "export" in argument) return moduleDigest(argument as ModelReference, scheme);
  if (isTheoremLoadArguments(argument)) {
    const { program, name, over } = argument;
    // Results of an engine whose pulls could not skip times belong to a different model.
    const rules =
      scheme.coversRules && compileNamedTheorem(typeCheckProgram(program).typed, name).canSkipTimes
        ? ["pulls may skip times"]
        : [];
    return portable(
      [
        printWithOneTheorem(name, scheme.coversHints ? program : withoutProofHints(program)),
        name,
        over ?? null,
        ...rules,
      ],
      scheme,
    );
  }
  const parts = Object.entries(argument).map(
    async ([name, part]) => [name, await portable(part, scheme)] as const,
  );
  return Promise.all(parts);
}
