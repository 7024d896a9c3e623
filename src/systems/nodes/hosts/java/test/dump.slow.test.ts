import { describe, expect, test } from "vitest";
import { START } from "../../../test/process/fixtures/inputs.ts";
import type { Host } from "../../host.ts";
import { javaProgram } from "../java-program.ts";
import { lacksJava } from "./fixtures/java.ts";

const probe = { folder: new URL("fixtures/probe", import.meta.url), main: "Probe" };

const holding = (host: Host, name: string, variant = false) =>
  Object(host.run([START, { kind: "request", id: 1, request: variant }, { kind: "timer", name }]));

const SHOWN = [
  "sharing",
  "the order of a bucket",
  "the size of a table",
  "the order of access",
  "a captured variable",
  "the body of a lambda",
  "a method reference",
  "a callback",
  "a comparator",
  "a sentinel",
  "a hidden field",
  "the class of a number",
  "the place of a null",
  "an atomic",
  "a lock",
  "a queue",
  "a seed",
  "a builder",
  "a message of an exception",
  "a stale sublist",
];

describe.skipIf(lacksJava)("on the JVM", () => {
  const host = javaProgram(probe);

  test.for(SHOWN)("a dump shows %s", (name) => {
    expect(holding(host, name, true).dump).not.toBe(holding(host, name).dump);
  });

  test.for(["a capacity", "a view", "a count of changes", "the shape of a tree", "the sharing of records"])(
    "a dump does not show %s",
    (name) => {
      expect(holding(host, name, true)).toMatchObject({ dump: holding(host, name).dump ?? "a dump" });
    },
  );

  test("another JVM that meets the classes in another order gives the same replies", () => {
    const names = [...SHOWN, "enums", "Set.of"];
    const other = javaProgram(probe);
    const replies = names.toReversed().map((name) => holding(other, name));
    expect(replies.toReversed()).toEqual(names.map((name) => holding(host, name)));
  });

  test.for(["numbers", "objects", "values of the JDK"])("%s arrive as they were sent", (name) => {
    const { effects, dump, lost } = holding(host, `sent ${name}`);
    expect(lost).toBeUndefined();
    expect(host.run([START, { kind: "message", from: 0, message: effects[0].message }])).toMatchObject({
      dump,
    });
  });

  test.for<[string, string[]]>([
    ["sent List.of", ["that a collection is unmodifiable or a view"]],
    ["sent queue", ["the capacity of a queue"]],
    ["sent cache", ["LinkedHashMap.accessOrder"]],
    ["shown batch", ["Probe$Batch.serial"]],
    ["shown namesakes", ["the class Probe$Role", "the class Probe$Wish"]],
  ])("data that JSON drops from the %s is reported as lost", ([name, lost]) => {
    expect(holding(host, name).lost).toEqual(lost);
  });

  test("map keys in plain JSON are decoded to their declared type, and an EnumSet stays an EnumSet", () => {
    const { message } = holding(host, "sent weights").effects[0];
    const [sent, plain] = [message, { ...message, byNode: { 0: 5 } }].map((one) =>
      host.run([START, { kind: "message", from: 0, message: one }]),
    );
    expect(sent).toHaveProperty("dump");
    expect(plain).toEqual(sent);
  });

  test("a node may not keep an iterator", () => {
    expect(() => holding(host, "an iterator")).toThrow("DeqIterator");
  });

  test("a value that cannot be sent as JSON is named", () => {
    expect(holding(host, "sent transient").lost).toEqual(["Probe$Derived.cache"]);
    expect(() => holding(host, "sent circle")).toThrow("leads back to itself");
    expect(() => holding(host, "sent lambda")).toThrow("a lambda cannot travel");
  });
});
