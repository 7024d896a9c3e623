import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as muchado from "../../src/index.ts";
import { currentExports, exportsPage, PAGE_FILE, releasedExports } from "../exports-page.ts";

const current = currentExports();

test("the reference of the exports is current; `npm run exports` writes it again", () => {
  expect(readFileSync(PAGE_FILE, "utf8")).toBe(exportsPage());
});

test("the reference of the exports lists exactly the values that the module exports at run time", () => {
  const values = [...current.get("muchado")!].filter(([, { keyword }]) => !/interface|type/.test(keyword));
  expect(values.map(([name]) => name).sort()).toEqual(Object.keys(muchado).sort());
});

test("every stable export is still there", () => {
  const missing = Object.entries(releasedExports()).flatMap(([entryPoint, names]) =>
    names.filter((name) => !current.get(entryPoint)?.has(name)),
  );
  expect(missing).toEqual([]);
});
