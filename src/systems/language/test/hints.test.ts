import { describe, expect, test } from "vitest";
import { exploreInvariants } from "../abstraction/explore.ts";
import { compileTheorem } from "../compile/compile-theorem.ts";
import { semanticTokensOf } from "../editor/colours.ts";
import { completionsAt } from "../editor/completion.ts";
import { formatProgram } from "../syntax/format.ts";
import { printProgram } from "../syntax/print.ts";
import { typedProgram } from "./fixtures/typed-program.ts";

const programWith = ({
  invariant = "",
  body = "",
  parameter = "n",
  given = "each add(1)",
}): string => `ADO Counter {
  shared count : int := 0;
  method add(n) { this.count := this.count + n; return this.count; }
}

DApp App(counter: Counter) {
  ${invariant || "var unused := 0;"}
  proc add(${parameter}) {
    ${body || "return counter.add(n)!;"}
  }
}

theorem t: App implements Counter given clients = 2, ${given};
`;

function compiled(source: string) {
  const typed = typedProgram(source);
  return compileTheorem(typed, typed.program.declarations.find((one) => one.kind === "theorem")!);
}

const HINTED = programWith({
  invariant: "invariant same: counter.count == Counter.count && (forall p in pending(add): issued(p.n));",
  parameter: "fresh n",
  body: "invariant !done;\n    sum := counter.add(n)!;\n    effect;\n    assert sum >= n;\n    return sum;",
  given: "each add(me)",
});

const OLD = `
  ADO Box { shared invariant := 0; method effect(fresh) { assert := fresh; this.invariant := assert; } }
  DApp App(box: Box) {
    var done := 0;
    proc assert(x) { box.effect(x)!; }
    proc invariant(fresh) { effect := fresh; assert(effect); invariant := 1; this.done := invariant; }
  }
  theorem t: always App box.invariant >= 0 given clients = 1, each invariant(1);`;

describe("the keywords for proofs", () => {
  test("survive printing, parsing and formatting unchanged", () => {
    const printed = printProgram(typedProgram(HINTED).program);
    for (const part of [
      "invariant same: ",
      "add(fresh n)",
      "invariant !done;",
      "effect;",
      "assert sum >= n;",
    ])
      expect(printed).toContain(part);
    expect(printProgram(typedProgram(printed).program)).toBe(printed);
    expect(formatProgram(HINTED)).toBe(HINTED);
  });

  test("stay ordinary names in programs that use them so", () => {
    expect(exploreInvariants(compiled(OLD))).toBeUndefined();
  });

  test("are coloured only where they are keywords, and completed", () => {
    const keywordsIn = (source: string): string[] =>
      semanticTokensOf(source)
        .flatMap(({ start, length, colour }) =>
          colour === "keyword" ? source.slice(start, start + length) : [],
        )
        .filter((word) => ["invariant", "assert", "effect", "fresh"].includes(word));
    expect(keywordsIn(HINTED)).toEqual(["invariant", "fresh", "invariant", "effect", "assert"]);
    expect(keywordsIn(OLD)).toEqual([]);
    expect(completionsAt(programWith({}), 0, typedProgram)).toEqual(
      expect.arrayContaining(["invariant", "assert", "effect", "fresh", "pending"]),
    );
  });

  test.for([
    [{ invariant: "invariant counter.count;" }, "bool"],
    [{ invariant: "invariant done;" }, "done"],
    [{ invariant: "invariant forall p in pending(remove): true;" }, "`pending` takes the name of a method"],
    [{ invariant: "invariant forall p in pending: p.n > 0;" }, "part of an invocation"],
    [{ body: "if (done) { return; } return counter.add(n)!;" }, "done"],
    [{ body: "invariant counter.add(1)! > 0; return counter.add(n)!;" }, "call"],
  ] as const)("are refused in %j", ([parts, message]) => {
    expect(() => typedProgram(programWith(parts))).toThrow(message);
  });
});

describe("the invariants of a proof, checked under a workload", () => {
  test("true invariants hold in all states", () => {
    expect(exploreInvariants(compiled(HINTED))).toMatchObject({ isComplete: true });
  });

  test("a false invariant is violated by a shortest run", () => {
    const { broken } = exploreInvariants(
      compiled(programWith({ body: "invariant low: counter.count < 1; return counter.add(n)!;" })),
    )!;
    expect(broken!.mistake.message).toBe("low is false for c2");
    expect(broken!.steps).toHaveLength(3);
  });

  test("invariants are also tested after a late request, if the theorem has such requests", () => {
    const theorem = compiled(
      programWith({
        invariant: "invariant nothing_left: forall p in pending: false;",
        body: "return counter.add(n)!!;",
        given: "client 1 add(0), client 2 add(0)",
      }),
    );
    expect(exploreInvariants(theorem)!.broken).toBeUndefined();
    const { broken } = exploreInvariants(theorem, { hasLateRequests: true })!;
    expect(broken!.mistake.message).toBe("nothing_left is false");
  });

  test("passing the same value twice for a `fresh` parameter gets a warning", () => {
    expect(compiled(HINTED).warnings).toEqual([]);
    expect(compiled(programWith({ parameter: "fresh n" })).warnings).toEqual([
      expect.stringContaining("passes 1 twice"),
    ]);
  });
});
