import * as fc from "fast-check";
import { describe, expect } from "vitest";
import { testForAll } from "../../../../test/fixtures/for-all.ts";
import { jsonText } from "../../plain/json-text.ts";

describe("the JSON text of a document", () => {
  testForAll([fc.array(fc.anything({ maxDepth: 9, maxKeys: 2, withDate: true }), { maxLength: 3 })])(
    "is what JSON.stringify gives with two spaces, though it is written in pieces",
    (document) => {
      expect(jsonText(document)).toBe(`${JSON.stringify(document, null, 2)}\n`);
    },
  );
});
