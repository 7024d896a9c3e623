/**
 * In `function own() { return () => own; }` as an expression, the inspector does not list `own` in the closure of the arrow
 * function. It would be taken for a variable further out, so this finds such names in the script.
 */

import type { Debugger } from "node:inspector";
import { parse } from "acorn";
import { inspecting, post } from "../../explore/calls/own-inspector.ts";
import { entry } from "../../schema/plain/entry.ts";
import { nodesIn } from "../../schema/plain/function-source.ts";

export interface NamedExpression {
  readonly name: string;
  readonly text: string;
}

const ofScripts = new Map<string, readonly NamedExpression[]>();

export const textOf = (code: unknown): string | undefined =>
  typeof code === "function" ? Function.prototype.toString.call(code) : undefined;

/** The named function expressions that may stand around a function. */
export function expressionsAround(code: object, scriptId: string): NamedExpression[] {
  const own = textOf(code)!;
  const all = entry(ofScripts, scriptId, () => expressionsIn(inspecting(code, () => scriptOf(scriptId))));
  return all.filter(({ text }) => text !== own && text.includes(own));
}

function scriptOf(scriptId: string): string {
  post("Debugger.setSkipAllPauses", { skip: true });
  post("Debugger.enable");
  try {
    return post<Debugger.GetScriptSourceReturnType>("Debugger.getScriptSource", { scriptId }).scriptSource;
  } finally {
    post("Debugger.disable");
  }
}

/** They take a module as well as a script. */
const OPTIONS = {
  ecmaVersion: "latest",
  allowImportExportEverywhere: true,
  allowReturnOutsideFunction: true,
  allowAwaitOutsideFunction: true,
} as const;

function expressionsIn(script: string): NamedExpression[] {
  return nodesIn(parse(script, OPTIONS)).flatMap((node) =>
    node.type === "FunctionExpression" && node.id
      ? [{ name: node.id.name, text: script.slice(node.start, node.end) }]
      : [],
  );
}
