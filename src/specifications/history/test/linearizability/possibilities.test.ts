import { describe, expect, it } from "vitest";
import {
  afterAbandonment,
  afterInvocation,
  afterReturn,
  afterWithdrawal,
  type PendingCall,
  type Possibilities,
  possibilitiesOf,
  possibleResults,
} from "../../linearizability/possibilities.ts";
import { register } from "../../objects/register.ts";
import type { Value } from "../../operations/value.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

const object = register(0);
const write = (value: number): PendingCall => ({ method: "write", args: [value] });
const read: PendingCall = { method: "read", args: [] };
const start = possibilitiesOf<Value>([0]);
const results = (set: Possibilities<Value>, client: number) => possibleResults(set, object, client).sort();

describe("the possibilities of an online check", () => {
  it("leave open whether a pending call has taken effect", () => {
    const writing = afterInvocation(start, 1, write(1));
    expect(results(afterInvocation(writing, 2, read), 2)).toEqual([0, 1]);
    const returned = afterReturn(writing, object, 1, null);
    expect(results(afterInvocation(returned, 2, read), 2)).toEqual([1]);
  });

  it("keep a result that was seen", () => {
    const both = afterInvocation(afterInvocation(start, 1, write(1)), 2, read);
    const seen = afterReturn(both, object, 2, 1);
    expect(results(afterInvocation(seen, 3, read), 3)).toEqual([1]);
    const unseen = afterReturn(both, object, 2, 0);
    expect(results(afterInvocation(unseen, 3, read), 3)).toEqual([0, 1]);
  });

  it("let an abandoned call take effect late, once", () => {
    const gone = afterAbandonment(afterInvocation(start, 1, write(1)), object, 1);
    const two = afterReturn(afterInvocation(gone, 2, write(2)), object, 2, null);
    const one = afterReturn(afterInvocation(two, 2, read), object, 2, 1);
    expect(results(afterInvocation(two, 2, read), 2)).toEqual([1, 2]);
    expect(results(afterInvocation(one, 2, read), 2)).toEqual([1]);
  });

  it("let a call be withdrawn only if nobody has seen its effect", () => {
    const both = afterInvocation(afterInvocation(start, 1, write(1)), 2, read);
    expect(afterWithdrawal(afterReturn(both, object, 2, 0), object, 1)).toEqual(start);
    expect(afterWithdrawal(afterReturn(both, object, 2, 1), object, 1)).toEqual([]);
  });

  it("are none when a result cannot be explained", () => {
    expect(afterReturn(afterInvocation(start, 1, read), object, 1, 7)).toEqual([]);
  });

  it("ignore an abandoned read, and are equal after different writes that end in the same state", () => {
    expect(afterAbandonment(afterInvocation(start, 1, read), object, 1)).toEqual(start);
    const twice = afterReturn(
      afterInvocation(afterReturn(afterInvocation(start, 1, write(1)), object, 1, null), 1, write(2)),
      object,
      1,
      null,
    );
    expect(afterReturn(afterInvocation(start, 2, write(2)), object, 2, null)).toEqual(twice);
  });

  it("stay few however many equal calls are abandoned", () => {
    let set = start;
    for (let i = 0; i < 8; i++) set = afterAbandonment(afterInvocation(set, i, write(1)), object, i);
    expect(set).toHaveLength(1);
  });
});

it("Possibilities are left exactly if the offline checker and brute force find a linearization", () => {
  comparePossibilities(250);
});
