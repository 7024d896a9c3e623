import { describe, expect, test } from "vitest";
import { firing } from "../../../test/process/fixtures/inputs.ts";
import { javaProgram } from "../java-program.ts";
import { lacksJava } from "./fixtures/java.ts";

const host = javaProgram({ folder: new URL("fixtures/tasks", import.meta.url), main: "Tasks" });
const after = (...timers: string[]) => Object(host.run(firing(...timers)));
const sentAfter = (...timers: string[]) => after(...timers).effects.map(({ message }: never) => message);

describe.skipIf(lacksJava)("an exception in a future", () => {
  test.for([
    ["callable"],
    ["scheduled", "fire"],
    ["periodic", "fire"],
    ["own future"],
    ["submitted future"],
    ["completion service"],
    ["supplyAsync"],
    ["thenRunAsync", "complete"],
    ["thenApply", "complete"],
    ["whenComplete", "complete"],
    ["thenCompose", "complete"],
    ["completed"],
  ])("is a failure if it is thrown: %s", (timers) => {
    expect(after(...timers).failure).toMatch(/^IllegalStateException: broken at Tasks.java:\d+$/);
  });

  test("is a failure if a stage overflows the stack", () => {
    expect(after("endless", "complete").failure).toMatch(/^StackOverflowError/);
  });

  test("is no failure if a stage returns a future that has failed", () => {
    for (const timers of [
      ["relay", "complete"],
      ["complete", "relay"],
    ])
      expect(after(...timers).failure).toBeUndefined();
  });

  test("is no failure if the future is cancelled", () => {
    expect(sentAfter("thenApply", "thenRunAsync", "cancel")).toEqual([]);
  });

  test("is no failure if the harness allows it, or the future is completed with it", () => {
    expect(sentAfter("allowed")).toEqual([]);
    expect(sentAfter("thenApply", "thenRunAsync", "refuse", "join")).toEqual([]);
  });
});

describe.skipIf(lacksJava)("timers that are fired together", () => {
  test("run in the order of their delays, which is the period after a first run", () => {
    expect(sentAfter("long", "short", "beat", "fire")).toEqual(["beat", "short", "long"]);
    expect(sentAfter("beat", "fire", "long", "short", "fire")).toEqual(["short", "beat", "long"]);
  });

  test("run by name if the harness ignores delays", () => {
    expect(sentAfter("careless", "beat", "long", "short", "fire")).toEqual(["long", "short", "beat"]);
  });

  test("run once if they are named twice", () => {
    expect(sentAfter("beat", "twice")).toEqual(["beat"]);
  });

  test("do not run once an earlier one has shut the executor down", () => {
    expect(sentAfter("long", "shutdown", "fire")).toEqual([]);
  });
});

describe.skipIf(lacksJava)("a task", () => {
  test("is interrupted if it cancels itself or stops its executor, and the next one is not", () => {
    expect(sentAfter("cancels itself")).toEqual(["interrupted"]);
    expect(sentAfter("stops itself")).toEqual(["interrupted"]);
    expect(sentAfter("cancels itself", "does nothing")).toEqual(["calm"]);
  });

  test("fails if it throws, even if the code that waits for it catches all exceptions", () => {
    expect(after("swallows").failure).toMatch(/^IllegalStateException: broken/);
  });

  test("does not inherit an interrupt from a task of another node", () => {
    after("interrupts");
    expect(sentAfter("asks")).toEqual(["calm"]);
  });

  test("fails with the advice to call drain() if it blocks on a CompletableFuture", () => {
    expect(after("waits").failure).toContain("call drain() first");
  });
});
