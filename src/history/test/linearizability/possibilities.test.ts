import { describe, expect, it } from "vitest";
import {
  abandoned,
  invoked,
  type PendingCall,
  type Possibilities,
  possibilitiesOf,
  possibleResults,
  responded,
  withdrawn,
} from "../../linearizability/possibilities.ts";
import { register } from "../../objects/register.ts";
import type { Value } from "../../operations/value.ts";
import { comparePossibilities } from "../fixtures/possibilities.ts";

const object = register(0);
const write = (value: number): PendingCall => ({ method: "write", args: [value] });
const read: PendingCall = { method: "read", args: [] };
const start = possibilitiesOf<Value>([0]);
const results = (set: Possibilities<Value>, client: number) => possibleResults(set, object, client).sort();

describe("possibilities", () => {
  it("leave open whether a pending call has taken effect", () => {
    const writing = invoked(start, 1, write(1));
    expect(results(invoked(writing, 2, read), 2)).toEqual([0, 1]);
    const returned = responded(writing, object, 1, null);
    expect(results(invoked(returned, 2, read), 2)).toEqual([1]);
  });

  it("keep a result that was seen", () => {
    const both = invoked(invoked(start, 1, write(1)), 2, read);
    const seen = responded(both, object, 2, 1);
    expect(results(invoked(seen, 3, read), 3)).toEqual([1]);
    const unseen = responded(both, object, 2, 0);
    expect(results(invoked(unseen, 3, read), 3)).toEqual([0, 1]);
  });

  it("let an abandoned call take effect late, once", () => {
    const gone = abandoned(invoked(start, 1, write(1)), object, 1);
    const two = responded(invoked(gone, 2, write(2)), object, 2, null);
    const one = responded(invoked(two, 2, read), object, 2, 1);
    expect(results(invoked(two, 2, read), 2)).toEqual([1, 2]);
    expect(results(invoked(one, 2, read), 2)).toEqual([1]);
  });

  it("let a call be withdrawn only if nobody has seen its effect", () => {
    const both = invoked(invoked(start, 1, write(1)), 2, read);
    expect(withdrawn(responded(both, object, 2, 0), object, 1)).toEqual(start);
    expect(withdrawn(responded(both, object, 2, 1), object, 1)).toEqual([]);
  });

  it("are none when a result cannot be explained", () => {
    expect(responded(invoked(start, 1, read), object, 1, 7)).toEqual([]);
  });

  it("forget an abandoned read, and how a state came about", () => {
    expect(abandoned(invoked(start, 1, read), object, 1)).toEqual(start);
    const twice = responded(
      invoked(responded(invoked(start, 1, write(1)), object, 1, null), 1, write(2)),
      object,
      1,
      null,
    );
    expect(responded(invoked(start, 2, write(2)), object, 2, null)).toEqual(twice);
  });

  it("stay few however many equal calls are abandoned", () => {
    let set = start;
    for (let i = 0; i < 8; i++) set = abandoned(invoked(set, i, write(1)), object, i);
    expect(set).toHaveLength(1);
  });
});

it("Possibilities are left exactly if the offline checker and brute force find a linearization", () => {
  comparePossibilities(250);
});
