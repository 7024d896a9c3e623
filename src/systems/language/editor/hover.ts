/** The hover text of a name: its type, or else its declaration. */

import type { Procedure } from "../syntax/ast.ts";
import { expressionsIn } from "../syntax/visit.ts";
import type { CallSignature, TypedProgram } from "../types/typed.ts";
import { type Type, typeName } from "../types/types.ts";
import {
  definitionAt,
  type NameWithEnclosingSyntax,
  nameWithEnclosingSyntaxAt,
  receiverTypeOf,
  type SymbolDefinition,
} from "./definition.ts";

const MAX_LINES = 12;

export function hoverAt(typed: TypedProgram, offset: number): string | undefined {
  const place = nameWithEnclosingSyntaxAt(typed, offset);
  if (place === undefined) return undefined;
  const { unifier, program } = typed;
  const definition = definitionAt(typed, offset);
  const receiver = receiverTypeOf(typed, place);
  const told = (type: Type): string =>
    typeName(
      unifier,
      receiver?.kind === "object" ? unifier.substitute(type, receiver.instance.substitution) : type,
    );
  const signature = signatureOf(typed, definition);
  if (signature !== undefined) {
    const parameters = (definition as Procedure).parameters.map(
      ({ name }, i) => `${name.text} : ${told(signature.parameters[i]!)}`,
    );
    return `${place.word}(${parameters.join(", ")}) : ${told(signature.result)}`;
  }
  const type = typeAt(typed, place, definition);
  // The declarations of constants and objects say more than their types.
  const isConstant = program.declarations.some((one) => one === definition);
  const isObject = type?.kind === "object" && definition?.span !== definition?.name.span;
  if (type !== undefined && !isConstant && !isObject) return `${place.word} : ${told(type)}`;
  if (definition === undefined) return undefined;
  const lines = program.source.slice(definition.span.start, definition.span.end).split("\n");
  return (lines.length <= MAX_LINES ? lines : [...lines.slice(0, MAX_LINES), "…"]).join("\n");
}

function signatureOf(
  { ados, dapps }: TypedProgram,
  definition: SymbolDefinition | undefined,
): CallSignature | undefined {
  const isIt = (one: Procedure): boolean => one === definition;
  const signatures =
    [...ados.values()].find(({ declaration }) => declaration.methods.some(isIt))?.methods ??
    [...dapps.values()].find(({ declaration }) => declaration.procedures.some(isIt))?.procedures;
  const signature = definition && signatures?.get(definition.name.text);
  // If two procedures have the same name, only the last has a signature.
  return signature?.parameters.length === (definition as Procedure | undefined)?.parameters?.length
    ? signature
    : undefined;
}

function typeAt(
  typed: TypedProgram,
  { word, around, procedure, expression }: NameWithEnclosingSyntax,
  definition: SymbolDefinition | undefined,
): Type | undefined {
  if (expression !== undefined) return typed.types.get(expression);
  if (procedure === undefined) {
    const own = typed.ados.get(around.name.text)?.fields ?? typed.dapps.get(around.name.text)?.variables;
    return own?.get(word);
  }
  const at = procedure.parameters.findIndex(({ name }) => name === definition?.name);
  if (at >= 0) return signatureOf(typed, procedure)?.parameters[at];
  const use = expressionsIn(procedure.body).find((one) => one.kind === "name" && one.name === word);
  return use && typed.types.get(use);
}
