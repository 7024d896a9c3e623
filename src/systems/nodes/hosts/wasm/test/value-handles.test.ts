import { expect, test } from "vitest";
import { ValueHandles } from "../value-handles.ts";

test("a value that a node has kept is not taken for one of its observation", () => {
  const kept = new ValueHandles().add("r1");
  const values = new ValueHandles({ isObserving: true });
  expect(values.get(values.add("term"))).toBe("term");
  expect(() => values.get(kept)).toThrow("values end with their handler");
});

test.for<[string, (values: ValueHandles, list: number) => unknown]>([
  ["shown", (values, list) => values.readable(list, "applied")],
  ["put into another", (values, list) => values.push(values.add([]), list)],
])("a list that grows after it was %s is refused, unless it is used again", ([, place]) => {
  const values = new ValueHandles({ isObserving: true });
  const list = values.add([]);
  place(values, list);
  values.push(list, values.add(1));
  expect(() => values.requireNoLostItem()).toThrow("fill the list first");
  place(values, list);
  expect(() => values.requireNoLostItem()).not.toThrow();
});

test("a push to the item of a list is refused if nothing uses the longer copy", () => {
  const values = new ValueHandles();
  values.push(values.item(values.add([[]]), 0), values.add(1));
  expect(() => values.requireNoLostItem()).toThrow("fill the list first");
});
