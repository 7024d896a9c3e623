import { expect, test } from "vitest";
import { javascript } from "../../nodes.ts";
import { equal, hidden, unequal } from "./fixtures/graphs.ts";
import { message, start } from "./fixtures/inputs.ts";

const makeHost = () => javascript(new URL("./fixtures/graphs.js", import.meta.url));
const [host, other] = [makeHost(), makeHost()];

function dumpOf(title: string, variant: number, on = host): string {
  const outcome = on.run([start(), message([title, variant])]);
  expect(outcome).toEqual({ effects: expect.anything(), observed: {}, dump: expect.any(String) });
  return (outcome as { dump: string }).dump;
}

test.for(Object.keys(unequal))("a dump shows %s, alike in every process", (title) => {
  expect(dumpOf(title, 0)).not.toBe(dumpOf(title, 1));
  expect(dumpOf(title, 1)).toBe(dumpOf(title, 1, other));
});

test.for(Object.keys(equal))("a dump does not depend on %s", (title) => {
  expect(dumpOf(title, 0)).toBe(dumpOf(title, 1));
});

test.for(Object.keys(hidden))("there is no dump with %s", (title) => {
  expect(host.run([start(), message([title, 0])])).toEqual({ effects: [], observed: {} });
});
