/** Inferred conjuncts as a model that can be proved at once, and as a file that imports the author's model. */

import { loadModel, type ModelReference } from "../../modelling/model/load.ts";
import type { Model } from "../../modelling/model/model.ts";
import { node, range } from "../../modelling/schema/schema.ts";
import { matchesBranch } from "../../specifications/refine/refines-ado.ts";
import { withConjuncts } from "../../specifications/refine/with-conjuncts.ts";
import type { InferredConjunct } from "../../verdicts/judge/proof.ts";
import { objectKeyCode } from "./language/code.ts";
import { MISSING_TYPE_MARK } from "./language/copies.ts";
import type { ParametricType } from "./language/forms.ts";
import { boundIdentifier } from "./language/formulas.ts";
import type { InferenceVocabulary } from "./language/signature.ts";

/** Conjuncts as plain data, which another thread can add to its copy of the model. */
export interface AddedConjuncts {
  /** The second argument of `withConjuncts`, in JavaScript. */
  readonly code: string;
  /** Whether they take the place of the author's conjuncts. */
  readonly isAlone: boolean;
}

export function modelWithConjuncts(model: Model, { code, isAlone }: AddedConjuncts): Model {
  const bare: Model = {
    ...model,
    system: (bounds, budgets) => ({ ...model.system(bounds, budgets), invariant: {}, restsOn: {} }),
  };
  return withConjuncts(
    isAlone ? bare : model,
    new Function("node", "range", "matchesBranch", `return ${code}`)(node, range, matchesBranch),
  );
}

export const modelReferenceWithConjuncts = (
  reference: ModelReference,
  addition: AddedConjuncts,
): ModelReference => ({
  module: import.meta.url,
  export: "loadModelWithConjuncts",
  argument: [reference, addition],
});

/** The model of {@link modelReferenceWithConjuncts}, for worker threads. */
export async function loadModelWithConjuncts([reference, addition]: [
  ModelReference,
  AddedConjuncts,
]): Promise<Model> {
  return modelWithConjuncts(await loadModel(reference), addition);
}

/** Whether some code mentions a variable. */
const mentions = (code: string, name: string): boolean =>
  new RegExp(`(?<![\\w."])${name}\\b(?!: )`).test(code);

/** The second argument of `withConjuncts`. */
export function conjunctsFunctionCode(
  conjuncts: readonly InferredConjunct[],
  signature: InferenceVocabulary,
  isTyped: boolean,
): string {
  const object = block(conjuncts.map(({ name, code }) => `${name}: ${code},`));
  const refinement = mentions(object, "matchesBranch") ? signature.refinement : undefined;
  const body = refinement ? block([...refinement.declarations, `return ${object};`]) : `(${object})`;
  const bounds = signature.free
    .filter((name) => mentions(body, boundIdentifier(name)))
    .map((name) => ({ name, code: boundIdentifier(name), type: "number" }));
  const hints = signature.hints
    .filter(({ name }) => mentions(object, name))
    .map(({ name, given, result }) => {
      const parameters = ["s: State", ...given.map((form, i) => `value${i + 1}: ${typeCode(form)}`)];
      return { name, code: name, type: `(${parameters.join(", ")}) => ${typeCode(result)}` };
    });
  const parameters = [bounds, hints]
    .slice(0, hints.length > 0 || refinement ? 2 : Math.sign(bounds.length))
    .map((fields, i) => {
      const pattern = fields.map(({ name, code }) =>
        name === code ? code : `${JSON.stringify(name)}: ${code}`,
      );
      const type = fields.map(
        ({ name, code, type }) => `${name === code ? name : JSON.stringify(name)}: ${type}`,
      );
      if (fields.length === 0) return "_".repeat(i + 1);
      return `{ ${pattern.join(", ")} }${isTyped ? `: { ${type.join("; ")} }` : ""}`;
    });
  if (refinement) parameters.push(`system${MISSING_TYPE_MARK}`);
  const code = `(${parameters.join(", ")})${isTyped ? ": Invariant<State>" : ""} => ${body}`;
  return code.replaceAll(MISSING_TYPE_MARK, isTyped ? ": any" : "");
}

const block = (parts: readonly string[]): string => `{\n${parts.join("\n").replaceAll(/^/gm, "  ")}\n}`;

/** A module that exports the model with its inferred conjuncts.  @param imported what follows `import`, and names it `model` */
export function conjunctsModuleCode(
  conjuncts: readonly InferredConjunct[],
  signature: InferenceVocabulary,
  isTyped: boolean,
  imported: string,
): string {
  const fields = signature.state.kind === "record" ? signature.state.fields : [];
  const stateType = [
    "type State = {",
    ...fields.map(([name, form]) => `  ${name}: ${typeCode(form)};`),
    "};",
    "",
  ];
  const body = [
    ...(isTyped ? stateType : []),
    `export default withConjuncts(model, ${conjunctsFunctionCode(conjuncts, signature, isTyped)});`,
  ].join("\n");
  const types = ["Cells", "Elements", "Invariant", "ListDraft"].filter((name) => body.includes(`${name}<`));
  const functions = ["matchesBranch", "node", "range", "withConjuncts"].filter((name) =>
    body.includes(`${name}(`),
  );
  return [
    "// Written by `muchado prove --infer`. Prove this file in place of the model, or move the conjuncts into it.",
    `import { ${[...types.map((name) => `type ${name}`), ...functions].join(", ")} } from "muchado";`,
    `import ${imported};`,
    "",
    `${body}\n`,
  ].join("\n");
}

/** The type of a draft. */
function typeCode(form: ParametricType, tag?: string): string {
  switch (form.kind) {
    case "number":
      return "number";
    case "flag":
      return "boolean";
    case "name":
      return form.names?.map((name) => JSON.stringify(name)).join(" | ") ?? "string";
    case "option":
      return `${typeCode(form.some)} | null`;
    case "record": {
      const fields = form.fields.map(([name, field]) => `${objectKeyCode(name)}: ${typeCode(field)}`);
      const all = tag === undefined ? fields : [`type: ${JSON.stringify(tag)}`, ...fields];
      return all.length === 0 ? "object" : `{ ${all.join("; ")} }`;
    }
    case "variant":
      return form.records.map((record) => typeCode(record, record.tag)).join(" | ");
    case "array":
      return `${form.hasCells ? "Cells" : "Array"}<${typeCode(form.item)}>`;
    case "set":
    case "list":
      return `${form.isValue ? "Array" : form.kind === "set" ? "Elements" : "ListDraft"}<${typeCode(form.item)}>`;
    default:
      return "unknown";
  }
}
