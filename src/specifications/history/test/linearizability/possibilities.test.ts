import { describe, expect, it } from "vitest";
import {
  initialLinearizations,
  type LinearizationCandidates,
  linearizationsAfterAbandon,
  linearizationsAfterCall,
  linearizationsAfterFailure,
  linearizationsAfterReturn,
  type PendingCall,
  possibleResults,
} from "../../linearizability/possibilities.ts";
import { sequentialRegisterObject } from "../../objects/register.ts";
import type { Value } from "../../operations/value.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

const object = sequentialRegisterObject(0);
const write = (value: number): PendingCall => ({ method: "write", args: [value] });
const read: PendingCall = { method: "read", args: [] };
const start = initialLinearizations<Value>([0]);
const results = (set: LinearizationCandidates<Value>, client: number) =>
  possibleResults(set, object, client).sort();

describe("the possibilities of an online check", () => {
  it("leave open whether a pending call has taken effect", () => {
    const writing = linearizationsAfterCall(start, 1, write(1));
    expect(results(linearizationsAfterCall(writing, 2, read), 2)).toEqual([0, 1]);
    const returned = linearizationsAfterReturn(writing, object, 1, null);
    expect(results(linearizationsAfterCall(returned, 2, read), 2)).toEqual([1]);
  });

  it("keep a result that was seen", () => {
    const both = linearizationsAfterCall(linearizationsAfterCall(start, 1, write(1)), 2, read);
    const seen = linearizationsAfterReturn(both, object, 2, 1);
    expect(results(linearizationsAfterCall(seen, 3, read), 3)).toEqual([1]);
    const unseen = linearizationsAfterReturn(both, object, 2, 0);
    expect(results(linearizationsAfterCall(unseen, 3, read), 3)).toEqual([0, 1]);
  });

  it("let an abandoned call take effect late, once", () => {
    const gone = linearizationsAfterAbandon(linearizationsAfterCall(start, 1, write(1)), object, 1);
    const two = linearizationsAfterReturn(linearizationsAfterCall(gone, 2, write(2)), object, 2, null);
    const one = linearizationsAfterReturn(linearizationsAfterCall(two, 2, read), object, 2, 1);
    expect(results(linearizationsAfterCall(two, 2, read), 2)).toEqual([1, 2]);
    expect(results(linearizationsAfterCall(one, 2, read), 2)).toEqual([1]);
  });

  it("let a call be withdrawn only if nobody has seen its effect", () => {
    const both = linearizationsAfterCall(linearizationsAfterCall(start, 1, write(1)), 2, read);
    expect(linearizationsAfterFailure(linearizationsAfterReturn(both, object, 2, 0), object, 1)).toEqual(
      start,
    );
    expect(linearizationsAfterFailure(linearizationsAfterReturn(both, object, 2, 1), object, 1)).toEqual([]);
  });

  it("are none when a result cannot be explained", () => {
    expect(linearizationsAfterReturn(linearizationsAfterCall(start, 1, read), object, 1, 7)).toEqual([]);
  });

  it("ignore an abandoned read, and are equal after different writes that end in the same state", () => {
    expect(linearizationsAfterAbandon(linearizationsAfterCall(start, 1, read), object, 1)).toEqual(start);
    const twice = linearizationsAfterReturn(
      linearizationsAfterCall(
        linearizationsAfterReturn(linearizationsAfterCall(start, 1, write(1)), object, 1, null),
        1,
        write(2),
      ),
      object,
      1,
      null,
    );
    expect(linearizationsAfterReturn(linearizationsAfterCall(start, 2, write(2)), object, 2, null)).toEqual(
      twice,
    );
  });

  it("stay few however many equal calls are abandoned", () => {
    let set = start;
    for (let i = 0; i < 8; i++)
      set = linearizationsAfterAbandon(linearizationsAfterCall(set, i, write(1)), object, i);
    expect(set).toHaveLength(1);
  });
});

it("Possibilities are left exactly if the offline checker and brute force find a linearization", async () => {
  await comparePossibilities(250);
});
