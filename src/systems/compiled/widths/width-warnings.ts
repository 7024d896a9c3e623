/** Warns where the checked code, which runs as 32-bit WebAssembly, may differ from the same code on a server. */

import { type CStruct, leafFieldsOf } from "../debug/c-type.ts";
import type { PortabilityFinding } from "./portability-observer.ts";
import { parseClangDeclarations } from "./syntax-tree.ts";
import { findPortabilityIssues } from "./width-analysis.ts";

/** Most models pass only numbers up to this to their code, and then fewer expressions can overflow. */
const SMALL_INPUT = 2 ** 16 - 1;

/** Where C sources depend on the machine. */
export interface PortabilityFindings {
  readonly forSmallInputs: readonly PortabilityFinding[];
  readonly forAnyInputs: readonly PortabilityFinding[];
}

export interface CSourcesWithSyntaxTrees {
  /** The syntax tree of each file, in JSON. */
  readonly trees: readonly { toString(): string }[];
  readonly texts: { readonly [file: string]: string };
  readonly options: readonly string[];
}

const MAX_PLACES = 3;
const ADVICE = {
  width:
    "long, size_t and pointers have 32 bits in the checked code, and 64 on most servers, where the result may differ: use int32_t, uint64_t or another type of fixed width",
  sign: "char is signed in the checked code, and unsigned on Linux for ARM, where the result may differ: use int8_t or uint8_t",
};

/** Macros that depend on the machine. The preprocessor removes them from the tree, so they are searched in the text. */
const MACHINE_MACROS =
  /\b(?:__SIZEOF_(?:LONG|POINTER|SIZE_T)__|__WORDSIZE|_?_LP64_?_?|LONG_BIT|(?:U?LONG|SIZE|U?INTPTR)_WIDTH)\b/;
const MACHINE_CONDITIONS = /(?<=^\s*#\s*(?:el)?if\b.*)\b(?:U?LONG|SIZE|U?INTPTR|PTRDIFF)_MAX\b/;
const COMMENTS_AND_STRINGS = /\/\*[\s\S]*?\*\/|\/\/.*|"(?:\\.|[^"\\\n])*"/g;

export function analyzePortability(code: CSourcesWithSyntaxTrees): PortabilityFindings {
  try {
    return analyse(code);
  } catch {
    // A tree can be missing, too large for a string, or too deep. The code can be checked all the same.
    const all: PortabilityFinding[] = [
      { kind: "width", place: "the code", what: "its types could not be analysed" },
    ];
    return { forSmallInputs: all, forAnyInputs: all };
  }
}

function analyse({ trees, texts, options }: CSourcesWithSyntaxTrees): PortabilityFindings {
  const files = trees.map((tree) => parseClangDeclarations(String(tree)));
  const isSignChosen = options.some((option) => /^-f(?:no-)?(?:un)?signed-char$/.test(option));
  const findingsFor = (largestInput: number): PortabilityFinding[] =>
    [...machineMacrosIn(texts), ...findPortabilityIssues(files, largestInput)].filter(
      ({ kind }) => kind !== "sign" || !isSignChosen,
    );
  return { forSmallInputs: findingsFor(SMALL_INPUT), forAnyInputs: findingsFor(2 ** 32 - 1) };
}

/** One warning for each kind of finding.  @param largestInput the largest number that the model gives the code */
export function sourcePortabilityWarnings(findings: PortabilityFindings, largestInput: number): string[] {
  const all = largestInput > SMALL_INPUT ? findings.forAnyInputs : findings.forSmallInputs;
  return Object.entries(ADVICE).flatMap(([kind, advice]) =>
    warningOf(
      all.filter((one) => one.kind === kind).map(({ place, what }) => `${place}: ${what}`),
      advice,
    ),
  );
}

/** Warnings for a module without sources, from the types of its structs' fields alone. */
export function fieldPortabilityWarnings(structs: readonly CStruct[]): string[] {
  const fields = structs.flatMap((struct) =>
    leafFieldsOf(struct, struct.name).flatMap(({ name, type }) =>
      type.kind === "integer" && type.size === 4 && /^[iu]size$|\blong\b/.test(type.name ?? "")
        ? `${name} has the type ${type.name}`
        : [],
    ),
  );
  return warningOf(
    fields,
    "that type has 32 bits in the checked code, and 64 on most servers, where the result may differ: use a type of fixed width",
  );
}

function warningOf(facts: readonly string[], advice: string): string[] {
  if (facts.length === 0) return [];
  const more = facts.length > MAX_PLACES ? ` (and ${facts.length - MAX_PLACES} more)` : "";
  return [`${facts.slice(0, MAX_PLACES).join("; ")}${more}; ${advice}`];
}

function machineMacrosIn(texts: CSourcesWithSyntaxTrees["texts"]): PortabilityFinding[] {
  return Object.entries(texts).flatMap(([file, text]) =>
    text
      .replace(COMMENTS_AND_STRINGS, (found) => found.replace(/[^\n]/g, ""))
      .split("\n")
      .flatMap((line, i): PortabilityFinding[] => {
        const [macro] = MACHINE_MACROS.exec(line) ?? MACHINE_CONDITIONS.exec(line) ?? [];
        return macro
          ? [{ kind: "width", place: `${file}:${i + 1}`, what: `the code depends on ${macro}` }]
          : [];
      }),
  );
}
