/** Where the name at a place of a program is declared. */

import type {
  AdoDeclaration,
  DappDeclaration,
  Declaration,
  Expression,
  IdentifierWithSpan,
  ObjectParameter,
  Procedure,
  QuantifierBinding,
  Span,
} from "../syntax/ast.ts";
import { assignedNames } from "../syntax/visit.ts";
import { resolveObjectName, type TypedProgram } from "../types/typed.ts";
import type { Type } from "../types/types.ts";

/** A declaration, or a part of one, that has a name. */
export interface SymbolDefinition {
  readonly name: IdentifierWithSpan;
  /** All of it. */
  readonly span: Span;
}

/** A name of a program, and what stands around it. */
export interface NameWithEnclosingSyntax {
  readonly word: string;
  readonly around: Declaration;
  /** The nodes from the declaration to the name. */
  readonly path: readonly Node[];
  readonly procedure: Procedure | undefined;
  /** The innermost expression, if the name is that or its own name, as `get` is of `data.get(k)`. */
  readonly expression: Expression | undefined;
}

export function nameWithEnclosingSyntaxAt(
  { program }: TypedProgram,
  offset: number,
): NameWithEnclosingSyntax | undefined {
  const around = program.declarations.find(({ span }) => isIn(offset, span));
  const path = around === undefined ? [] : pathTo(around, offset);
  const word = wordIn(path);
  if (around === undefined || word === undefined) return undefined;
  const procedure = path.find((node): node is Node & Procedure => "body" in node && "parameters" in node);
  const named = path
    .slice(-2)
    .findLast(({ kind }) => ["name", "field", "call", "apply"].includes(kind as string));
  return { word, around, path, procedure, expression: named as Expression | undefined };
}

/** The declaration whose parts are known at a place: in a theorem, the one that it is about. */
function ownerOf({ names }: TypedProgram, { around }: NameWithEnclosingSyntax): Declaration {
  if (around.kind !== "theorem") return around;
  const { text } = around.claim.subject;
  return names.dapps.get(text) ?? names.ados.get(text) ?? around;
}

/** The type of what stands before the dot, for a name behind one. */
export function receiverTypeOf(typed: TypedProgram, place: NameWithEnclosingSyntax): Type | undefined {
  const { expression } = place;
  const before =
    expression?.kind === "call"
      ? expression.object
      : expression?.kind === "field"
        ? expression.of
        : undefined;
  if (before === undefined) return undefined;
  const inferred = typed.types.get(before);
  const type = inferred && typed.unifier.look(inferred);
  if (before.kind !== "name" || (type !== undefined && type.kind !== "variable")) return type;
  const objects = typed.dapps.get(ownerOf(typed, place).name.text)?.objects;
  const found = objects && resolveObjectName(objects, before.name);
  return found && { kind: "object", instance: found.object.instance };
}

/** The members that a name after a dot can mean; `undefined` for other names, and if the types do not tell. */
export function memberDefinitionsAt(
  typed: TypedProgram,
  place: NameWithEnclosingSyntax,
): readonly SymbolDefinition[] | undefined {
  const { expression, around } = place;
  const owner = ownerOf(typed, place);
  if (expression !== undefined && "isOwn" in expression && expression.isOwn)
    return owner.kind === "ado" ? owner.fields : partsOf(owner);
  const type = receiverTypeOf(typed, place);
  if (type?.kind === "record")
    return typed.names.records
      .get(type.name)
      ?.fields.map(({ name, type }) => ({ name, span: { ...name.span, end: type.span.end } }));
  if (type?.kind !== "object" && type?.kind !== "state") return undefined;
  const ado = typed.names.ados.get(type.instance.ado);
  return type.kind === "state" || around.kind === "theorem" ? ado?.fields : ado?.methods;
}

/** The definition of the name at `offset`; `undefined` if there is no name, or it is not declared. */
export function definitionAt(typed: TypedProgram, offset: number): SymbolDefinition | undefined {
  const place = nameWithEnclosingSyntaxAt(typed, offset);
  if (place === undefined) return undefined;
  const { declarations } = typed.program;
  const { word, around, path, procedure } = place;
  const members = memberDefinitionsAt(typed, place);
  if (members !== undefined) return members.find(isCalled(word));
  const object = path.find((node) => node.kind === "object" || node.kind === "family") as
    | ObjectParameter
    | undefined;
  if (object?.initial?.some(({ name }) => isIn(offset, name.span)))
    return declarations
      .flatMap((one) => (one.kind === "ado" && one.name.text === typeNameOf(object) ? one.fields : []))
      .find(isCalled(word));
  const owner = ownerOf(typed, place);
  const bound = path.flatMap(({ bindings = [] }) =>
    (bindings as QuantifierBinding[]).map(({ variable }) => variable),
  );
  const parameters = procedure?.parameters.map(({ name }) => name) ?? [];
  // The nearest first; a name that is assigned is a local only if it is nothing else.
  const candidates = [
    ...[...bound.reverse(), ...parameters].map(bare),
    ...partsOf(owner),
    ...declarations.flatMap((one) => (one.kind === "theorem" && one !== around ? [] : [one])),
    ...declarations.flatMap((one) => (one.kind === "enumeration" ? one.members.map(bare) : [])),
    ...assignedNames(procedure?.body ?? []).map(bare),
  ].filter(isCalled(word));
  const isDeclaredHere = ({ name }: SymbolDefinition): boolean =>
    place.expression === undefined && isIn(offset, name.span);
  const stem = resolveObjectName(typed.dapps.get(owner.name.text)?.objects ?? new Map(), word)?.stem;
  return candidates.find(isDeclaredHere) ?? candidates[0] ?? partsOf(owner).find(isCalled(stem ?? word));
}

const bare = (name: IdentifierWithSpan): SymbolDefinition => ({ name, span: name.span });

interface Node {
  readonly span?: Span;
  readonly [part: string]: unknown;
}

const isIn = (offset: number, { start, end }: Span): boolean => start <= offset && offset <= end;
const isCalled =
  (word: string) =>
  ({ name }: SymbolDefinition): boolean =>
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

const typeNameOf = ({ type }: ObjectParameter): string | undefined =>
  type.kind === "named" ? type.name.text : undefined;

function partsOf(declaration: Declaration): SymbolDefinition[] {
  switch (declaration.kind) {
    case "ado":
      return partsOfAdo(declaration);
    case "dapp":
      return partsOfDapp(declaration);
    default:
      return [];
  }
}

const partsOfAdo = ({ fields, methods, parameters }: AdoDeclaration): SymbolDefinition[] => [
  ...parameters.map(bare),
  ...fields,
  ...methods,
];

const partsOfDapp = ({ objects, variables, procedures }: DappDeclaration): SymbolDefinition[] => [
  ...objects.map((one) => ({ name: one.kind === "object" ? one.name : one.stem, span: one.span })),
  ...variables,
  ...procedures,
];
