/** Builds the symbol table of top-level declarations and lists the built-in names. */

import type {
  AdoDeclaration,
  ConstantDeclaration,
  DappDeclaration,
  EnumDeclaration,
  IdentifierWithSpan,
  Program,
  RecordDeclaration,
  Theorem,
} from "./ast.ts";
import { errorAt, fileContainingSpan, type LanguageError } from "./errors.ts";

/**
 * The declarations of a program by name. Types (ADO, enum, record) and values (enumeration members, constants) have
 * separate namespaces, so `N` may be both.
 */
export interface DeclarationsByName {
  readonly ados: ReadonlyMap<string, AdoDeclaration>;
  readonly dapps: ReadonlyMap<string, DappDeclaration>;
  readonly enumerations: ReadonlyMap<string, EnumDeclaration>;
  readonly records: ReadonlyMap<string, RecordDeclaration>;
  readonly constants: ReadonlyMap<string, ConstantDeclaration>;
  readonly theorems: ReadonlyMap<string, Theorem>;
  /** The enumeration that each member belongs to. */
  readonly members: ReadonlyMap<string, EnumDeclaration>;
}

/** Functions that every program has. */
export const builtInFunctionNames = ["hash", "len", "the"] as const;

/** Operations that every object has. */
export const builtInOperations: readonly string[] = ["pull", "push"];

/** The flags that every client has besides its variables. */
export const builtInClientFlags: readonly string[] = ["crashed", "idle"];

/** Collects the names of `program`; a name that is given twice keeps its first meaning and is reported. */
export function collectDeclarations(program: Program): {
  names: DeclarationsByName;
  errors: LanguageError[];
} {
  const errors: LanguageError[] = [];
  const names = {
    ados: new Map<string, AdoDeclaration>(),
    dapps: new Map<string, DappDeclaration>(),
    enumerations: new Map<string, EnumDeclaration>(),
    records: new Map<string, RecordDeclaration>(),
    constants: new Map<string, ConstantDeclaration>(),
    theorems: new Map<string, Theorem>(),
    members: new Map<string, EnumDeclaration>(),
  };
  const spaces = {
    types: new Map<string, IdentifierWithSpan>(),
    values: new Map<string, IdentifierWithSpan>(),
  };
  const declare = <T>(
    name: IdentifierWithSpan,
    space: Map<string, IdentifierWithSpan>,
    meanings: Map<string, T>,
    meaning: T,
  ): void => {
    const first = space.get(name.text);
    if (first === undefined) {
      space.set(name.text, name);
      meanings.set(name.text, meaning);
      return;
    }
    const message = `\`${name.text}\` is declared twice`;
    const file = fileContainingSpan(program, first.span);
    const where = file === fileContainingSpan(program, name.span) ? "" : ` of ${file}`;
    errors.push(errorAt(program, name.span, message, `the first is in line ${first.span.line}${where}`));
  };
  for (const declaration of program.declarations) {
    const { name } = declaration;
    switch (declaration.kind) {
      case "ado":
        declare(name, spaces.types, names.ados, declaration);
        break;
      case "dapp":
        declare(name, spaces.types, names.dapps, declaration);
        break;
      case "record-type":
        declare(name, spaces.types, names.records, declaration);
        break;
      case "enumeration":
        declare(name, spaces.types, names.enumerations, declaration);
        for (const member of declaration.members) {
          declare(member, spaces.values, names.members, declaration);
        }
        break;
      case "constant":
        declare(name, spaces.values, names.constants, declaration);
        break;
      case "theorem":
        if (names.theorems.has(name.text)) {
          const hint = "a theorem is run by its name, so each needs its own";
          errors.push(errorAt(program, name.span, `two theorems are called \`${name.text}\``, hint));
        } else names.theorems.set(name.text, declaration);
        break;
    }
  }
  return { names, errors };
}
