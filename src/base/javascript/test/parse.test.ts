import { expect, test } from "vitest";
import { parseFunction, parseJavaScriptFile } from "../parse.ts";

test.for([
  ["(a, b) => a", 2],
  ["function add(a) {}", 1],
  ["async *items(a) {}", 1],
  ["get size() {}", 0],
] as const)("%s is a function with %i parameters", ([text, count]) => {
  const { syntax, source, offset } = parseFunction(text)!;
  expect(syntax.params).toHaveLength(count);
  expect(source.slice(offset, syntax.end)).toBe(text);
});

test.for(["class Queue {}", String(Math.max), "() => super.size"])(
  "the text %s is not parsed as a function",
  (text) => {
    expect(parseFunction(text)).toBeUndefined();
  },
);

test("parsing a method replaces its computed key with a placeholder of the same length", () => {
  expect(parseFunction("[key](a) {}")?.source).toBe("({[111](a) {}})");
});

test("the parser accepts a private field in a function only on request", () => {
  expect(parseFunction("() => this.#size")).toBeUndefined();
  expect(parseFunction("() => this.#size", { checkPrivateFields: false })?.syntax.expression).toBe(true);
});

test.for([
  ["model.ts", "export const size: number = 1;", "Program"],
  ["model.js", "export const size: number = 1;", undefined],
  ["sizes.json", '{ "a": 1, "b": 2 }', "Program"],
  ["notes.txt", "size", undefined],
] as const)("the parser for %s is chosen by the file's name", ([file, text, type]) => {
  expect(parseJavaScriptFile(file, text)?.type).toBe(type);
});
