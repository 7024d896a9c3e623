/** Random small applications, right and wrong, with theorems about them. */

import fc from "fast-check";

/** What one procedure does, in words of the language. `x` and `y` are registers. */
const operation = fc.constantFrom(
  "x.set(1)!;",
  "x.set(2)?;",
  "x.set(2)!!;",
  "y.set(1)!;",
  "y.set(2)?;",
  "x.pull();",
  "x.set(1);",
  "x.set(2);",
  "x.push();",
  "if (x.pull() == FAIL) { return; }",
  "if (x.set(2) == FAIL) { return; }",
  "while (x.push() == FAIL) {}",
  "if (x.push() != FAIL) { this.n := this.n + 1; }",
  "r := x.pull(); if (r != FAIL && r.v == 1) { x.set(2); x.push(); }",
  "this.n := 1;",
  "x.once(2)!!;",
  "y.once(1)?;",
);

/** Operations by themselves, in orders that nobody means. */
const bare = fc.constantFrom(
  "x.pull();",
  "x.set(1);",
  "x.push();",
  "if (x.push() != FAIL) { this.n := this.n + 1; }",
);

const operations = fc.oneof(
  fc.array(operation, { minLength: 1, maxLength: 3 }),
  fc.array(bare, { minLength: 3, maxLength: 4 }),
);

/** Operations with calling forms only, between which clients can tell each other how far they are. */
const formed = fc.constantFrom(
  "x.set(1)!;",
  "x.set(1)?;",
  "if (x.set(2)? == FAIL) { this.n := 1; }",
  "x.set(2)+;",
  "x.once(2)!!;",
  "y.set(1)?;",
  "y.set(1)!;",
  "r := y.get()?; if (r != 1) { return; }",
  "if (x.set(1)? != FAIL) { this.n := this.n + 1; }",
);
const formedAnswer = fc.constantFrom(
  "return x.get()!;",
  "return x.get()!!;",
  "return x.get()?;",
  "r := y.get()?; if (r != 1) { return; } return x.get()?;",
  "r := y.get()?; if (r != 1) { return; } a := x.set(2)?; if (a == FAIL) { return; } return 2;",
  "a := x.get()?; if (a == FAIL) { return; } b := y.get()?; if (b == FAIL) { return; } return a + b;",
);

const answer = fc.constantFrom(
  "return x.get()!;",
  "return x.get()!!;",
  "return x.get()?;",
  "r := x.pull(); if (r == FAIL) { return; } return r.v;",
  "return y.get()!!;",
  "a := x.get()?; if (a == FAIL) { return; } b := y.get()?; if (b == FAIL) { return; } return a + b;",
);

/** Operations by themselves, each looked at for whether it failed, once or up to twice. */
const checked = fc.constantFrom(
  "if (x.pull() == FAIL) { return; } x.set(2); if (x.push() == FAIL) { return; }",
  "if (y.pull() != FAIL) { y.set(1); if (y.push() != FAIL) { this.n := this.n + 1; } }",
  "for i in 0..2 { if (x.pull() == FAIL) { continue; } x.set(1); if (x.push() != FAIL) { break; } } if (i == 2) { return; }",
  "for i in 0..2 { if (y.pull() == FAIL) { continue; } r := y.get(); if (y.push() == FAIL) { continue; } if (r == 0) { break; } }",
  "if (x.pull() != FAIL) { x.set(1); while (x.push() == FAIL) {} }",
  "x.once(2)!!;",
  "if (x.set(2)? == FAIL) { this.n := 1; }",
);
const checkedAnswer = fc.constantFrom(
  "if (x.pull() == FAIL) { return; } x.get(); return x.push();",
  "for i in 0..2 { if (x.pull() == FAIL) { continue; } x.get(); v := x.push(); if (v != FAIL) { break; } } if (i == 2) { return; } return v;",
  "return y.get()?;",
);

const effect = fc.constantFrom("this.v := 1;", "this.v := 2;", "this.v := 3;", "");

const claim = fc.constantFrom(
  "A implements S",
  "A implements S",
  "A implements S",
  "never A x.v == 2 && y.v == 0",
  "always A x.v == 1 ==> y.v == 1",
  "sometimes A x.v == 2 && y.v == 1",
  "always A forall c: c.n == 1 ==> x.v > 0",
  "never A exists c: c.idle && c.n == 2",
  "sometimes A exists c: c.n == 1 && x.v == 1",
  "sometimes A exists c: c.crashed && x.v == 2",
  "A returns",
);

const workload = fc.constantFrom(
  "each p() | q()",
  "client 1 p(), client 2 q()",
  "client 1 p(), client 2 q() then q()",
  "client 1 p() then q(), client 2 p()",
  "client 1 p() then p(), client 2 q()",
);

/** Objects that begin as their ADO says, and others; `first` is what x begins with, and what S does. */
const objects = fc.constantFrom(
  { head: "x: R, y: R", first: 0 },
  { head: "x: R, y: R", first: 0 },
  { head: "x: R(v := 2), y: R", first: 2 },
  { head: "x: R(v := C + 1), y: R(served := [], v := 1)", first: 1 },
);

interface Parts {
  readonly objects: { readonly head: string; readonly first: number };
  readonly operations: readonly string[];
  readonly answer: string;
  readonly effect: string;
  readonly claim: string;
  readonly workload: string;
  readonly times: number;
  readonly crashes: number;
  readonly lost: number;
  /** Not bounded if left out. */
  readonly fails?: number | undefined;
}

/** A program with one theorem, `t`. */
const text = (parts: Parts): string => `
ADO R {
  shared v : int := 0;
  shared served : [bool] := [];
  method set(n) { this.v := n; }
  method once(n) { if (!this.served[request]) { this.served[request] := true; this.v := this.v + n; } }
  method get() { return this.v; }
}
ADO S {
  shared v : int := ${parts.objects.first};
  method p() { ${parts.effect} }
  method q() { return this.v; }
}
const C = 0;
DApp A(${parts.objects.head}) {
  var n : int := 0;
  proc p() { ${parts.operations.join(" ")} }
  proc q() { ${parts.answer} }
}
theorem t: ${parts.claim} given clients = 2, ${parts.workload}, times = ${parts.times},
  crashes = ${parts.crashes}, lost = ${parts.lost}${parts.fails === undefined ? "" : `, fails = ${parts.fails}`};
`;

const rest = {
  effect,
  claim,
  workload,
  crashes: fc.integer({ min: 0, max: 1 }),
  lost: fc.integer({ min: 0, max: 1 }),
  fails: fc.option(fc.integer({ min: 0, max: 1 }), { nil: undefined }),
};

export const program: fc.Arbitrary<string> = fc
  .record({ ...rest, operations, answer, times: fc.integer({ min: 1, max: 2 }), objects })
  .map(text);

/** Programs that have no other operations than those with a calling form. */
export const formedProgram: fc.Arbitrary<string> = fc
  .record({
    ...rest,
    operations: fc.array(formed, { minLength: 1, maxLength: 2 }),
    answer: formedAnswer,
    times: fc.integer({ min: 2, max: 3 }),
    objects,
  })
  .map(text);

/** Programs that look at once whether an operation failed. */
export const checkedProgram: fc.Arbitrary<string> = fc
  .record({
    ...rest,
    operations: fc.array(checked, { minLength: 1, maxLength: 2 }),
    answer: checkedAnswer,
    fails: fc.constant(undefined),
    times: fc.integer({ min: 2, max: 3 }),
    objects,
  })
  .map(text);

const odd = {
  objects: { head: "x: R, y: R", first: 0 },
  answer: "return x.get()!;",
  effect: "",
  times: 2,
  crashes: 0,
  lost: 0,
};
const counted = "if (x.push() != FAIL) { this.n := this.n + 1; }";
const committed = "sometimes A exists c: c.n == 1 && x.v == 1";

/** Programs whose clients go on where they had stopped (after a pull that failed, and from one call to the next), and one whose
 *  call can return only with more times than its theorem gives. */
export const oddPrograms: readonly string[] = [
  text({
    ...odd,
    operations: ["x.pull();", "x.set(1);", "x.pull();", counted],
    claim: committed,
    workload: "client 1 p(), client 2 q()",
  }),
  text({
    ...odd,
    operations: [counted, "x.pull();", "x.set(1);", "y.pull();"],
    claim: committed,
    workload: "client 1 p() then p(), client 2 q()",
  }),
  text({
    ...odd,
    operations: ["x.set(1)!;", "x.set(1)!;"],
    claim: "A returns",
    workload: "each p() | q()",
    times: 1,
    fails: 0,
  }),
];
