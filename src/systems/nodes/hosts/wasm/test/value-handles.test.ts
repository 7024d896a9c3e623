import { expect, test } from "vitest";
import { ValueHandles } from "../value-handles.ts";

test("using a value handle from an earlier handler during an observation is an error", () => {
  const kept = new ValueHandles().add("r1");
  const values = new ValueHandles({ isObserving: true });
  expect(values.get(values.add("term"))).toBe("term");
  expect(() => values.get(kept)).toThrow("values end with their handler");
});

test.for<[string, (values: ValueHandles, list: number) => unknown]>([
  ["shown", (values, list) => values.readable(list, "applied")],
  ["put into another", (values, list) => values.push(values.add([]), list)],
])("pushing to a list after it was %s is an error, unless the list is placed again", ([, place]) => {
  const values = new ValueHandles({ isObserving: true });
  const list = values.add([]);
  place(values, list);
  values.push(list, values.add(1));
  expect(() => values.requireNoLostItem()).toThrow("fill the list first");
  place(values, list);
  expect(() => values.requireNoLostItem()).not.toThrow();
});

test("pushing to a nested list is an error if the extended copy is never used", () => {
  const values = new ValueHandles();
  values.push(values.item(values.add([[]]), 0), values.add(1));
  expect(() => values.requireNoLostItem()).toThrow("fill the list first");
});
