/** Where the name at a place of a program is declared. */

import type {
  Ado,
  Dapp,
  Declaration,
  Name,
  ObjectParameter,
  Procedure,
  Program,
  Span,
} from "../syntax/ast.ts";

/** A declaration, or a part of one, that has a name. */
export interface Definition {
  readonly name: Name;
  /** All of it. */
  readonly span: Span;
}

/** What the name at `offset` stands for; `undefined` where there is none, or it is declared nowhere. */
export function definitionAt({ declarations }: Program, offset: number): Definition | undefined {
  const around = declarations.find(({ span }) => isIn(offset, span));
  if (around === undefined) return undefined;
  const path = pathTo(around, offset);
  const word = wordIn(path);
  if (word === undefined) return undefined;
  const procedure = path.find((node): node is Node & Procedure => "body" in node && "parameters" in node);
  const call = path.find((node) => node.kind === "call" && (node.operation as Name).text === word);
  if (call !== undefined && isIn(offset, (call.operation as Name).span)) {
    const { name } = call.object as { readonly name?: string };
    const handed = procedure?.parameters.find((parameter) => parameter.name.text === name)?.type;
    const type =
      handed?.kind === "named"
        ? handed.name.text
        : name === undefined
          ? undefined
          : typeOfObject(around, name);
    return declarations
      .flatMap((one) => (one.kind === "ado" && one.name.text === type ? one.methods : []))
      .find(isCalled(word));
  }
  const object = path.find((node) => node.kind === "object" || node.kind === "family") as
    | ObjectParameter
    | undefined;
  if (object?.initial?.some(({ name }) => isIn(offset, name.span)))
    return declarations
      .flatMap((one) => (one.kind === "ado" && one.name.text === typeNameOf(object) ? one.fields : []))
      .find(isCalled(word));
  const own = [...parametersOf(procedure), ...partsOf(around)].find(isCalled(word));
  return own ?? declarations.flatMap((one) => [one, ...sharedPartsOf(one)]).find(isCalled(word));
}

interface Node {
  readonly span?: Span;
  readonly [part: string]: unknown;
}

const isIn = (offset: number, { start, end }: Span): boolean => start <= offset && offset <= end;
const isCalled =
  (word: string) =>
  ({ name }: Definition): boolean =>
    name.text === word;

/** The nodes around a place, the innermost last. Nodes without a place of their own are looked into. */
function pathTo(node: object, offset: number): Node[] {
  const { span } = node as Node;
  if (span !== undefined && !isIn(offset, span)) return [];
  for (const part of Object.values(node)) {
    if (typeof part !== "object" || part === null || part === span) continue;
    const path = pathTo(part, offset);
    if (path.length > 0) return [node as Node, ...path];
  }
  return span === undefined ? [] : [node as Node];
}

/** The name that a path ends with. */
function wordIn(path: readonly Node[]): string | undefined {
  const last = path.at(-1);
  const word = last?.text ?? last?.name;
  return typeof word === "string" ? word : undefined;
}

function typeOfObject(declaration: Declaration, object: string): string | undefined {
  if (declaration.kind !== "dapp") return undefined;
  const typed = declaration.objects.find((one) =>
    one.kind === "object"
      ? one.name.text === object
      : object.startsWith(`${one.stem.text}_`) || object === one.stem.text,
  );
  return typed && typeNameOf(typed);
}

const typeNameOf = ({ type }: ObjectParameter): string | undefined =>
  type.kind === "named" ? type.name.text : undefined;

const parametersOf = (procedure: Procedure | undefined): Definition[] =>
  (procedure?.parameters ?? []).map(({ name }) => ({ name, span: name.span }));

function partsOf(declaration: Declaration): Definition[] {
  switch (declaration.kind) {
    case "ado":
      return partsOfAdo(declaration);
    case "dapp":
      return partsOfDapp(declaration);
    default:
      return [];
  }
}

const partsOfAdo = ({ fields, methods, parameters }: Ado): Definition[] => [
  ...parameters.map((name) => ({ name, span: name.span })),
  ...fields,
  ...methods,
];

const partsOfDapp = ({ objects, variables, procedures }: Dapp): Definition[] => [
  ...objects.map((one) => ({ name: one.kind === "object" ? one.name : one.stem, span: one.span })),
  ...variables,
  ...procedures,
];

/** Parts that are known in other declarations: members everywhere, and procedures and fields in theorems. */
function sharedPartsOf(declaration: Declaration): Definition[] {
  return declaration.kind === "enumeration"
    ? declaration.members.map((name) => ({ name, span: name.span }))
    : partsOf(declaration);
}
