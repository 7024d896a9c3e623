import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { derivedSchemas } from "../schemas/schemas.ts";

test("the JSON Schemas follow the types; `npm run schemas` writes them again", () => {
  const schemas = derivedSchemas();
  expect(schemas.size).toBe(14);
  for (const [file, schema] of schemas) expect(JSON.parse(readFileSync(file, "utf8")), file).toEqual(schema);
});
