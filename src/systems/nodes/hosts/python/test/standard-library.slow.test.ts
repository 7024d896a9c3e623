import { describe, expect, test } from "vitest";
import { firing, START } from "../../../test/process/fixtures/inputs.ts";
import { python } from "../python.ts";
import { lacksPython } from "./fixtures/python.ts";

// `.ci/pythons` runs these tests on other versions of Python, which keep other caches in classes and functions.
describe.skipIf(lacksPython)("a node in Python", () => {
  const folder = new URL("fixtures/standard", import.meta.url);

  test.for(["pickle", "copy", "dispatch", "wrappers", "annotations", "omitted"])(
    "changes neither its dump nor its modules by using %s",
    (use) => {
      const host = python({ folder });
      const { dump } = Object(host.run([START]));
      expect(dump).toEqual(expect.any(String));
      expect(host.run(firing(use))).toMatchObject({ dump });
      host.endProcess!();
    },
  );
});
