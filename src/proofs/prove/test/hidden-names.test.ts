import { expect, test } from "vitest";
import { reflectFunction } from "../code/reflection.ts";

test.for([
  ["read = () => late; if (read) return read; let late;", true],
  ["if (!read) return early; let late; function early() { return late; }", true],
  ["let late; read = () => late; return read;", false],
  ["const other = (late) => late.late; let late; read = () => late; return read;", false],
] as const)("in `%s`, a function may read `late` before its declaration: %s", ([body, mayBeUnset]) => {
  const read = new Function(`let read; ${body}`)();
  expect(reflectFunction(read)!.mayBeUnset("late")).toBe(mayBeUnset);
});
