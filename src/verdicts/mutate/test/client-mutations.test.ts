import { expect, test } from "vitest";
import { parseJavaScriptFile } from "../../../base/javascript/parse.ts";
import { clientMutations } from "../script-mutations.ts";

/** Each mutation as `old → new`, with a mark if the operation `run` cannot lead to it. */
function mutationsOf(...texts: readonly string[]): string[] {
  const scripts = texts.map((text, i) => ({
    source: { file: `${i}.ts`, text },
    tree: parseJavaScriptFile(`${i}.ts`, text)!,
  }));
  return clientMutations(scripts, ["run"]).map(
    ({ mutation: { source, start, end, replacement }, isCalled }) =>
      `${source.text.slice(start, end)} → ${replacement}${isCalled ? "" : " (not called)"}`,
  );
}

test("the functions that an operation names are called, in other files too, and the other operations are not", () => {
  const code =
    'import { save } from "./1.ts"; export const run = () => save(); export async function other() { await drop(); }';
  expect(mutationsOf(code, "export async function save() { await put(); }")).toEqual([
    "await drop(); → {} (not called)",
    "await put(); → {}",
  ]);
});

test("the methods of a class count as called, since a package may call them", () => {
  expect(mutationsOf("class Layer { put() { send(); } } export const run = () => use(new Layer());")).toEqual(
    ["send(); → {}"],
  );
});

test("the guard of a throw is part of a client, and can be dropped", () => {
  expect(mutationsOf("export function run(error) { if (isFatal(error)) throw error; }")).toEqual([
    "isFatal(error) → false",
  ]);
});

test("notes, output and types of a client are not changed", () => {
  const code =
    "type One = 1; export function run() { client.notes.paid = 1; client.notes.all.push(2); console.log(3); }";
  expect(mutationsOf(code)).toEqual([]);
});
