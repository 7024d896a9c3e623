import { expect, test } from "vitest";
import { instantiate } from "../../model/instance.ts";
import { AllSizes } from "../stages/all-sizes.ts";
import { settingOf } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

/** Translates a model whose `system` has run.  @param outside statements before the model.  @param before those in `system` */
function translate(outside: string, before: string, body = ""): void {
  const parts = `actions: { go: action({ at: id }, (s, { at }) => { ${body} }) }, properties: { ok: always(() => true) }`;
  const source = sourceOf({
    before,
    state: "cells: array(id, id), rows: array(id, record({ size: id }))",
    parts,
  });
  const instance = instantiate(modelFrom(`(() => { ${outside}; return ${source}; })()`));
  new AllSizes(instance.model, settingOf(instance));
}

const FILL = "const cache = {}; function fill(into, size) { into.size = size; }";

test.for([
  ["a variable", "let size", "size ??= nodes;"],
  ["a variable that a block declares too", "let size", "size ??= nodes; { let size = 0; size++; }"],
  [
    "a variable, in a dead call",
    "let size; const fill = (given) => { size = given; }",
    "if (!size) fill(nodes);",
  ],
  [
    "a parameter",
    "const cache = {}; const sized = (options, size) => (options.size ??= size)",
    "sized(cache, nodes);",
  ],
  ["a parameter of a dead call", FILL, "if (!cache.size) fill(cache, nodes);"],
  ["a spread argument", FILL, "if (!cache.size) fill(...[cache, nodes]);"],
  ["call", FILL, "if (!cache.size) fill.call(null, cache, nodes);"],
  [
    "a callback",
    FILL,
    "for (const one of [cache].filter(({ size }) => !size)) [one].map((own) => fill(own, nodes));",
  ],
  ["a result", `${FILL}; const slot = () => (cache.size ? {} : cache)`, "fill(slot(), nodes);"],
  [
    "a copy of its holder",
    "const all = { cache: {} }",
    "const { cache } = { ...all }; cache.size ??= nodes;",
  ],
  ["Object.assign", "const cache = {}", "if (!cache.size) Object.assign(cache, { size: nodes });"],
  [
    "Object.values",
    "const all = { sizes: [] }",
    "for (const one of Object.values(all)) if (one.length < 1) one.push(nodes);",
  ],
  [
    "this",
    "const cache = { all: [], get(size) { if (!this.all.length) this.all.push(size); } }",
    "cache.get(nodes);",
  ],
  [
    "a dead method of a class",
    "const cache = new (class { all = []; fill(size) { this.all[0] = size; } })()",
    "if (!cache.all.length) cache.fill(nodes);",
  ],
  [
    "a getter",
    "const all = []; const lib = { get sizes() { return all; } }",
    "if (!all.length) lib.sizes.push(nodes);",
  ],
  ["a borrowed method", "const all = []", "if (!all.length) Array.prototype.push.apply(all, [nodes]);"],
  ["bind", FILL, "if (!cache.size) fill.bind(null, cache)(nodes);"],
  ["a bound function", `${FILL}; const own = fill.bind(null, cache)`, "if (!cache.size) own(nodes);"],
  [
    "a constructor",
    "const cache = {}; class Sizes { constructor(into) { this.into = into; } fill(size) { this.into.size = size; } }",
    "if (!cache.size) new Sizes(cache).fill(nodes);",
  ],
  ["delete", "const cache = { isNew: true }", "if (cache.isNew && nodes < 3) delete cache.isNew;"],
  [
    "a private field",
    "const cache = new (class { #all = []; get size() { return this.#all[0]; } fill(size) { this.#all.push(size); } })()",
    "if (!cache.size) cache.fill(nodes);",
  ],
  [
    "var",
    "const cache = {}; function fill(size) { { var own = cache; } own.size = size; }",
    "if (!cache.size) fill(nodes);",
  ],
] as const)("a cache that was filled through %s is refused", ([, outside, before]) => {
  expect(() => translate(outside, before)).toThrow("outside the state");
});

test("a cache in what chosen offers is refused", () => {
  const before = `system({ id }, ({ action, chosen }) => ({
    actions: { go: action({ one: chosen(() => all) }, (s, { one }) => { one.size ??= nodes; }) } }));`;
  expect(() => translate("const all = [{ size: 2 }]", before)).toThrow("outside the state");
});

test.for([
  "const all = [...ROWS]; all.push([]); all[0] = [];",
  "const all = ROWS.map(copy); all[0][0] = 1;",
  "const own = { ...NONE, all: [], rows: ROWS }; own.size = 1; own.all.push(1);",
  "ROWS.reduce((all, row) => { all.push(row); return all; }, []);",
  "s.rows[at] = NONE; s.rows[at].size = ROWS[0][0];",
  "for (const cells of Object.values({ own: s.cells })) cells[at] = NONE.size;",
])("writes to a body's own objects are read beside constants: %s", (body) => {
  const outside = "const [NONE, ROWS, copy] = [{ size: 0 }, [[0]], (row) => [...row]]";
  expect(() => translate(outside, "", body)).not.toThrow();
});
