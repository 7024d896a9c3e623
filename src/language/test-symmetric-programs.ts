/** For tests: random programs whose clients are or may be interchangeable, right and wrong, with theorems about them. */

import fc from "fast-check";

/** What a procedure does. `x` is a register, `k` is a lock, `b` is a book in which clients sign. */
const operation = fc.constantFrom(
  "x.set(1)!;",
  "x.set(2)?;",
  "x.once(2)!!;",
  "x.set(1);",
  "if (x.push() != FAIL) { this.n := this.n + 1; }",
  "ok := k.take()!!; if (!ok) { return; } this.n := 1;",
  "ok := k.take()?; if (ok == FAIL || !ok) { return; }",
  "k.give()!!; this.n := 0;",
  "b.sign()!!;",
  "i := b.sign()?; if (i == FAIL) { return; } this.n := i;",
  "b.leave()!;",
  "if (k.pull() == FAIL) { return; } k.take(); ok := k.push(); if (ok == FAIL || !ok) { return; } this.n := 1;",
  "while (b.pull() == FAIL) {} b.leave(); b.push();",
);

const answer = fc.constantFrom(
  "return x.get()!;",
  "return x.get()?;",
  "return b.count()!!;",
  "a := x.get()?; if (a == FAIL) { return; } return a + 1;",
);

const claim = fc.constantFrom(
  "A implements S",
  "A implements S",
  "never A exists c, d: c != d && c.n == 1 && d.n == 1",
  "always A forall c: c.n == 1 ==> k.holder == Some(c)",
  "never A exists c: b.first == Some(c) && !b.signed[c] && c.idle",
  "always A forall c, d: b.first == Some(c) && k.holder == Some(d) ==> c == d",
  "sometimes A exists c: c.crashed && k.holder == Some(c)",
  "always A len(b.signed) <= 1",
  "A returns",
);

const workload = fc.constantFrom("each p()", "each p() | q()", "each p() then q()");

/** A program with one theorem, `t`. */
export const symmetricProgram: fc.Arbitrary<string> = fc
  .record({
    operations: fc.array(operation, { minLength: 1, maxLength: 3 }),
    answer,
    claim,
    workload,
    effect: fc.constantFrom("this.v := 1;", "this.v := 2;", ""),
    clients: fc.constantFrom(2, 2, 3),
    times: fc.integer({ min: 1, max: 2 }),
    crashes: fc.integer({ min: 0, max: 1 }),
    lost: fc.integer({ min: 0, max: 1 }),
    more: fc.constantFrom("", "", ", fails = 1", ", methods = 1"),
  })
  .map(
    (parts) => `
record Line { who : option N; round : int; }
ADO R {
  shared v : int := 0;
  shared served : [bool] := [];
  method set(n) { this.v := n; }
  method once(n) { if (!this.served[request]) { this.served[request] := true; this.v := this.v + n; } }
  method get() { return this.v; }
}
ADO K {
  shared holder : option int := None;
  method take() { if (this.holder == None) { this.holder := Some(me); } return this.holder == Some(me); }
  method give() { if (this.holder == Some(me)) { this.holder := None; } }
}
ADO B {
  shared first : option N := None;
  shared signed : [bool] := [];
  shared lines : [Line] := [];
  method sign() {
    if (this.first == None) { this.first := Some(me); }
    this.signed[me] := true;
    this.lines[len(this.lines)] := Line { who: Some(me), round: 1 };
    return len(this.lines);
  }
  method leave() { this.signed[me] := false; if (this.first == Some(me)) { this.first := None; } }
  method count() { return len(this.signed); }
}
ADO S {
  shared v : int := 0;
  method p() { ${parts.effect} }
  method q() { return this.v; }
}
DApp A(x: R, k: K, b: B) {
  var n : int := 0;
  proc p() { ${parts.operations.join(" ")} }
  proc q() { ${parts.answer} }
}
theorem t: ${parts.claim} given clients = ${parts.clients}, ${parts.workload}, times = ${parts.times},
  crashes = ${parts.crashes}, lost = ${parts.lost}${parts.more};
`,
  );

/** A number in a method, which may be that of a client. */
const number = fc.constantFrom(
  ...["me", "me", "me", "x", "2", "hash(me)", "len(at)", "hash(at)"],
  ...["at[me]", "at[x]", "log[0]", "served[request]", "cards[0].id", "pairs[me][1]"],
);

const statement = fc
  .tuple(number, number)
  .chain(([a, b]) =>
    fc.constantFrom(
      `last := Some(${a});`,
      `if (last != Some(${a})) { last := Some(${b}); }`,
      `at[${a}] := ${b};`,
      `log[len(log)] := ${a};`,
      `served[request] := ${a};`,
      `cards[0] := Card { id: ${a} };`,
      `pairs[${a}] := (true, ${b});`,
      `if (${a} == ${b}) { return 1; }`,
      `return ${a};`,
      "for y in at { last := Some(y); }",
      "for y in log { last := Some(y); }",
    ),
  );

/** A program with one theorem, `t`, that moves numbers about at random. Many of these tell clients apart. */
export const suspectProgram: fc.Arbitrary<string> = fc
  .record({
    statements: fc.array(statement, { minLength: 1, maxLength: 4 }),
    body: fc.constantFrom(
      "v := o.m(1)!;",
      "v := o.m(2)!!;",
      "o.m(v)?;",
      "if (o.pull() == FAIL) { return; } o.m(1); o.m(2); v := o.push();",
      "s := o.pull(); if (s == FAIL) { return; } o.m(len(s.at)); o.push();",
    ),
    claim: fc.constantFrom(
      "A implements S",
      "A returns",
      "sometimes A exists c: o.last == Some(c) && c.idle",
      "always A forall c: o.at[c] == c ==> c.idle",
      "always A forall c: o.cards[0].id == c ==> c.idle",
      "sometimes A exists c, y in o.log: y == c && c.v == 1",
      "sometimes A exists c, d: c != d && o.pairs[c][1] == d",
      "always A exists c: c.v != c",
    ),
    bounds: fc.constantFrom(
      "clients = 3, times = 2",
      "clients = 3, times = 1, crashes = 1",
      "clients = 2, times = 2, lost = 1",
      "clients = 2, times = 3, fails = 1",
    ),
    first: fc.constantFrom("None", "None", "Some(2)"),
  })
  .map(
    ({ statements, body, claim, bounds, first }) => `
const FIRST = None;
record Card { id : int; }
ADO O {
  shared last : option int := FIRST;
  shared at : [int] := [];
  shared log : [int] := [];
  shared served : [int] := [];
  shared cards : [Card] := [];
  shared pairs : [bool * int] := [];
  method m(x) { ${statements.join(" ")} return 0; }
}
ADO S { method p() {} }
DApp A(o: O) { var v : int := 0; proc p() { ${body} } }
theorem t: ${claim} given ${bounds}, each p(), FIRST = ${first};
`,
  );
