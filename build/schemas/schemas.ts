/** Derives the published JSON Schemas from the types in `documents.ts`. */

import { join } from "node:path";
import { API, type Checker, type Symbol as TypeSymbol } from "typescript/sync";
import { packageFolder } from "../../src/modelling/model/stack.ts";
import type { Documents } from "./documents.ts";
import { type Schema, type SchemaRules, SchemaWriter } from "./schema-writer.ts";

type Name = keyof Documents;

/** Where each schema lies, unless it is in `src/reports/schemas`. */
const FOLDERS: { readonly [name in Name]?: string } = {
  config: "src/verdicts/gate",
  known: "src/verdicts/gate",
  trace: "src/verdicts/trace",
};

/** The earlier schemas whose definitions a schema refers to. Users load these with it, so the lists must not grow. */
const USES: { readonly [name in Name]?: readonly Name[] } = { ci: ["check", "mutants"], prove: ["check"] };

const FRACTION = { type: "number" };
const FRACTIONS = ["seconds", "collisionProbability", "value", "low", "high", "skew"];

const PRINTED: Omit<SchemaRules, "known"> = {
  integer: { type: "integer" },
  string: { type: "string" },
  numbers: {
    ...Object.fromEntries(FRACTIONS.map((field) => [field, FRACTION])),
    exitCode: {
      description:
        "0 all is well, 1 a violation, 2 inconclusive, 3 vacuous, 64 a mistake in the input, 70 the tool or a model is at fault, 130 interrupted.",
      enum: [0, 1, 2, 3, 64, 70, 130],
    },
  },
};

const CONFIGURED: Omit<SchemaRules, "known"> = {
  integer: { type: "integer", minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
  string: { type: "string", minLength: 1 },
  numbers: { seconds: FRACTION },
};

/** Each schema, by the path of its file. */
export function derivedSchemas(): Map<string, Schema> {
  const api = new API({ cwd: packageFolder });
  try {
    const [project] = api
      .createSnapshot({ openProjects: [join(packageFolder, "tsconfig.json")] })
      .getProjects();
    const { checker, program } = project!;
    const module = program.getSourceFile(join(packageFolder, "build/schemas/documents.ts"))!;
    const documents = checker.getMemberInModuleExports(checker.getSymbolAtLocation(module)!, "Documents")!;
    return schemasOf(checker, checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(documents)));
  } finally {
    api.close();
  }
}

function schemasOf(checker: Checker, documents: readonly TypeSymbol[]): Map<string, Schema> {
  const writers = new Map<Name, SchemaWriter>();
  const schemas = new Map<string, Schema>();
  for (const document of documents) {
    const name = document.name as Name;
    const known = (USES[name] ?? []).flatMap((used) =>
      [...writers.get(used)!.references].map(([id, place]) => [id, `${used}.schema.json${place}`] as const),
    );
    const writer = new SchemaWriter(checker, {
      ...(name === "config" ? CONFIGURED : PRINTED),
      known: new Map(known),
    });
    writers.set(name, writer);
    const whole = writer.spelledOut(checker.getTypeOfSymbol(document)!);
    const canFail = name !== "failure" && FOLDERS[name] === undefined;
    schemas.set(join(packageFolder, FOLDERS[name] ?? "src/reports/schemas", `${name}.schema.json`), {
      $schema: "https://json-schema.org/draft/2020-12/schema",
      $comment: "Derived from the TypeScript types by `npm run schemas`. Do not edit.",
      title: checker.getDocumentationCommentOfSymbol(document),
      ...(canFail ? { oneOf: [{ $ref: "#/$defs/answer" }, { $ref: "failure.schema.json" }] } : whole),
      $defs: { ...(canFail && { answer: whole }), ...writer.definitions },
    });
  }
  return schemas;
}
