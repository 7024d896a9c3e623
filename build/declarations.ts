/** Reads the exports of a module from the declaration files that `tsc` writes, in which every statement starts a line. */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

export interface Declaration {
  /** `function`, `const`, `class`, `interface` or `type`. */
  readonly keyword: string;
  /** The text of its doc comment, without the stars; empty if it has none. */
  readonly comment: string;
}

const DECLARATION =
  /^(?:\/\*\*(?<comment>(?:(?!\*\/)[\s\S])*)\*\/\n)?(?<exported>export )?(?:declare )?(?:abstract )?(?<keyword>function|const|class|interface|type) (?<name>\w+)/gm;
const NAME_LIST =
  /^(?<statement>import|export) (?<typesOnly>type )?\{(?<names>[^}]*)\}(?: from "(?<from>[^"]+)")?/gm;

/** The declaration of each name that a `.d.ts` file exports, in whichever file it stands. */
export function exportsOf(file: string): Map<string, Declaration> {
  const text = readFileSync(file, "utf8");
  const declared = [...text.matchAll(DECLARATION)].flatMap(({ groups }) =>
    groups!.exported === undefined ? [] : [groups!.name!],
  );
  const listed = namesIn(text).flatMap(({ isExport, name }) => (isExport ? [name] : []));
  return new Map([...declared, ...listed].map((name) => [name, declarationOf(file, name)]));
}

/** Follows imports and re-exports. Of overloads, it takes the first.  @throws Error if the name leads nowhere */
function declarationOf(file: string, name: string): Declaration {
  const text = readFileSync(file, "utf8");
  const declared = [...text.matchAll(DECLARATION)].find(({ groups }) => groups!.name === name)?.groups;
  if (declared !== undefined)
    return {
      keyword: declared.keyword!,
      comment: (declared.comment ?? "").replaceAll(/^ *\* ?/gm, "").trim(),
    };
  const source = namesIn(text).find((listed) => listed.name === name && listed.from !== undefined);
  if (source === undefined) throw new Error(`${file} neither declares nor imports ${name}`);
  const found = declarationOf(join(dirname(file), source.from!.replace(/\.ts$/, ".d.ts")), source.original);
  // A class that is exported as a type cannot be constructed.
  return source.isType && found.keyword === "class" ? { ...found, keyword: "type" } : found;
}

/** The names between the braces of `import` and `export` statements. */
function namesIn(text: string) {
  return [...text.matchAll(NAME_LIST)].flatMap(({ groups }) =>
    [...groups!.names!.matchAll(/(type )?(\w+)(?: as (\w+))?/g)].map(([, type, original, alias]) => ({
      isExport: groups!.statement === "export",
      isType: (groups!.typesOnly ?? type) !== undefined,
      name: alias ?? original!,
      original: original!,
      from: groups!.from,
    })),
  );
}
