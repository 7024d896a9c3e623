import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { buildSync } from "esbuild";
import { expect, test } from "vitest";
import type { withinTime } from "../../steps/within-time.ts";

test("a time limit works in a context with a global object of its own, as under jest", () => {
  const { outputFiles } = buildSync({
    entryPoints: [fileURLToPath(new URL("../../steps/within-time.js", import.meta.url))],
    bundle: true,
    platform: "node",
    write: false,
  });
  const context = { module: {}, process, require: createRequire(import.meta.url) };
  const within: typeof withinTime = runInNewContext(
    `${outputFiles[0]!.text}; module.exports.withinTime`,
    context,
  );
  expect(within(60_000, () => 7)).toBe(7);
  expect(() =>
    within(1, () => {
      for (;;);
    }),
  ).toThrow("it did not end in time");
});
