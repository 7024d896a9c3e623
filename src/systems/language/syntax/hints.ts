/** A program's *hints* help a proof, and change nothing that the program does: `invariant`, `effect` and `fresh`. */

import type { DappDeclaration, Program } from "./ast.ts";

/** The program as it would be without its hints. Only its DApps are copied. */
export const withoutProofHints = (program: Program): Program => ({
  ...program,
  declarations: program.declarations.map((one) => (one.kind === "dapp" ? bareCopyOf(one) : one)),
});

const isHint = ({ kind }: { readonly kind?: string }): boolean => kind === "invariant" || kind === "effect";

function bareCopyOf(dapp: DappDeclaration): DappDeclaration {
  const text = JSON.stringify(dapp, (key, value: unknown) => {
    if (key === "invariants" || key === "isFresh") return undefined;
    return Array.isArray(value) ? value.filter((item) => !isHint(item)) : value;
  });
  return JSON.parse(text) as DappDeclaration;
}
