/** Looks into real functions: their syntax, the variables that they close over, and where they were written. */

import { readFileSync } from "node:fs";
import { type Runtime, Session } from "node:inspector";
import { SourceMap, type SourceMapping } from "node:module";
import { fileURLToPath } from "node:url";
import { runInThisContext } from "node:vm";
import {
  type AnyNode,
  type Function as FunctionNode,
  type MethodDefinition,
  type Node,
  type Property,
  parseExpressionAt,
} from "acorn";
import { sourceOf } from "../../model/audit/probes.ts";
import { isEngineFile, nearest } from "../../model/stack.ts";
import { entry } from "../../schema/plain/entry.ts";
import { hashText } from "../../schema/plain/hash-text.ts";
import type { CodeLocation } from "../values/execution.ts";

export type RealFunction = (...given: never[]) => unknown;

export interface Reflection {
  /** Of a class, its constructor. */
  readonly syntax: FunctionNode;
  readonly isClass: boolean;
  /** The enclosing scopes, innermost first, without the global one. */
  readonly scopes: readonly { readonly [name: string]: unknown }[];
  placeOf(node: Node): CodeLocation;
}

/** `undefined` for a function without source, and for a class without a constructor. */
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
    const start: Location | undefined = location?.value;
    const name = `${start?.scriptId}:${start?.lineNumber}:${start?.columnNumber}:${hashText(text)}`;
    const places = new Map<Node, CodeLocation>();
    const placeOf = (node: Node): CodeLocation => ({
      key: `${name}:${node.start}:${node.end}`,
      isOfModel: () => !isOfEngine(scriptAt(start)),
      locate: () => locate(start, text.slice(origin, Math.max(origin, node.start - offset))),
    });
    return {
      syntax,
      isClass: /^class\b[^(]/.test(text),
      scopes: scopes.filter(({ description }) => description !== "Global").map(({ object }) => object),
      placeOf: (node) => entry(places, node, () => placeOf(node)),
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
    const [member] = node.type === "ClassExpression" ? node.body.body.filter(isConstructor) : [];
    const syntax =
      node.type === "ObjectExpression" ? (node.properties[0] as Property).value : (member?.value ?? node);
    return syntax.type.includes("Function") ? { syntax: syntax as FunctionNode, offset } : undefined;
  } catch {
    return undefined;
  }
}

const isConstructor = (node: AnyNode): node is MethodDefinition =>
  node.type === "MethodDefinition" && node.kind === "constructor";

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

interface Script {
  /** A script without a file has none. */
  readonly url: URL | undefined;
  readonly mapUrl: string | undefined;
  map?: SourceMap | undefined;
}

const scripts = new Map<string, Script>();

/** The debugger only tells of all scripts at once, so they are kept. */
function scriptAt(start: Location | undefined): Script | undefined {
  if (start !== undefined && !scripts.has(start.scriptId))
    inspecting((post, session) => {
      session.on("Debugger.scriptParsed", ({ params: { scriptId, url, sourceMapURL } }) => {
        const isReadable = url !== "" && URL.canParse(url, "file:///");
        entry(scripts, scriptId, () => ({
          url: isReadable ? new URL(url, "file:///") : undefined,
          mapUrl: sourceMapURL,
        }));
      });
      post("Debugger.enable");
    });
  return start && scripts.get(start.scriptId);
}

const isOfEngine = (script: Script | undefined): boolean =>
  script?.url?.protocol === "file:" && isEngineFile(fileURLToPath(script.url));

/** The place in the original file that comes after `text`, which begins at `start`. */
function locate(start: Location | undefined, text: string): string | undefined {
  const script = scriptAt(start);
  if (script?.url === undefined || start === undefined || isOfEngine(script)) return undefined;
  const lines = text.split("\n");
  const [line, column] = [
    start.lineNumber + lines.length - 1,
    lines.at(-1)!.length + (lines.length === 1 ? start.columnNumber : 0),
  ];
  const { url, mapUrl } = script;
  script.map ??= mapUrl ? mapAt(new URL(mapUrl, url)) : undefined;
  const mapping: Partial<SourceMapping> = script.map?.findEntry(line, column) ?? {};
  const file = new URL(mapping.originalSource ?? url, url);
  const place = [mapping.originalLine ?? line, mapping.originalColumn ?? column];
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
