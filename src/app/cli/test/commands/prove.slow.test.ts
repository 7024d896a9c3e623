import { chmodSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { withInvariant } from "../../../../../models/proofs/with-invariant.ts";
import { prove } from "../../../../index.ts";
import { schemaErrors } from "../../../../reports/test/fixtures/schemas.ts";
import { isLong } from "../../../../test/fixtures/tiers.ts";
import { toBeProved } from "../../../embed/matchers.ts";
import { expectRefused, muchado } from "../fixtures/command.ts";
import { CONJUNCTS, election } from "../fixtures/proofs.ts";

import { project, proof } from "../fixtures/prove-command.ts";

describe("muchado prove", () => {
  test("proves a model, says what that covers, writes its obligations, and skips them the next time", async () => {
    const here = project(election());
    const first = await proof(here, "election.js", "--out", "out");
    expect(first).toMatchObject({
      exitCode: 0,
      verdict: "proved",
      free: ["nodes"],
      faults: [],
      uncovered: ["elects"],
      recalled: 0,
    });
    const scripts = join(here.cwd, "out/election.js-proof");
    const kept = readdirSync(scripts).find((file) => file.includes("vote-keeps-backed"))!;
    expect(readFileSync(join(scripts, kept), "utf8")).toMatch(/^; vote keeps backed[\s\S]*\(check-sat\)\n$/);
    expect((await proof(here, "election.js")).recalled).toBe(first.obligations);
    const { stdout } = await muchado(["prove", "election.js", "--fresh"], here);
    expect(stdout).toMatch(
      /^proved election.js \(nodes=any; faults: forget=0\): 2 conjuncts, \d+ obligations, /,
    );
    expect(stdout).toContain("at all these sizes: single\n  not covered, so check these: elects\n");
  });

  test("with --infer writes the missing conjuncts to a TypeScript file that is then proved without --infer", async () => {
    const here = project("", { "election.ts": election({ conjuncts: { voted: CONJUNCTS.voted } }) });
    rmSync(join(here.cwd, "election.js"));
    const { verdict, conjuncts, inferred } = await proof(here, "election.ts", "--infer", "--out", "out");
    expect([verdict, conjuncts]).toEqual(["proved", ["voted", inferred.conjuncts[0].name]]);
    expect(readFileSync(join(here.cwd, "out/election-inferred.ts"), "utf8")).toContain('"../election.js"');
    const again = await muchado(["prove", "out/election-inferred.ts", "--quiet"], here);
    expect([again.exitCode, again.stderr]).toEqual([0, ""]);
    expect(again.stdout).toMatch(/^proved .*: 2 conjuncts, /);
    expect(again.stdout).not.toContain("warning");
  });

  test.runIf(isLong)("infers no proof for a defect that needs seven nodes", async () => {
    const rest = "usurp: action({ at: server }, (s, { at }) => nodes > 6 && void s.leaders.add(at)),";
    const { exitCode, violation } = await proof(
      project(election({ rest, conjuncts: {} })),
      "election.js",
      "--infer",
    );
    expect([exitCode, violation.name, violation.bounds]).toEqual([1, "single", { nodes: 7 }]);
  });

  test.runIf(isLong)("does not prove a defect that needs seven nodes, which a check misses", async () => {
    const here = project(
      election({ quorum: "Math.min(3, Math.floor(nodes / 2) + 1) + (nodes === 6 ? 1 : 0)" }),
    );
    expect((await muchado(["check", "election.js"], here)).exitCode).toBe(0);
    const { exitCode, verdict, counterexample } = await proof(here, "election.js");
    expect([exitCode, verdict, counterexample.obligation, counterexample.bounds]).toEqual([
      2,
      "not inductive",
      "lead keeps single",
      { nodes: 7 },
    ]);
    expect(await proof(here, "election.js", "--bound", "nodes=5")).toMatchObject({
      verdict: "proved",
      free: [],
      fixed: { nodes: 5 },
    });
  });

  test("suggests a file whose extension was left out", async () => {
    const message = 'unknown target "election"; did you mean the file election.js?';
    await expectRefused(["prove", "election"], message, project(election()));
  });

  test.runIf(isLong)(
    "searches at the bounds of a counterexample to induction, and reports the reachable violation",
    async () => {
      const { exitCode, violation } = await proof(
        project(election({ quorum: "Math.ceil(nodes / 2)" })),
        "election.js",
      );
      expect([exitCode, violation.name, violation.bounds]).toEqual([1, "single", { nodes: 4 }]);
    },
  );

  test.runIf(isLong)("leaves out the bounds for which a model throws", async () => {
    const quorum =
      '(() => { if (nodes > 5) throw new BoundsError("too many"); return Math.min(3, nodes); })()';
    expect((await proof(project(election({ quorum })), "election.js")).verdict).toBe("proved");
  });

  test("reports a trace that violates a conjunct when --faults enables a fault", async () => {
    const { exitCode, verdict, violation } = await proof(
      project(election()),
      "election.js",
      "--faults",
      "forget=1",
    );
    expect([exitCode, verdict, violation.name, violation.trace.steps.length]).toEqual([
      1,
      "violated",
      "voted",
      2,
    ]);
  });

  test("saves a counterexample to induction, which replays until a conjunct excludes it", async () => {
    const here = project(election({ conjuncts: { backed: CONJUNCTS.backed } }));
    const { stdout, exitCode } = await muchado(
      ["prove", "election.js", "--out", "out", "--html", "page.html"],
      here,
    );
    expect(exitCode).toBe(2);
    expect(stdout).toMatch(
      /^not inductive .*\n {2}cannot show that lead keeps single \(nodes=3\): two nodes lead\n {2}0 {2}assumed state\n/,
    );
    expect(stdout).not.toContain("votedFor[");
    expect(stdout).toMatch(/A guess, from sampled states:\n {4}\w+: \(s\) => .*votedFor/);
    const [, trace] = /trace: (.*)/.exec(stdout)!;
    expect((await muchado(["show", trace!], here)).stdout).toContain("assumed state");
    expect((await muchado(["replay", trace!], here)).exitCode).toBe(1);
    writeFileSync(join(here.cwd, "election.js"), election());
    expect((await muchado(["replay", trace!], here)).exitCode).toBe(3);
  });

  test.runIf(isLong)("finds an error that a body throws only at a larger size", async () => {
    const { verdict, counterexample } = await proof(
      project(election({ before: 'if (from === 4) throw new Error("five");' })),
      "election.js",
    );
    expect([verdict, counterexample.obligation, counterexample.why]).toEqual([
      "not inductive",
      "vote runs without an error",
      expect.stringContaining("five"),
    ]);
  });

  test("finds an exception that needs 15 nodes, a size that only the translation check tries", async () => {
    const { verdict, counterexample } = await proof(
      project(election({ before: 'if (from === 14) throw new Error("many");' })),
      "election.js",
    );
    expect(verdict).toBe("not inductive");
    // The check narrows the size by sampling, so it need not end at the least one.
    expect(counterexample.bounds.nodes).toBeOneOf([15, 16, 17]);
  });

  test("names the obligation and the line that it cannot decide", async () => {
    const { exitCode, verdict, open } = await proof(
      project(election({ before: 'if (from === 4000) throw new Error("many");' })),
      "election.js",
    );
    expect([exitCode, verdict]).toEqual([2, "unknown"]);
    expect(open).toMatchObject([
      { name: "vote runs without an error", errors: ["election.js:16:30: this error is thrown"] },
    ]);
  });

  test.for([
    ["try { s.leaders.has(to); } finally {}", /^election.js:16:11: a proof cannot follow this try statement/],
    ["new WeakMap();", /^election.js:16:11: .* new WeakMap: use an array/],
    [
      "let at = 0; while (s.leaders.has(at)) at = (at + 1) % nodes;",
      /^election.js:16:\d+: a proof cannot tell how often this loop runs/,
    ],
  ] as const)("refuses %s with its line", async ([before, message]) => {
    const { exitCode, verdict, refusal } = await proof(project(election({ before })), "election.js");
    expect([exitCode, verdict, refusal]).toEqual([64, "refused", expect.stringMatching(message)]);
  });

  test("calls a proof vacuous if an action can never happen", async () => {
    const here = project(election({ rest: "never: action({}, (s) => s.leaders.size > nodes)," }));
    expect(await proof(here, "election.js")).toMatchObject({
      exitCode: 3,
      vacuous: ["action never never happened"],
    });
  });

  test("refuses a property that it cannot prove", async () => {
    const here = project(election());
    await expectRefused(["prove", "election.js", "--property", "elects"], /^elects cannot be proved/, here);
  });

  test("needs a solver that runs, and reports one that breaks", async () => {
    const here = project(election(), {
      broken: '#!/bin/sh\n[ "$1" = --version ] && echo "Z3 version 0" || echo nonsense\n',
    });
    await expectRefused(
      ["prove", "election.js", "--solver", "./none"],
      "./none cannot be started, or is not Z3",
      here,
    );
    chmodSync(join(here.cwd, "broken"), 0o755);
    expect(await proof(here, "election.js", "--solver", "./broken")).toMatchObject({
      exitCode: 70,
      verdict: "unknown",
      failure: { message: "the proof broke off: the solver answered nonsense" },
    });
  });

  test("stops at a limit of time and at an interrupt, and proves nothing then", async () => {
    const here = project("", {
      slow: '#!/bin/sh\n[ "$1" = --version ] && echo "Z3 version 0" && exit\nkill -INT $PPID\nexec sleep 600\n',
    });
    expect(await proof(here, "multi-paxos", "--max-seconds", "2")).toMatchObject({
      exitCode: 2,
      verdict: "unknown",
      limit: "time",
    });
    chmodSync(join(here.cwd, "slow"), 0o755);
    expect(await proof(here, "paxos", "--solver", "./slow", "--workers", "1")).toMatchObject({
      exitCode: 130,
      verdict: "unknown",
      limit: "interrupted",
    });
  });

  test.runIf(isLong)("stops a long translation at a limit of time and at an interrupt", async () => {
    // Only a proof takes this branch, and it writes out every iteration.
    const loops = [..."abcd"].map((i) => `for (let ${i} = 0; ${i} < 250; ${i}++)`).join(" ");
    const here = project(
      election({ before: `if (from > 99) { ${loops} s.leaders.has(a + b + c + d + to); }` }),
    );
    expect(await proof(here, "election.js", "--max-seconds", "3")).toMatchObject({
      exitCode: 2,
      limit: "time",
    });
    const { exitCode, stdout } = await muchado(["prove", "election.js"], {
      ...here,
      meanwhile: (child) => void setTimeout(() => child.kill("SIGINT"), 4000),
    });
    expect([exitCode, stdout]).toEqual([130, expect.stringMatching(/^unknown .*\n.*interrupted/)]);
  });

  test.runIf(isLong)("proves again when the model is saved", async () => {
    const here = project(election({ conjuncts: {} }));
    const { stdout, exitCode } = await muchado(["prove", "election.js", "--watch"], {
      ...here,
      meanwhile: (child) =>
        child.stdout!.on("data", (text: string) => {
          if (text.includes("not inductive")) writeFileSync(join(here.cwd, "election.js"), election());
          if (text.includes("proved")) child.kill("SIGINT");
        }),
    });
    expect([exitCode, stdout.match(/^(not inductive|proved)/gm)]).toEqual([130, ["not inductive", "proved"]]);
  });
});

test.runIf(isLong)(
  "muchado ci certifies a proof beside a run, proves it again, and fails once it is no longer inductive",
  async () => {
    const entries = [{ target: "election.js" }];
    const here = project(election(), {
      "muchado.config.json": JSON.stringify({ runs: entries, proofs: entries, certificates: "kept" }),
    });
    const ci = async (...words: string[]) => {
      const document = JSON.parse((await muchado(["ci", "--json", ...words], here)).stdout);
      expect(schemaErrors("ci", document)).toBeNull();
      return document;
    };
    expect((await ci()).exitCode).toBe(3);
    expect((await ci("--certify")).certified).toHaveLength(2);
    expect(await ci()).toMatchObject({
      exitCode: 0,
      runs: [
        { isRecalled: true },
        { proof: { verdict: "proved", free: ["nodes"], solver: expect.any(String) } },
      ],
    });
    writeFileSync(join(here.cwd, "election.js"), election({ conjuncts: {} }));
    const { exitCode, runs } = await ci(
      "--certify",
      "--reporter",
      "junit=report.xml",
      "--reporter",
      "markdown=report.md",
    );
    expect([exitCode, runs[1].proof.verdict]).toEqual([2, "not inductive"]);
    expect(readFileSync(join(here.cwd, "report.xml"), "utf8")).toContain('type="not inductive"');
    expect(readFileSync(join(here.cwd, "report.md"), "utf8")).toContain("assumed state");
  },
);

test("prove() accepts a model object or a file URL, and toBeProved passes only if the proof succeeds", async () => {
  const proved = await prove(withInvariant("two-phase-commit"), { fresh: true });
  expect([proved.isProved, proved.repeat, String(proved)]).toEqual([
    true,
    "prove(model, {})",
    expect.stringMatching(/^proved /),
  ]);
  const weak = await prove(pathToFileURL(join(project(election({ conjuncts: {} })).cwd, "election.js")));
  expect([weak.verdict, weak.counterexample!.trace.first.isAssumed]).toEqual(["not inductive", true]);
  expect([proved, weak].map((result) => toBeProved.call({}, result).pass)).toEqual([true, false]);
  await expect(prove("paxos", { reduce: "all" } as object)).rejects.toThrow('prove has no option "reduce"');
});
