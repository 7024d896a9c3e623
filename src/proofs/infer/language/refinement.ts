/** What clauses can take from a refinement of the ADO: its view, and how the model replays the methods of a branch. */

import { allSyntaxNodesIn, isFunction } from "../../../base/javascript/syntax-tree.ts";
import { type Instance, systemOf } from "../../../modelling/model/instance.ts";
import type { Refines } from "../../../modelling/model/property.ts";
import type { AdoView } from "../../../specifications/refine/ado-view.ts";
import { adoOptionsOf, matchesBranch } from "../../../specifications/refine/refines-ado.ts";
import type { ProofScope } from "../../../verdicts/judge/proof.ts";
import { CopiedModelDeclarations, MISSING_TYPE_MARK } from "./copies.ts";
import { boundIdentifier } from "./formulas.ts";
import { lastAccessedName, type ModelFunction, modelFunctionsOf } from "./model-functions.ts";

export type AdoBranchReplay = Parameters<typeof matchesBranch>[2];

export interface AdoRefinement {
  readonly property: string;
  /** The names of what the model takes for rounds and indices, as in `{ round: ballot, index }`. */
  readonly rounds: readonly string[];
  readonly indices: readonly string[];
  /** Statements that declare `view` and `replay`, given the bounds and the `system`. */
  readonly declarations: readonly string[];
  /** The view and the replay at one size. */
  at(instance: Instance): { view(state: unknown): AdoView; replay: AdoBranchReplay };
}

/** The names that the code of a clause about a branch needs. */
export const ADO_BRANCH_IDENTIFIERS = ["matchesBranch", "view", "replay"];

export function adoRefinementOf(
  instance: Instance,
  { free, properties }: ProofScope,
): AdoRefinement | undefined {
  const { properties: own = {}, hints = {} } = systemOf(instance)!;
  const optionsOf = (name: string) =>
    own[name]?.kind === "refines"
      ? adoOptionsOf((own[name] as Refines<unknown, AdoView>).specification)
      : undefined;
  const property = properties.find(optionsOf);
  const needed = [...ADO_BRANCH_IDENTIFIERS, "system"];
  const taken = [...free, ...Object.keys(hints)];
  if (property === undefined || needed.some((name) => taken.includes(name))) return undefined;
  const functions = modelFunctionsOf(instance);
  const copies = new CopiedModelDeclarations(instance, free, [...needed, ...taken, "node", "range"]);
  const { result = (methods) => methods } = optionsOf(property)!;
  const replay = replayIn(functions, copies) ?? copies.codeOfValue(result);
  const declarations = [
    `const { view } = system.properties[${JSON.stringify(property)}];`,
    ...copies.declarations,
    `const replay${MISSING_TYPE_MARK} = ${replay};`,
  ];
  const at: AdoRefinement["at"] = (sized) => {
    const code = `${declarations.join("\n")} return { view, replay };`;
    return new Function("system", ...free.map(boundIdentifier), code)(
      systemOf(sized),
      ...free.map((name) => sized.bounds[name]),
    );
  };
  try {
    at(instance);
  } catch {
    // Not all code can be copied.
    return undefined;
  }
  const nodes = functions.flatMap(({ syntax }) => allSyntaxNodesIn(syntax));
  const namesFor = (key: string): string[] =>
    nodes.flatMap((node) =>
      node.type === "Property" && lastAccessedName(node.key) === key ? lastAccessedName(node.value) : [],
    );
  return {
    property,
    rounds: namesFor("round"),
    indices: namesFor("index"),
    declarations,
    at,
  };
}

/** The code of what the model passes to `matchesBranch`. */
function replayIn(functions: readonly ModelFunction[], copies: CopiedModelDeclarations): string | undefined {
  for (const own of functions)
    for (const node of allSyntaxNodesIn(own.syntax)) {
      const replay =
        node.type === "CallExpression" && own.outerValue(node.callee) === matchesBranch && node.arguments[2];
      if (!replay) continue;
      if (isFunction(replay)) return copies.codeOf(replay, own);
      if (own.outerValue(replay)) return copies.codeOfValue(own.outerValue(replay));
    }
  return undefined;
}
