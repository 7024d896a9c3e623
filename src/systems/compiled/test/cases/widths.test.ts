import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { model } from "../../../../modelling/model/model.ts";
import { system } from "../../../../modelling/model/vocabulary.ts";
import { array, range } from "../../../../modelling/schema/schema.ts";
import { compileAndAnalyzeSources } from "../../compile.ts";
import type { PortabilityFinding } from "../../widths/portability-observer.ts";
import { sourcePortabilityWarnings } from "../../widths/width-warnings.ts";
import { built, calls, counter, long, sources } from "../fixtures/cases/cases.ts";

const lines = readFileSync(
  new URL("../../../../../../src/systems/compiled/test/fixtures/cases/test-widths.c", import.meta.url),
  "utf8",
).split("\n");
const marked = (mark: string): string[] => lines.filter((line) => line.endsWith(`// ${mark}`)).sort();
const found = (findings: readonly PortabilityFinding[], kind: PortabilityFinding["kind"]): string[] =>
  findings.flatMap((one) => (one.kind === kind ? lines[Number(one.place.split(":")[1]) - 1]! : [])).sort();

test.each(["width", "sign"] as const)(
  "exactly the lines of C that depend on a %s of a type are found",
  (kind) => {
    expect(found(compileAndAnalyzeSources(sources("widths")).findings.forSmallInputs, kind)).toEqual(
      marked(kind),
    );
  },
);

test("the overflow warnings for C cover more lines if the model has large numbers", () => {
  const { findings } = compileAndAnalyzeSources(sources("widths"));
  expect(found(findings.forAnyInputs, "width")).toEqual(expect.arrayContaining(marked("with large inputs")));
  expect(sourcePortabilityWarnings(findings, 2 ** 20)).not.toEqual(sourcePortabilityWarnings(findings, 3));
});

test("a warning about compiled code appears once when the code is part of a larger system", () => {
  const { root, warnings } = instantiate(long);
  const whole = model({
    name: "whole",
    about: "two parts",
    bounds: {},
    system: () => system({ parts: array(2, root), other: root }, () => ({ actions: {} })),
  });
  expect(warnings).toEqual([expect.stringContaining("test-long.c:10: a value of type unsigned long")]);
  expect(instantiate(whole).warnings).toEqual(warnings);
});

test("a module without sources gets a warning for a field of 32 or 64 bits", () => {
  const checked = counter(
    {
      code: built("election"),
      struct: "Counter",
      state: { count: range(0, 3) },
      host: { send_ask() {}, send_vote() {} },
    },
    calls("reset"),
  );
  expect(instantiate(checked).warnings).toEqual([
    expect.stringContaining("Counter.count has the type usize; that type has 32 bits"),
  ]);
});
