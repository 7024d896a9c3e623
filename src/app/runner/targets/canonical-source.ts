/**
 * Writes the files of a model in a form that has only what runs: their syntax trees, without comments, layout, types and
 * folders. No bundler's output goes into it.
 */

import { readFileSync } from "node:fs";
import { sep } from "node:path";
import { parseJavaScriptFile } from "../../../base/javascript/parse.ts";
import { readNormalizedFileBytes } from "../../../base/toolchain/source-digest.ts";
import type { ModuleCode } from "./module-code.ts";

/**
 * The files in the order in which their imports name them. An import names a file by its place in that order.
 * @param isPortable without it, the form depends on the system's line endings and path separator, as it did in version 0.2.0
 */
export function canonicalSource({ files }: ModuleCode, { isPortable = true } = {}): string {
  const order = [...files.keys()].slice(0, 1);
  const textOf = (file: string): string =>
    canonicalFile(file, isPortable ? readNormalizedFileBytes(file) : readFileSync(file), (specifier) => {
      const target = files.get(file)!.get(specifier) ?? specifier;
      if (!files.has(target)) return target;
      return order.includes(target) ? order.indexOf(target) : order.push(target) - 1;
    });
  const texts: string[] = [];
  for (const file of order) texts.push(textOf(file));
  // The import of a pattern, such as `./${name}.js`, brings in files that no specifier names.
  const keyOf = (file: string): string => (isPortable ? file.replaceAll(sep, "/") : file);
  const others = [...files.keys()]
    .filter((file) => !order.includes(file))
    .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return [...texts, ...others.map(textOf)].join("\n");
}

type NameImport = (specifier: string) => string | number;

function canonicalFile(file: string, bytes: Buffer, nameImport: NameImport): string {
  const tree = parseJavaScriptFile(file, bytes.toString());
  // A file without a tree counts byte by byte.
  return JSON.stringify(tree === undefined ? bytes.toString("base64") : canonical(tree, nameImport));
}

interface SyntaxNode {
  readonly type?: string;
  readonly [field: string]: unknown;
}

const IGNORED_FIELDS = new Set([
  ...["start", "end", "loc", "extra", "shorthand", "importKind", "exportKind"],
  ...["typeAnnotation", "typeArguments", "typeParameters", "returnType", "superTypeParameters", "implements"],
]);
const TYPE_DECLARATION = /^TS(InterfaceDeclaration|TypeAliasDeclaration|DeclareFunction)$/;
const TYPE_ASSERTION = /^TS(AsExpression|SatisfiesExpression|NonNullExpression|TypeAssertion)$/;

const isType = (node: SyntaxNode | null): boolean =>
  TYPE_DECLARATION.test(node?.type ?? "") || node?.importKind === "type" || node?.exportKind === "type";

/** Fields are sorted, and empty ones left out, so that a parser which learns new syntax gives old code the same form. */
function canonical(value: unknown, nameImport: NameImport): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value))
    return value.filter((one) => !isType(one)).map((one) => canonical(one, nameImport));
  const node = value as SyntaxNode;
  if (TYPE_ASSERTION.test(node.type ?? "")) return canonical(node.expression, nameImport);
  if (node.type === "Literal") return [node.regex ? "regex" : typeof node.value, literalText(node)];
  const specifier = specifierIn(node);
  return Object.keys(node)
    .filter((field) => !IGNORED_FIELDS.has(field))
    .sort()
    .flatMap((field) => {
      const part =
        field === specifier?.field ? nameImport(specifier.text) : canonical(node[field], nameImport);
      const isEmpty = part === false || part === null || (Array.isArray(part) && part.length === 0);
      return isEmpty || part === undefined ? [] : [field, part];
    });
}

const literalText = (node: SyntaxNode): string => String(node.regex ? node.raw : node.value);

/** The specifier of an import, an export or a call of `require`, with the field that holds it. */
function specifierIn(node: SyntaxNode): { readonly field: string; readonly text: string } | undefined {
  const isRequire =
    (node.callee as SyntaxNode | undefined)?.name === "require" && (node.arguments as unknown[]).length === 1;
  const literal = (isRequire ? (node.arguments as unknown[])[0] : node.source) as SyntaxNode | undefined;
  if (literal?.type !== "Literal") return undefined;
  return { field: isRequire ? "arguments" : "source", text: literalText(literal) };
}
