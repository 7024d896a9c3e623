/** Looks into real functions: their syntax, the variables that they close over, and where they were written. */

import { readFileSync } from "node:fs";
import { type Runtime, Session } from "node:inspector";
import { SourceMap, type SourceMapping } from "node:module";
import { fileURLToPath } from "node:url";
import { runInThisContext } from "node:vm";
import {
  type Function as FunctionNode,
  type Node,
  type ObjectExpression,
  type Property,
  parseExpressionAt,
} from "acorn";
import { sourceOf } from "../../model/audit/probes.ts";
import { isEngineFile, nearest } from "../../model/stack.ts";

export type RealFunction = (...given: never[]) => unknown;

export interface Reflection {
  readonly syntax: FunctionNode;
  /** The enclosing scopes, innermost first, without the global one. */
  readonly scopes: readonly { readonly [name: string]: unknown }[];
  /** `file:line:column` of a node within it, unless it is a function of the engine. */
  locate(node: Node): string | undefined;
}

/** `undefined` for a class, and for a function without source. */
export function reflect(code: RealFunction): Reflection | undefined {
  // Blanks in place of the audit's probes keep the columns.
  const text = sourceOf(code, (length) => " ".repeat(length));
  const parsed = parse(`(${text})`, 1) ?? parse(`({${text}})`, 2);
  if (parsed === undefined) return undefined;
  const { syntax, offset } = parsed;
  return inspecting((post) => {
    const { objectId } = exchange(
      code,
      () => post("Runtime.evaluate", { expression: `globalThis.${SLOT}` }).result,
    );
    const internals =
      post("Runtime.getProperties", { objectId, ownProperties: true }).internalProperties ?? [];
    const [list, location] = ["[[Scopes]]", "[[FunctionLocation]]"].map(
      (name) => internals.find((one) => one.name === name)?.value,
    );
    const scopes = exchange(undefined, () => {
      post("Runtime.callFunctionOn", {
        objectId: list?.objectId,
        functionDeclaration: `function () { globalThis.${SLOT} = this; }`,
      });
      return Array.from(
        mainGlobal[SLOT] as ArrayLike<{ description: string; object: Reflection["scopes"][number] }>,
      );
    });
    // The location of an arrow function is its start; of any other, the start of its parameters.
    const origin = syntax.type === "ArrowFunctionExpression" ? 0 : text.indexOf("(");
    return {
      syntax,
      scopes: scopes.filter(({ description }) => description !== "Global").map(({ object }) => object),
      locate: ({ start }) => locate(location?.value, text.slice(origin, Math.max(origin, start - offset))),
    };
  });
}

function parse(
  text: string,
  offset: number,
): { readonly syntax: FunctionNode; readonly offset: number } | undefined {
  try {
    const node = parseExpressionAt(text, 0, {
      ecmaVersion: "latest",
      allowImportExportEverywhere: true,
      checkPrivateFields: false,
    });
    const syntax =
      node.type === "ObjectExpression" ? ((node as ObjectExpression).properties[0] as Property).value : node;
    return syntax.type.includes("Function") ? { syntax: syntax as FunctionNode, offset } : undefined;
  } catch {
    return undefined;
  }
}

/** Values pass to and from the inspector through the global object of the main context, which a test runner may hide. */
const SLOT = "$muchadoInspected";
const mainGlobal = runInThisContext("globalThis") as { [name: string]: unknown };

function exchange<T>(value: unknown, code: () => T): T {
  mainGlobal[SLOT] = value;
  try {
    return code();
  } finally {
    delete mainGlobal[SLOT];
  }
}

type Reply = Runtime.EvaluateReturnType & Pick<Runtime.GetPropertiesReturnType, "internalProperties">;

/** A session with the own thread answers at once. */
function inspecting<T>(
  code: (post: (method: string, parameters?: object) => Reply, session: Session) => T,
): T {
  const session = new Session();
  session.connect();
  const post = (method: string, parameters: object = {}): Reply => {
    let outcome: [Error | null, unknown] | undefined;
    session.post(method, parameters, (...given) => {
      outcome = [given[0], given[1]];
    });
    if (outcome![0] !== null) throw outcome![0];
    return outcome![1] as Reply;
  };
  try {
    return code(post, session);
  } finally {
    session.disconnect();
  }
}

interface Location {
  readonly scriptId: string;
  readonly lineNumber: number;
  readonly columnNumber: number;
}

/** The place in the original file that comes after `text`, which begins at `start`. */
function locate(start: Location | undefined, text: string): string | undefined {
  const script = inspecting((post, session) => {
    let found: { url: string; sourceMapURL?: string | undefined } | undefined;
    session.on("Debugger.scriptParsed", ({ params }) => {
      if (params.scriptId === start?.scriptId) found = params;
    });
    post("Debugger.enable");
    return found;
  });
  if (script === undefined || start === undefined || script.url === "") return undefined;
  const lines = text.split("\n");
  const [line, column] = [
    start.lineNumber + lines.length - 1,
    lines.at(-1)!.length + (lines.length === 1 ? start.columnNumber : 0),
  ];
  const url = new URL(script.url, "file:///");
  if (url.protocol === "file:" && isEngineFile(fileURLToPath(url))) return undefined;
  const map = script.sourceMapURL ? mapAt(new URL(script.sourceMapURL, url)) : undefined;
  const entry: Partial<SourceMapping> = map?.findEntry(line, column) ?? {};
  const file = new URL(entry.originalSource ?? url, url);
  const place = [entry.originalLine ?? line, entry.originalColumn ?? column];
  return [
    file.protocol === "file:" ? nearest(fileURLToPath(file)) : file.href,
    ...place.map((at) => at + 1),
  ].join(":");
}

function mapAt(url: URL): SourceMap | undefined {
  try {
    const json =
      url.protocol === "data:"
        ? Buffer.from(url.href.slice(url.href.indexOf(",") + 1), "base64")
        : readFileSync(url);
    return new SourceMap(JSON.parse(String(json)));
  } catch {
    return undefined;
  }
}
