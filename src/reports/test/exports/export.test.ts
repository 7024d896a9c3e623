import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { StateShape } from "../../../modelling/schema/shape.ts";
import { scaled } from "../../../test/fixtures/tiers.ts";
import { documentsOf, motley, pinging, unreliable } from "../../../verdicts/trace/test/fixtures/documents.ts";
import type { TraceDocument } from "../../../verdicts/trace/trace-document.ts";
import { itfExpression, itfText, nestedItfText } from "../../exports/export-itf.ts";
import { escapeMermaid, mermaidText } from "../../exports/export-mermaid.ts";
import { svgText } from "../../exports/export-svg.ts";
import { itfSchema, mermaidProblem, xmlProblem } from "../fixtures/exports.ts";

const documents = [motley, pinging, unreliable].flatMap((model) => [...documentsOf(model).values()]);
const isItf = new Ajv2020({ strict: false }).compile(itfSchema);

/** The document with every message, label and reason replaced by odd text. */
function withText(document: TraceDocument, text: string): TraceDocument {
  const steps = document.trace.steps.map((step) => ({
    ...step,
    label: text,
    transfers: step.transfers.map((transfer) => ({ ...transfer, message: text })),
  }));
  const property = { ...document.property, name: text, why: text };
  return { ...document, target: text, nodes: [text], property, trace: { ...document.trace, steps } };
}

const oddTexts = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom(
    "end",
    "a;b",
    "#35;",
    "%%{init}%%",
    "wrap: x",
    "<b>&",
    "classDef x:y;z",
    "note over p0: x",
    "]]>",
  ),
);

describe("a trace in the Informal Trace Format", () => {
  test("keeps to the definition of the format", () => {
    for (const document of documents) {
      const itf = JSON.parse(itfText(document)) as { vars: string[]; states: { [name: string]: unknown }[] };
      isItf(itf);
      expect(isItf.errors).toBeNull();
      expect(itf.states).toHaveLength(document.trace.steps.length + 1);
      for (const { "#meta": meta, ...variables } of itf.states)
        expect(Object.keys(variables)).toEqual(itf.vars);
    }
  });

  test("has only strings in #meta, and names each step as Quint does", () => {
    const picked: unknown[] = [];
    for (const document of documents) {
      const { "#meta": meta, states } = JSON.parse(itfText(document));
      for (const { index: _, ...others } of [
        meta,
        ...states.map((state: { "#meta": object }) => state["#meta"]),
      ])
        expect(Object.values(others).filter((value) => typeof value !== "string")).toEqual([]);
      const steps = [{ action: "init", choice: {} }, ...document.trace.steps];
      for (const [i, { action, choice }] of steps.entries()) {
        const picks = Object.entries<{ tag: string; value: unknown }>(states[i]["mbt::nondetPicks"]);
        const made = picks.filter(([, { tag }]) => tag === "Some");
        expect([states[i]["mbt::actionTaken"], made.map(([name]) => name).sort()]).toEqual([
          action,
          Object.keys(choice).sort(),
        ]);
        picked.push(...made.map(([, { value }]) => value));
      }
    }
    // A node is picked by the name that it has in the state.
    expect(picked).toContain("n1");
  });

  test("is still available with lists and records in #meta", () => {
    const document = documents.find(({ trace }) => trace.steps.length > 0)!;
    const { "#meta": meta, vars, states } = JSON.parse(nestedItfText(document));
    expect([meta.bounds, states[1]["#meta"].nodes]).toEqual([
      document.bounds,
      document.trace.steps[0]!.nodes,
    ]);
    expect(vars).not.toContain("mbt::actionTaken");
  });

  test("tells sets, maps, bags, nodes, messages and what is missing apart", () => {
    const node: StateShape = { kind: "node", prefix: "n" };
    const ping: StateShape = { kind: "record", tag: "ping", fields: { to: node } };
    const some = (shape: StateShape, value: unknown) => itfExpression(shape, value);
    expect(some({ kind: "set", of: node }, [0, 1])).toEqual({ "#set": ["n1", "n2"] });
    expect(some({ kind: "sequence", of: { kind: "integer" } }, [-1])).toEqual([{ "#bigint": "-1" }]);
    expect(some({ kind: "array", indices: ["n1", "n2"], of: { kind: "flag" } }, [true, false])).toEqual({
      "#map": [
        ["n1", true],
        ["n2", false],
      ],
    });
    expect(
      some({ kind: "bag", of: ping }, [
        { type: "ping", to: 0 },
        { type: "ping", to: 0 },
      ]),
    ).toEqual({
      "#map": [[{ type: "ping", to: "n1" }, { "#bigint": "2" }]],
    });
    expect(some({ kind: "variant", of: [ping] }, { type: "ping", to: 1 })).toEqual({
      type: "ping",
      to: "n2",
    });
    expect(some({ kind: "option", of: node }, null)).toEqual({ tag: "None", value: { "#tup": [] } });
    expect(some({ kind: "option", of: node }, 0)).toEqual({ tag: "Some", value: "n1" });
    expect(some({ kind: "any" }, { "#set": [1, null] })).toEqual({
      "♯set": [{ "#bigint": "1" }, { tag: "None", value: { "#tup": [] } }],
    });
  });
});

describe("a trace as a Mermaid diagram", () => {
  test("shows each delivery once, at the step that receives", () => {
    const lines = mermaidText(documentsOf(unreliable).get("in/order")!)
      .split("\n")
      .map((line) => line.trim());
    expect(lines.slice(0, 8)).toEqual([
      "sequenceDiagram",
      "title unreliable: in/order",
      "participant p0 as p1",
      "participant p1 as p2",
      "participant p2 as elsewhere",
      "Note over p0: 1 write(at: p1, text: a)",
      "Note over p2: 2 fault copy(letter: letter{text: a})",
      "p0->>p1: letter{text: a}",
    ]);
    expect(lines.filter((line) => line.includes("->>"))).toHaveLength(3);
    expect(lines.filter((line) => line.includes("-x"))).toEqual(["p0-xp1: frame{number: 1}"]);
    expect(lines.at(-2)).toContain("<br/>✗ frame 2 came first");
  });

  test("is read by its grammar, whatever a model calls things", async () => {
    for (const document of documents) expect(mermaidProblem(mermaidText(document))).toBeUndefined();
    const property = fc.property(fc.constantFrom(...documents), oddTexts, (document, text) => {
      expect(mermaidProblem(mermaidText(withText(document, text)))).toBeUndefined();
    });
    await fc.assert(property, { numRuns: scaled(13) });
  });

  test("escapes special characters as entity codes", () => {
    expect(escapeMermaid("a;b #1 <c>")).toBe("a#59;b #35;1 #60;c#62;");
    expect(escapeMermaid("wrap: x")).toBe("wrap#58; x");
  });
});

describe("a trace as SVG", () => {
  test("is well-formed, whatever a model calls things", async () => {
    for (const document of documents) expect(xmlProblem(svgText(document))).toBeUndefined();
    const property = fc.property(fc.constantFrom(...documents), oddTexts, (document, text) => {
      expect(xmlProblem(svgText(withText(document, text)))).toBeUndefined();
    });
    await fc.assert(property, { numRuns: scaled(13) });
  });

  test("has a path for each arrow and a dot for each point", () => {
    const text = svgText(documentsOf(unreliable).get("in/order")!);
    const count = (pattern: RegExp) => [...text.matchAll(pattern)].length;
    expect(count(/<path class="arrow"/g)).toBe(2);
    expect(count(/<path class="arrow copy"/g)).toBe(1);
    expect(count(/<path class="arrow lost"/g)).toBe(1);
    expect(count(/<circle class="fault"/g)).toBe(2);
    expect(text).toContain('<text class="wrong"');
  });
});
