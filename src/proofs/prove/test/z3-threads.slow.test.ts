import { expect, test } from "vitest";
import { findSolver } from "../solver/solver.ts";

const { signal } = new AbortController();

test("a new solver reuses the previous solver's threads, unless a script was aborted there", async () => {
  // An option lasts as long as its thread.
  const ASK = "(get-option :smt.random_seed)";
  const first = findSolver()(1);
  const second = findSolver()(1);
  const third = findSolver()(1);
  await first.run("(set-option :smt.random_seed 7)", signal);
  await first.close();
  expect(await second.run(ASK, signal)).toBe("7\n");
  await expect(second.run(ASK, AbortSignal.abort())).rejects.toThrow();
  await second.close();
  expect(await third.run(ASK, signal)).toBe("0\n");
  await third.close();
});
