import { describe, expect, test } from "vitest";
import { check } from "../../../app/embed/check.ts";
import { list, type Model, model, range, system } from "../../../index.ts";
import { adoSpecification } from "../../../specifications/refine/refines-ado.ts";
import { theoremsOf } from "../../../systems/language/load.ts";
import { bareRun } from "../../../verdicts/judge/test/fixtures/run.ts";
import type { Trace } from "../../../verdicts/trace/trace.ts";
import { createTerminalStyler } from "../../text/paint.ts";
import { stepSummaryLines } from "../../traces/step-lines.ts";
import { traceLines } from "../../traces/trace-text.ts";
import { violationLines } from "../../traces/violation-text.ts";

const plain = { width: undefined, paint: createTerminalStyler(false), hasCoverage: false };

async function counterexampleOf(checked: Model): Promise<Trace> {
  const { properties } = await check(checked);
  return properties.find(({ verdict }) => verdict === "violated")!.trace!;
}

/** Round 1 commits a method, its log is cut back, and round 2 starts without it. */
const forgetful = model({
  name: "forgetful",
  about: "",
  bounds: {},
  system: () =>
    system({ phase: range(0, 5), log: list(range(1, 1), 1) }, ({ action, refines }) => ({
      actions: {
        next: action({}, (s) => {
          if (s.phase === 5) return false;
          s.phase++;
          if (s.phase === 2) s.log.push(1);
          if (s.phase === 4) s.log.truncate(0);
        }),
      },
      properties: {
        ado: refines(adoSpecification({ isAbstract: true }), ({ phase }) => {
          const empty = { owner: 0, parent: { round: 0, index: 0 }, methods: [], committed: -1 };
          const first = {
            ...empty,
            round: 1,
            methods: phase < 2 ? [] : ["v1"],
            committed: phase < 3 ? -1 : 1,
          };
          const count = phase === 5 ? 2 : Math.min(phase, 1);
          return { rounds: [first, { ...empty, round: 2 }].slice(0, count), answers: [] };
        }),
      },
    })),
});

const refinement = await counterexampleOf(forgetful);

describe("the trace of a refinement", () => {
  test("describes each event in words, marks the refused event, and shows a list that shrinks", () => {
    expect(traceLines(refinement, plain)).toEqual([
      "1  next()   pull: round 1 starts from []",
      "2  next()   invoke: round 1 appends v1",
      "3  next()   push: commits [v1]",
      "4  next()   log: [1] → []",
      "5  next() ✗ pull: round 2 starts from []",
    ]);
  });

  test("shows a field that goes back to its initial value in a step without an event", async () => {
    const amnesia = model({
      ...forgetful,
      system: () =>
        system({ phase: range(0, 3), vote: range(0, 1) }, ({ action, refines }) => ({
          actions: {
            next: action({}, (s) => {
              if (s.phase === 3) return false;
              s.vote = Number(++s.phase === 1);
            }),
          },
          properties: {
            ado: refines(adoSpecification({ isAbstract: true }), ({ phase }) => ({
              rounds: [],
              answers: phase === 3 ? [{ at: { round: 1, index: 1 } }] : [],
            })),
          },
        })),
    });
    expect(traceLines(await counterexampleOf(amnesia), plain).slice(0, 2)).toEqual([
      "1  next()",
      "2  next()   vote: 1 → 0",
    ]);
  });

  test("has every field if it is verbose, stored without summaries, or begins in an assumed state", () => {
    const old = { ...refinement, steps: refinement.steps.map(({ summary: _, ...step }) => step) };
    const assumed = { ...refinement, first: { ...refinement.first, isAssumed: true as const } };
    const all = [
      traceLines(refinement, { ...plain, isVerbose: true }),
      traceLines(old, plain),
      traceLines(assumed, plain),
    ];
    for (const lines of all) expect(lines).toContain("     phase: 4 → 5");
  });
});

describe("the trace of a program", async () => {
  const source = `ADO Counter {
  shared count : int := 0;
  method add() { this.count := this.count + 1; return this.count; }
}
DApp Twice(c: Counter) {
  proc add() {
    c.add()+;
    return c.add()+;
  }
}
theorem t: Twice implements Counter given clients = 1, each add(), times = 2;`;
  const found = theoremsOf("/home/somebody/twice.ado", source);
  if ("errors" in found) throw new Error("the program has errors");
  const trace = await counterexampleOf(found.entries[0]!.model);

  test("has one line for the pull, invocation and push of a call, with its place", () => {
    expect(traceLines(trace, plain)).toEqual([
      "1–3  c1  :7  add(): c.add()   1; count: 0 → 1",
      "4–6  c1  :8  c.add()        ✗ 2; count: 1 → 2; returns 2",
    ]);
  });

  test("has the text of each line if it is verbose", () => {
    expect(trace.steps[3]!.source).toEqual({ file: "twice.ado", line: 8, text: "return c.add()+;" });
    expect(traceLines(trace, { ...plain, isVerbose: true })).toContain("     twice.ado:8: return c.add()+;");
  });

  test("joins no steps across the end of an excerpt, or the start of a loop", () => {
    const numbers = (lines: string[]) => lines.flatMap((line) => /^ *([\d–]+) /.exec(line)?.[1] ?? []);
    expect(numbers(stepSummaryLines(trace, { from: 1, to: 5 }, plain))).toEqual(["1–3", "4–5"]);
    const looped = traceLines({ ...trace, loop: { from: 1, fair: [] } }, plain);
    expect(numbers(looped)).toEqual(["1", "2–3", "4–6"]);
    expect(looped[1]).toContain("↻ step 6 leads back here");
    expect(looped.join()).not.toContain("✗");
  });

  test.each([40, 60, 80])("loses no word in %i columns", (width) => {
    const lines = traceLines(trace, { ...plain, width: width + 2 });
    const words = (text: string[]) => text.join(" ").split(/ +/);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(width);
    expect(words(lines)).toEqual(words(traceLines(trace, plain)));
  });
});

test("a step with very many changes is cut with a count, unless every field is asked for", () => {
  const changes = Array.from({ length: 20 }, (_, i) => `cells[${i}]: 0 → 1`);
  const step = { action: "fill", choice: {}, label: "fill()", state: {}, view: null, changes, events: [] };
  const trace = { first: { state: {}, view: null }, steps: [step] };
  expect(traceLines(trace, plain).at(-1)).toBe("     and 8 more changes, which --verbose lists");
  expect(traceLines(trace, { ...plain, isVerbose: true })).toHaveLength(22);
});

describe("the report of a violation", () => {
  const explanation = ["Round 2 forgets v1.", "A leader keeps what is committed."];
  const property = {
    name: "ado",
    kind: "refines",
    verdict: "violated",
    why: "PullPre",
    trace: null,
  } as const;
  const run = { ...bareRun, properties: [{ ...property, explanation }] };

  test("shows the explanation instead of the reason, and both if it is verbose", () => {
    expect(violationLines(run, plain)).toEqual([
      "  ado: Round 2 forgets v1.",
      "    A leader keeps what is committed.",
    ]);
    expect(violationLines(run, { ...plain, isVerbose: true })).toEqual([
      "  ado: PullPre",
      ...explanation.map((line) => `    ${line}`),
    ]);
  });

  test("prints a trace that two properties share only once, unless it is verbose", () => {
    const shorter = { ...refinement, steps: refinement.steps.slice(0, -1) };
    const properties = [
      { ...property, trace: refinement },
      { ...property, name: "twin", trace: refinement },
      { ...property, name: "earlier", trace: shorter },
    ];
    const referencesIf = (isVerbose: boolean) =>
      violationLines({ ...run, properties }, { ...plain, isVerbose }).filter((line) =>
        line.includes("same steps"),
      );
    expect(referencesIf(false)).toEqual(["  the same steps as for ado"]);
    expect(referencesIf(true)).toEqual([]);
  });

  test("names the next commands only if the violation is kept", () => {
    const traced = { ...run, properties: [{ ...property, trace: refinement }] };
    expect(violationLines(traced, plain).join()).not.toContain("muchado");
    expect(violationLines(traced, { ...plain, isKept: true }).at(-1)).toContain(
      "after a fix: muchado replay",
    );
  });
});
