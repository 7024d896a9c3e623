import { expect, test } from "vitest";
import { instantiate } from "../../../../modelling/model/instance.ts";
import { explore } from "../../../../search/explore/explore.ts";
import { judge } from "../../../../verdicts/judge/judge.ts";
import { theoremIn } from "../fixtures/client-symmetry.ts";

function explanationOf(claim: string) {
  const instance = instantiate(
    theoremIn(`
      ADO Seats {
        shared free : int := 3;
        shared held : [int] := [];
        shared last : option int := None;
        method hold() { this.free := this.free - 1; this.held[me] := this.held[me] + 1; }
      }
      DApp Office(a: Seats, b: Seats) { var calls : int := 0; proc hold() { b.hold()!; this.calls := this.calls + 1; } }
      theorem t: ${claim} given clients = 1, each hold() then hold();`),
  );
  const circumstances = { target: "t", workers: 1, seconds: 0, repeat: "" };
  return judge(instance, explore(instance), { ...circumstances, properties: instance.defaultProperties })
    .properties[0]!.explanation;
}

test.each([
  [
    "always Office b.free >= 0 && (forall i in 1..3: b.held[i] <= 1) && a.free == 3",
    "b.held[i] <= 1 is false, where i = 1 and b.held[i] = 2.",
  ],
  [
    "always Office b.free == 2 ==> a.free < 3",
    "b.free == 2 is true, and a.free < 3 is false, where a.free = 3.",
  ],
  ["always Office forall s in [a, b]: s.free > 1", "s.free > 1 is false, where s = b and s.free = 1."],
  [
    "never Office exists c: c.idle && !(c.calls < 2)",
    "c.idle is true, and c.calls < 2 is false, where c = c1 and c.calls = 2.",
  ],
  [
    "always Office (b.last != None && the(b.last) > 0) || b.free == 3",
    "b.last != None is false, and b.free == 3 is false, where b.free = 2.",
  ],
  [
    "always Office exists i in 1..2: b.held[i] == 0 && b.free > 0",
    "exists i in 1..2: b.held[i] == 0 && b.free > 0 is false, where b.held = [1: 1] and b.free = 2.",
  ],
  [
    "always Office b.free < 3 ==> forall n in b.held: n < 2",
    "b.free < 3 is true, and n < 2 is false, where n = 2 and b.free = 1.",
  ],
  [
    "always Office forall c, d: c.calls > 0 && d.idle ==> c != d",
    "c.calls > 0 is true, and d.idle is true, where c = c1, d = c1 and c.calls = 1.",
  ],
  ["always Office false", "false is false."],
])("the violation of `%s` names the parts that decide it", (claim, sentence) => {
  expect(explanationOf(claim)).toEqual([sentence]);
});
