import { expect, test } from "vitest";
import {
  ASSUMPTIONS,
  assumptionText,
  assumptionTextsAbout,
  matchAssumptionsToCatalog,
  runAssumptionFields,
} from "../assumptions.ts";
import { VERDICT_REMARKS } from "../remarks.ts";
import { fillTemplate, formatTemplateForReader, matchTemplate, type TemplateValues } from "../template.ts";

/** A value for each place of a template, with characters that mean something in a pattern. */
const particularsFor = (template: string, choice: boolean): TemplateValues =>
  Object.fromEntries(
    [...template.matchAll(/\{(\w+)(\?)?/g)].map(([, name, isChoice]) => [
      name,
      isChoice ? choice : ` (${name}[*].$&)`,
    ]),
  );

test.for([true, false])(
  "a filled-in sentence is matched back to its catalogue entry and values (choices: %s)",
  (choice) => {
    for (const entries of [ASSUMPTIONS, VERDICT_REMARKS])
      for (const [id, { sentence, note = "" }] of Object.entries(entries)) {
        const particulars = particularsFor(sentence, choice);
        const found = matchTemplate<{ sentence: string }>(fillTemplate(sentence, particulars), entries);
        expect(found).toMatchObject({ id, particulars });
        expect(() => fillTemplate(note, found!.particulars)).not.toThrow();
      }
  },
);

test("a summary is one short line, and an example and a remedy are sentences", () => {
  for (const { summary, example, remedy } of Object.values(ASSUMPTIONS)) {
    expect(summary).toMatch(/^.{1,75}$/);
    expect([example, remedy]).toEqual([expect.stringMatching(/\.$/), expect.stringMatching(/\.$/)]);
  }
});

test("a template shows its placeholders in an outline, and refuses to leave one unfilled", () => {
  expect(formatTemplateForReader("{ids} {up?rise|fall}{fast? fast}")).toBe("IDS [rise / fall][ fast]");
  expect(() => assumptionText("small-quorum", { size: 1 })).toThrow("needs nodes");
});

test("an assumption that several hosts share is listed under the contract of the host in use", () => {
  const contracts = (...sentences: string[]) =>
    matchAssumptionsToCatalog(sentences).map(({ contract }) => contract);
  expect(contracts(assumptionText("whole-dump"), assumptionText("rust-json"))).toEqual(["rust", "rust"]);
  expect(contracts(assumptionText("whole-dump"), assumptionText("observing"))).toEqual([undefined, "nodes"]);
});

test("a run lists assumptions with id and summary; a model's own has no id and keeps its text", () => {
  const assumptions = [
    ...assumptionTextsAbout("entry-fields", ["type", "time"]),
    ...assumptionTextsAbout("stand-ins", []),
    "disks never lie",
  ];
  expect(runAssumptionFields(assumptions)).toEqual({
    assumptions: [
      "log entries with the same term and value are equal, whatever their type, time",
      "disks never lie",
    ],
    assumed: [
      { id: "entry-fields", summary: "log entries are compared by `term` and `value` alone" },
      { id: null, summary: "disks never lie" },
    ],
  });
  expect(runAssumptionFields([])).toEqual({});
});
