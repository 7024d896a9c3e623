import { describe, expect, test } from "vitest";
import { parseHistory } from "../../../specifications/history/formats/history-file.ts";
import { explain } from "../../../specifications/history/linearizability/explain.ts";
import { linearize } from "../../../specifications/history/linearizability/linearize.ts";
import type { Value } from "../../../specifications/history/operations/value.ts";
import { loadAdoSpecification, NoSpecification } from "../recorded-specification.ts";
import { historyValueCodecOf } from "../recorded-value.ts";
import { typedProgram } from "./fixtures/typed-program.ts";

const lock = `ADO Lock {
  shared owner : option int := None;
  method take() { if (this.owner == None) { this.owner := Some(me); } return this.owner == Some(me); }
  method free() { if (this.owner == Some(me)) { this.owner := None; } }
}`;

/** The verdict on a history of whole operations, one list each: client, method, args, result; they do not overlap. */
function judged(source: string, calls: readonly (readonly [Value, string, readonly Value[], Value])[]) {
  const specification = loadAdoSpecification("object.ado", source, undefined);
  const lines = calls.map(([client, method, args, result], i) =>
    JSON.stringify({ client, method, args, result, invoked: 2 * i, returned: 2 * i + 1 }),
  );
  const { recording } = specification;
  const { history } = parseHistory(lines.join("\n"), { file: "history.jsonl", recording });
  const asCalled = specification.callsOf!(history);
  const verdict = linearize(asCalled, specification.object);
  if (verdict.kind !== "not-linearizable") return { kind: verdict.kind };
  return { kind: verdict.kind, ...explain(asCalled, specification.object, verdict).attempts[0] };
}

describe("an ADO as a specification of recorded histories", () => {
  test("tells callers apart, and reports the state and expected answer for a wrong result", () => {
    expect(
      judged(lock, [
        [7, "take", [], true],
        [8, "take", [], false],
        [7, "free", [], null],
      ]),
    ).toEqual({
      kind: "linearizable",
    });
    expect(
      judged(lock, [
        ["a", "take", [], true],
        ["b", "take", [], true],
      ]),
    ).toMatchObject({
      kind: "not-linearizable",
      state: "owner = Some(1)",
      answer: false,
    });
  });

  test("begins with the fields that are given", () => {
    const begun = (source: string, value: Value) =>
      loadAdoSpecification("object.ado", source, undefined).startingAt!(value) as { initial: unknown };
    expect(begun(lock, 7).initial).toEqual([{ kind: "some", value: 7 }]);
    expect(begun(lock, { owner: null }).initial).toEqual([null]);
    const two = "ADO Two { shared a : int := 1; shared b : [bool] := []; method get() { return this.a; } }";
    expect(begun(two, { a: 5 }).initial).toMatchObject([5, { entries: [] }]);
    expect(begun(two, { b: { "#set": [3] } }).initial).toMatchObject([1, { entries: [[3, true]] }]);
    expect(() => begun(two, 5)).toThrow(
      '5 does not say how its fields begin; write {"a": a whole number}; it has a, b',
    );
    expect(() => begun(two, { a: "x" })).toThrow('a cannot be "x"; write a whole number');
  });

  test("reads a missing result as null if the method may return null, and refuses it otherwise", () => {
    const mutex = `ADO Mutex {
      shared held : bool := false;
      method acquire() { if (this.held) { return Some("held"); } this.held := true; return None; }
      method isHeld() { return this.held; }
    }`;
    const { recording } = loadAdoSpecification("object.ado", mutex, undefined);
    const read = (f: string, value: string) =>
      parseHistory(`{:type :invoke :f :${f} :process 1} {:type :ok :f :${f} :process 1 ${value}}`, {
        file: "h.edn",
        recording,
      });
    expect(read("acquire", "").history).toMatchObject([{ result: null }]);
    expect(() => read("isHeld", "")).toThrow("isHeld returned without a value");
  });

  test("gives each call of the history a new `request` id", () => {
    const once = `ADO Once {
      shared served : [bool] := [];
      shared count : int := 0;
      method add() { if (!this.served[request]) { this.served[request] := true; this.count := this.count + 1; } return this.count; }
    }`;
    expect(
      judged(once, [
        [0, "add", [], 1],
        [0, "add", [], 2],
      ]).kind,
    ).toBe("linearizable");
    expect(
      judged(once, [
        [0, "add", [], 1],
        [0, "add", [], 1],
      ]).kind,
    ).toBe("not-linearizable");
  });

  test("accepts any JSON keys and values if its map is generic", () => {
    const vector = `ADO Vector[T] {
      shared data : [T] := [];
      method put(at, x) { this.data[at] := x; }
      method get(at) { return this.data[at]; }
      method all() { return this.data; }
    }`;
    expect(
      judged(vector, [
        [0, "get", ["a"], null],
        [0, "put", ["a", [1, "x"]], null],
        [0, "get", ["a"], [1, "x"]],
        [0, "all", [], { a: [1, "x"] }],
      ]),
    ).toEqual({ kind: "linearizable" });
  });

  test.each([
    ["broken.ado", "ADO", undefined, /^broken\.ado:1:4: /],
    ["none.ado", "", undefined, "none.ado: it has no ADO, and a specification is one"],
    ["lock.ado", lock, "Lokc", "lock.ado: it has no ADO called Lokc; did you mean `Lock`? It has Lock"],
    [
      "app.ado",
      `${lock} DApp Locking(l: Lock) {}`,
      "Locking",
      "app.ado: Locking is an application, and a specification is an ADO; it has Lock",
    ],
    [
      "two.ado",
      `${lock} ADO Other {}`,
      undefined,
      "two.ado: say which ADO is meant, such as two.ado:Lock; it has Lock, Other",
    ],
    [
      "any.ado",
      "ADO Coin {\n  shared up : bool := any;\n}",
      "Coin",
      /^any\.ado:2:23: .*`up` of Coin may begin as anything/,
    ],
  ])("cannot be loaded from %s, and the error says why", (file, source, name, message) => {
    expect(() => loadAdoSpecification(file, source, name)).toThrow(NoSpecification);
    expect(() => loadAdoSpecification(file, source, name)).toThrow(message);
  });

  test("reports a method's own mistake with its place", () => {
    const source =
      "ADO Box {\n  shared held : option int := None;\n  method get() { return the(this.held); }\n}";
    expect(() => judged(source, [[0, "get", [], 1]])).toThrow(/^object\.ado:3:25: /);
  });
});

describe("a value in a recorded history", () => {
  const typed = typedProgram(`
    enum Colour { RED, GREEN }
    record Car { colour : Colour; doors : int; }
    ADO Types {
      shared a : int := 0;  shared b : bool := false;  shared c : string := "";  shared d : option int := None;
      shared e : option option int := None;  shared f : int * string := (0, "");  shared g : [int] := [];
      shared h : Colour := RED;  shared i : Car := Car { colour: RED, doors: 0 };
      method touch() { this.g["x"] := 1; }
    }
    ADO List { shared a : [string] := []; method touch() { this.a[0] := ""; } }`);
  const formOf = (field: string, ado = "Types") =>
    historyValueCodecOf(typed, typed.ados.get(ado)!.fields.get(field)!);

  test.each<[string, readonly Value[], readonly Value[], string]>([
    ["a", [0, -7], [1.5, "1", null, 9007199254740993n, []], "a whole number"],
    ["b", [true, false], [0, null], "true or false"],
    ["c", ["", "x"], [0, null], "a string"],
    ["d", [null, 3], ["3", [3]], "null or a whole number"],
    [
      "e",
      [null, { some: null }, { some: 3 }],
      [3, { none: 3 }],
      'null or {"some": x}, where x is null or a whole number',
    ],
    ["f", [[1, "x"]], [[1], ["x", 1], 1], "[a whole number, a string]"],
    ["g", [{}, { x: 1, y: 2 }], [{ x: "1" }, 3, [1]], "a list or an object of a whole number"],
    ["h", ["RED", "GREEN"], ["BLUE", 0], '"RED" or "GREEN"'],
    [
      "i",
      [{ colour: "GREEN", doors: 3 }],
      [{ colour: "GREEN" }, { colour: 1, doors: 3 }, []],
      '{"colour": "RED" or "GREEN", "doors": a whole number}',
    ],
  ])("is read and written in the form that the type of field %s asks for", (field, right, wrong, words) => {
    const form = formOf(field);
    for (const recorded of right) expect(form.write(form.read(recorded)!)).toEqual(recorded);
    for (const recorded of wrong) expect(form.read(recorded)).toBeUndefined();
    expect(form.words).toBe(words);
  });

  test("is written as a JSON array if its keys are 0, 1, …, and as a JSON object otherwise", () => {
    const { read, write } = formOf("a", "List");
    expect(write(read({ 0: "a", 1: "b" })!)).toEqual(["a", "b"]);
    expect(write(read({ 5: "a" })!)).toEqual({ 5: "a" });
    expect(write(read([])!)).toEqual({});
    expect(read({ x: "a" })).toBeUndefined();
  });
});
