/** `npm run schemas` writes the JSON Schemas, which the formatter then lays out. */

import { writeFileSync } from "node:fs";
import { derivedSchemas } from "./schemas/schemas.ts";

for (const [file, schema] of derivedSchemas()) writeFileSync(file, JSON.stringify(schema));
