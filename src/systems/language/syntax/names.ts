/** Builds the symbol table of top-level declarations and lists the built-in names. */

import type { Ado, Constant, Dapp, Enumeration, Name, Program, RecordType, Theorem } from "./ast.ts";
import { errorAt, fileAt, type LanguageError } from "./errors.ts";

/**
 * The declarations of a program by name. Types (ADO, enum, record) and values (enumeration members, constants) have
 * separate namespaces, so `N` may be both.
 */
export interface Names {
  readonly ados: ReadonlyMap<string, Ado>;
  readonly dapps: ReadonlyMap<string, Dapp>;
  readonly enumerations: ReadonlyMap<string, Enumeration>;
  readonly records: ReadonlyMap<string, RecordType>;
  readonly constants: ReadonlyMap<string, Constant>;
  readonly theorems: ReadonlyMap<string, Theorem>;
  /** The enumeration that each member belongs to. */
  readonly members: ReadonlyMap<string, Enumeration>;
}

/** Functions that every program has. */
export const builtIns = ["hash", "len", "the"] as const;

/** Operations that every object has. */
export const builtInOperations: readonly string[] = ["pull", "push"];

/** The flags that every client has besides its variables. */
export const builtInStatuses: readonly string[] = ["crashed", "idle"];

/** Collects the names of `program`; a name that is given twice keeps its first meaning and is reported. */
export function collectNames(program: Program): { names: Names; errors: LanguageError[] } {
  const errors: LanguageError[] = [];
  const names = {
    ados: new Map<string, Ado>(),
    dapps: new Map<string, Dapp>(),
    enumerations: new Map<string, Enumeration>(),
    records: new Map<string, RecordType>(),
    constants: new Map<string, Constant>(),
    theorems: new Map<string, Theorem>(),
    members: new Map<string, Enumeration>(),
  };
  const spaces = { types: new Map<string, Name>(), values: new Map<string, Name>() };
  const declare = <T>(name: Name, space: Map<string, Name>, meanings: Map<string, T>, meaning: T): void => {
    const first = space.get(name.text);
    if (first === undefined) {
      space.set(name.text, name);
      meanings.set(name.text, meaning);
      return;
    }
    const message = `\`${name.text}\` is declared twice`;
    const file = fileAt(program, first.span);
    const where = file === fileAt(program, name.span) ? "" : ` of ${file}`;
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
