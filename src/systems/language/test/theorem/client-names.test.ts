import { describe, expect, test } from "vitest";
import { applications } from "../../../../../models/applications.ts";
import { instantiate, internedTypes } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { findSymmetry, NoSymmetry } from "../../../../search/explore/reduce/interchangeable.ts";
import { compareClients, compareOnRandomPrograms, theoremIn } from "../fixtures/client-symmetry.ts";

const models = new Map(applications(() => undefined).map(({ model }) => [model.name, model]));

describe("clients that run the same code are interchangeable", () => {
  test("in random programs, which get the full search's verdict with one state for each orbit", async () => {
    await compareOnRandomPrograms(2, { maxStates: 1_000 });
  });

  test.each([
    ["both_can_enter", 283],
    ["KV_preempted", undefined],
  ])("in %s", (name, states) => {
    const less = compareClients(instantiate(models.get(name)!));
    expect(less.ending).toBe(states === undefined ? "violation" : "complete");
    if (states !== undefined) expect(less.states).toBe(states);
  });

  test("and swapping two clients also swaps their data in the objects and the specification", () => {
    const instance = instantiate(models.get("KV_correct_for_three")!);
    explore(instance, { maxStates: 6000 });
    let told = 0;
    for (const type of internedTypes(instance)) {
      const size = type.ids?.of.size ?? 0;
      for (let i = 0; i + 1 < size; i++) {
        const image = Array.from({ length: size }, (_, id) => (id === i ? i + 1 : id === i + 1 ? i : id));
        const rename = type.renaming(image);
        for (let number = type.dictionary.size - 1; number >= 0; number--)
          for (const [id, other] of image.entries()) {
            const sign = type.signsOf(id)(number);
            expect(type.signsOf(other)(rename(number))).toBe(sign);
            if (sign !== type.signsOf(other)(number)) told++;
          }
      }
    }
    expect(told).toBeGreaterThan(500);
  });

  const program = ({
    method = "if (this.last == None) { this.last := Some(me); }",
    answer = "",
    proc = "o.m(1)!!;",
    claim = "always A forall c: o.last == Some(c) ==> o.n == 0",
    given = "clients = 2, each p()",
    first = "",
  }) => `
    ADO O {
      shared n : int := 0;
      shared last : option int := None;
      shared who : [bool] := [];
      shared calls : [int] := [];
      method m(a) { ${method} ${answer} }
    }
    DApp A(o: O${first}) { var v : int := 0; proc p() { ${proc} } proc q(a) { o.m(1)!!; } }
    theorem t: ${claim} given ${given}, times = 1;`;

  test("if client ids are only stored and compared", () => {
    expect(findSymmetry(instantiate(theoremIn(program({}))))).toHaveLength(1);
    const pull = "if (o.pull() == FAIL) { return; } o.m(1); while (o.push() == FAIL) {}";
    expect(findSymmetry(instantiate(theoremIn(program({ proc: pull }))))).toHaveLength(1);
    expect(findSymmetry(instantiate(theoremIn(program({ first: "(n := 1)" }))))).toHaveLength(1);
    const helper = "h(o); } proc h(x : O) { x.m(1)!!;";
    expect(findSymmetry(instantiate(theoremIn(program({ proc: helper }))))).toHaveLength(1);
    const keys = "this.who[me] := true; this.calls[request] := len(this.who);";
    expect(findSymmetry(instantiate(theoremIn(program({ method: keys }))))).toHaveLength(1);
  });

  test("in groups of up to six, for which all orders can be tried", () => {
    const many = program({ given: "clients = 8, each p()" });
    expect(findSymmetry(instantiate(theoremIn(many)))).toEqual([{ sort: "c1..c8", first: 0, size: 6 }]);
  });

  test.each([
    ["one has a role of its own", { given: "clients = 2, client 1 p(), client 2 p() then p()" }],
    ["the number is an argument", { given: "clients = 2, each q(me)" }],
    ["there is one", { given: "clients = 1, each p()" }],
    ["numbers are added", { method: "this.n := this.n + me;" }],
    ["numbers are put in order", { method: "if (me < 2) { this.n := 1; }" }],
    ["a number is written", { method: "if (me == 1) { this.n := 1; }" }],
    ["a number is written in the claim", { claim: "never A o.last == Some(1)" }],
    ["an object begins with a number", { first: "(last := Some(1))" }],
    ["numbers are hashed", { method: "this.n := hash(Some(me));" }],
    ["requests are hashed", { method: "this.n := hash(request);" }],
    ["a number is kept as one", { method: "this.n := me;", claim: "never A o.n == 0" }],
    ["a method answers with a number", { answer: "return me;" }],
    ["a method answers with a request", { answer: "return Some(request);" }],
    ["a state that names clients is pulled", { proc: "s := o.pull();" }],
    ["a state that names clients is kept", { proc: "while (o.pull() == o.pull()) {}" }],
    ["a state that names clients is answered", { proc: "return o.pull() == FAIL;" }],
    ["a procedure uses the number", { proc: "this.v := me;" }],
    [
      "clients are gone through in order",
      { method: "this.who[me] := true;", claim: "never A exists x in o.who: x", answer: "" },
    ],
    [
      "clients are gone through in a loop",
      { method: "this.who[me] := true; for x in this.who { this.n := 1; }" },
    ],
  ])("but not where %s", (_, parts) => {
    expect(() => findSymmetry(instantiate(theoremIn(program(parts))))).toThrow(NoSymmetry);
  });
});

describe("clients are not interchangeable", () => {
  const given = "given clients = 3, each p(), times = 1";
  const owner = "shared owner : option int := None;";

  test.each([
    [
      "a condition hashes a pulled state",
      `ADO O { ${owner} method m() { owner := Some(me); } }
       DApp A(o: O) { proc p() { if (hash(o.pull()) % 3 == 0) { o.m()!; } } }
       theorem t: always A true ${given};`,
    ],
    [
      "a given constant names one",
      `const FIRST = None; ADO O { shared owner : option int := FIRST; method p() {} }
       theorem t: always O forall c: owner == Some(c) ==> c.idle ${given}, FIRST = Some(2);`,
    ],
    [
      "a record carries a number from one object to another",
      `record Lease { holder : int; }
       ADO M { method make(x) { return Lease { holder: x }; } }
       ADO O { ${owner} method m(lease) { owner := Some(lease.holder); } }
       DApp A(f: M, o: O) { proc p() { o.m(f.make(2)!)!; } }
       theorem t: never A exists c: o.owner == Some(c) && c.crashed ${given};`,
    ],
    [
      "a record carries a number from one type parameter to another",
      `record Set { has : [bool]; }
       ADO M[T] { method make(k : T) { s := Set { has: [] }; s.has[k] := true; return s; } }
       ADO O[T] { shared has : [bool] := []; method m(s) { has := s.has; } }
       DApp A(f: M[int], o: O[int]) { proc p() { o.m(f.make(2)!)!; } }
       theorem t: never A exists c: o.has[c] && c.crashed ${given};`,
    ],
    [
      "a map without a type hides a number",
      `ADO O { shared n : int := 0; method p(x) { k := x; x[k] := me; n := x[k]; } }
       theorem t: never O n == 2 given clients = 3, each p([]), times = 1;`,
    ],
    [
      "a record called `several` holds a number",
      `record several { id : int; } ADO O { shared n : int := 0; method p(x) { x.id := me; n := x.id; } }
       theorem t: never O n == 2 given clients = 3, each p(several { id: 0 }), times = 1;`,
    ],
  ])("where %s", (_, source) => {
    expect(() => findSymmetry(instantiate(theoremIn(source)))).toThrow(NoSymmetry);
  });
});

describe("a quantifier whose body goes wrong for some clients", () => {
  const instanceOf = (claim: string) =>
    instantiate(
      theoremIn(`ADO O { method m() {} }
        DApp A(o: O) { var v : option int := Some(1); proc p() { o.m()!; v := None; } }
        theorem t: ${claim} given clients = 3, each p(), times = 1;`),
    );

  test.each(["always A exists c: the(c.v) == 1", "never A forall c: the(c.v) == 2"])(
    "does not depend on their order in %s",
    (claim) => {
      expect(compareClients(instanceOf(claim)).ending).toBe("complete");
    },
  );

  test("is an error if no other client decides its value", () => {
    expect(explore(instanceOf("always A forall c: the(c.v) == 1")).ending).toBe("fault");
  });
});
