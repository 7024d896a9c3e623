import { expect, test } from "vitest";
import { model, range, system } from "../../../index.ts";
import type { CatalogEntry } from "../../../modelling/model/catalog.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { theoremIn } from "../../../systems/language/test/fixtures/client-symmetry.ts";
import {
  catalogOverviewText,
  catalogText,
  targetListDocument,
  targetOptionsText,
} from "../../runs/listing.ts";

const lamp = model({
  name: "lamp",
  about: "burns for a while",
  bounds: { uses: { default: 3, min: 1, max: 7, about: "how often it is lit" } },
  system: ({ uses }) =>
    system({ used: range(0, uses) }, ({ action, fault, always }) => ({
      actions: { use: action({}, (s) => s.used < uses && void s.used++) },
      faults: { blow: fault({}, () => {}, { budget: 0 }) },
      properties: { lasts: always((s) => s.used <= uses) },
      extraProperties: { "is-new": always((s) => s.used === 0) },
    })),
});
const entry = (name: string, kind: CatalogEntry["kind"]): CatalogEntry => ({
  kind,
  model: { ...lamp, name },
  reference: { module: "", export: "" },
  ...(kind === "mutant" && { mutant: { of: "lamp", model: lamp, at: {} } }),
});
const catalog = [
  entry("lamp", "protocol"),
  entry("torch", "protocol"),
  entry("torch/flickers", "protocol"),
  entry("lamp/never-ends", "mutant"),
  entry("shines", "theorem"),
];

test("the overview names the targets by kind, and counts the mutants", () => {
  const text = catalogOverviewText(catalog, 100);
  expect(text).toMatch(
    /^Protocols and libraries\n {2}lamp, torch\nTheorems about applications\n {2}shines\n/,
  );
  expect(text).toContain("one mutant, and one variant of libraries");
  expect(
    catalogOverviewText(catalog, 30)
      .split("\n")
      .filter((line) => line.length > 30),
  ).toEqual([]);
});

test("the overview names a finding whose library has no target of its own", () => {
  const finding = (name: string): CatalogEntry => ({
    ...entry(name, "protocol"),
    model: { ...lamp, name, expected: "violated" },
  });
  const findings = [
    finding("torch/dims"),
    finding("candle/drips"),
    entry("candle/drips-avoided", "protocol"),
  ];
  expect(catalogOverviewText([...catalog, ...findings], 100)).toContain("\n  lamp, torch, candle/drips\n");
});

test("the listing of the whole catalog has a paragraph for each entry", () => {
  expect(catalogText(catalog, 100)).toContain(
    "lamp/never-ends (mutant of lamp)\n  burns for a while\n  uses=3 (1..7)\n",
  );
});

test("the listing of a target shows all that a user can choose", () => {
  const target = { name: "lamp.ts", instance: instantiate(lamp), entry: undefined, variants: [] };
  expect(targetOptionsText(target, 100)).toBe(`lamp.ts: burns for a while
Bounds (--bound NAME=N)
  uses=3 (1..7): how often it is lit
Faults (--faults NAME=N)
  blow=0
Properties
  lasts
Properties that only --property NAME checks
  is-new
`);
  expect(targetListDocument([target]).targets).toMatchObject([
    { kind: "file", faults: { blow: 0 }, properties: ["lasts", "is-new"], defaultProperties: ["lasts"] },
  ]);
});

test("a program that sends requests shows the fault `late`, although its theorem does not name it", () => {
  const theorem = theoremIn(`
    ADO Register { shared v : int := 0; method set(n) { this.v := n; } }
    theorem t: always Register v < 2 given clients = 1, each set(1);`);
  const target = { name: "t.ado", instance: instantiate(theorem), entry: undefined, variants: [] };
  expect(targetOptionsText(target, 100)).toContain("crash=0, lost=0, late=0\n");
});
