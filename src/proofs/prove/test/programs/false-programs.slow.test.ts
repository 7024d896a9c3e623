/** No false theorem is proved, even when nothing but the solver could notice. */
import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAndCheckProgram } from "../../../../systems/language/read-program.ts";
import {
  abortingProgram,
  asWritten,
  formedProgram,
  program,
  withLateRequest,
} from "../../../../systems/language/test/fixtures/programs.ts";
import { typedProgram } from "../../../../systems/language/test/fixtures/typed-program.ts";
import { isLong, sampleOf, scaled, TEST_SEED } from "../../../../test/fixtures/tiers.ts";
import { mutatedText } from "../../../../verdicts/mutate/mutation.ts";
import { programMutations } from "../../../../verdicts/mutate/program-mutations.ts";
import { bundledTheorem, bySolverAlone, searchOf, theoremIn } from "../fixtures/programs.ts";
import { withQueries } from "../fixtures/solver.ts";

/** How a search ends that finds a violation or a run-time error. */
const REFUTED = /violation|fault/;

const FIVE_CLIENTS = "clients = 5, each";
const SIX_CALLS = "clients = 1, calls = 6, each";

/** Each holds for two clients with two calls each, and is false only under its own bounds. */
const LATE: { readonly [mistake: string]: readonly [program: string, claim: string, given: string] } = {
  "a fifth ticket is the first again": [
    `ADO O { shared next := 0; method take() { this.next := this.next % 4 + 1; return this.next; } }
     DApp A(o: O) { var ticket := 0; proc go() { if (this.ticket == 0) { this.ticket := o.take()!; } } }`,
    "never A exists c, d: c != d && c.ticket > 0 && c.ticket == d.ticket",
    FIVE_CLIENTS,
  ],
  "a lock knows its owner by two bits": [
    `ADO O { shared owner := 0; method take() { if (this.owner == 0) { this.owner := me % 4 + 1; } return this.owner == me % 4 + 1; } }
     DApp A(o: O) { var inside := false; proc go() { this.inside := o.take()!; } }`,
    "never A exists c, d: c != d && c.inside && d.inside",
    FIVE_CLIENTS,
  ],
  "five clients pass a test before any books a seat": [
    `ADO O { shared taken := 0; method count() { return this.taken; } method book() { this.taken := this.taken + 1; } }
     DApp A(o: O) { proc go() { if (o.count()! == 0) { o.book()!; } } }`,
    "always A o.taken <= 4",
    `fails = 0, times = 10, ${FIVE_CLIENTS}`,
  ],
  "a fixed quorum of four is taken for everybody": [
    `ADO O { shared votes : [bool] := []; shared isAgreed := false;
       method vote() { this.votes[me] := true; if (len(this.votes) >= 4) { this.isAgreed := true; } } }
     DApp A(o: O) { proc go() { o.vote()!; } }`,
    "always A forall c: o.isAgreed ==> o.votes[c]",
    FIVE_CLIENTS,
  ],
  "a share rounds down to nothing": [
    `ADO O { shared members : [bool] := []; shared share := 4; method join() { this.members[me] := true; this.share := 4 / len(this.members); } }
     DApp A(o: O) { proc go() { o.join()!; } }`,
    "always A o.share > 0",
    FIVE_CLIENTS,
  ],
  "a counter stops at five": [
    `ADO S { shared n := 0; method go() { this.n := this.n + 1; return this.n; } }
     ADO O { shared n := 0; method up() { if (this.n < 5) { this.n := this.n + 1; } return this.n; } }
     DApp A(o: O) { proc go() { return o.up()!; } }`,
    "A implements S",
    SIX_CALLS,
  ],
  "a ring of five overwrites its first entry": [
    `ADO S { shared n := 0; method go() { this.n := this.n + 1; return 1; } }
     ADO O { shared n := 0; shared ring : [int] := [];
       method put() { this.ring[this.n % 5] := this.n + 1; this.n := this.n + 1; return this.ring[0]; } }
     DApp A(o: O) { proc go() { return o.put()!; } }`,
    "A implements S",
    SIX_CALLS,
  ],
  "a client's own numbers wrap, so a call is taken for a repeat": [
    `ADO O { shared seen : [bool] := []; shared n := 0;
       method once(id) { if (!this.seen[id]) { this.seen[id] := true; this.n := this.n + 1; } } }
     DApp A(o: O) { var calls := 0; proc go() { o.once((me, this.calls % 5))!; this.calls := this.calls + 1; } }`,
    "always A forall c: c.calls <= o.n",
    SIX_CALLS,
  ],
  "a sixth withdrawal overdraws": [
    `ADO O { shared balance := 11; method take() { if (this.balance > 0) { this.balance := this.balance - 2; } } }
     DApp A(o: O) { proc go() { o.take()!; } }`,
    "always A o.balance >= 0",
    SIX_CALLS,
  ],
  "a sixth call finds its pool empty, which is an error": [
    `ADO O { shared pool := [Some(1), Some(2), Some(3), Some(4), Some(5)]; shared n := 0;
       method take() { this.n := this.n + 1; return the(this.pool[this.n - 1]); } }
     DApp A(o: O) { proc go() { return o.take()!; } }`,
    "always A o.n >= 0",
    SIX_CALLS,
  ],
};

test.for(Object.entries(LATE))(
  "a false program is not proved, although a small search holds: %s",
  async ([, [text, claim, given]]) => {
    const under = (bounds: string) => theoremIn(`${text} theorem t: ${claim} given ${bounds} go();`);
    const small = under("clients = 2, calls = 2, each");
    expect(searchOf(small)).toBe("complete");
    expect(searchOf(under(given))).toMatch(REFUTED);
    expect(await withQueries((queries) => bySolverAlone(small, queries))).toMatchObject({
      verdict: "not inductive",
    });
  },
);

/** Those of the stores that retry by hand take minutes. */
const MUTANTS = readdirSync("models/applications/mutants").filter(
  (file) => isLong || /^(lock|kv-two|kv-lock-early|kv-lock-free-index|tapir-told|tm-decide)/.test(file),
);

test.for(MUTANTS)("the mutant %s is not proved", async (file) => {
  const { verdict } = await withQueries((queries) =>
    bySolverAlone(bundledTheorem(`mutants/${file}`), queries),
  );
  expect(["not inductive", "refused"]).toContain(verdict);
});

test.for([
  ["lock.ado", "mutex"],
  ["kv-lock.ado", "KV_correct"],
  ["kv-lock-free.ado", "KV_free_sets_once"],
  ...(isLong ? [["two-phase-commit.ado", "TM_repaired_settles"]] : []),
])("no generated mutant of %s that a search of %s refutes is proved", async ([file, name]) => {
  const { program: parsed } = typedProgram(readFileSync(`models/applications/${file}`, "utf8"));
  const stated = parsed.declarations.flatMap((one) =>
    one.kind === "theorem" && one.name.text === name ? one : [],
  );
  const refuted = programMutations(parsed, stated)
    .map(mutatedText)
    .filter((text) => parseAndCheckProgram(text, file!).errors.length === 0)
    .map((text) => theoremIn(text, name));
  let tried = 0;
  await withQueries(async (queries) => {
    for (const theorem of sampleOf(refuted, 4)) {
      if (!REFUTED.test(searchOf(theorem))) continue;
      expect((await bySolverAlone(theorem, queries)).verdict).not.toBe("proved");
      tried++;
    }
  });
  expect(tried).toBeGreaterThan(0);
});

test.for([
  { which: "as written", rewrite: asWritten, count: 30 },
  { which: "with late requests", rewrite: withLateRequest, count: 12 },
])(
  "no random program $which that a search refutes is proved, and its formulas agree with the interpreter",
  async ({ rewrite, count }) => {
    const texts = await fc.sample(fc.oneof(program, formedProgram, abortingProgram), {
      seed: TEST_SEED,
      numRuns: scaled(count),
    });
    const theorems = texts
      .map((text) => theoremIn(rewrite(text)))
      .filter(({ claim }) => ["implements", "always", "never"].includes(claim.kind));
    const verdicts = new Set<string>();
    await withQueries(async (queries) => {
      for (const theorem of theorems) {
        const { verdict } = await bySolverAlone(theorem, queries);
        if (verdict === "proved")
          expect(searchOf(theorem), theorem.sources().typed.program.source).not.toMatch(REFUTED);
        verdicts.add(verdict);
      }
    });
    expect([...verdicts]).toEqual(expect.arrayContaining(["proved", "not inductive"]));
  },
);
