/** For tests: `muchado estimate`, and a model that it can say nothing of. */

import { expect } from "vitest";
import { schemaErrors } from "../report/test-schemas.ts";
import { counting, muchado } from "./test-command.ts";

/** Nothing of it can be made smaller. */
export const unbounded = counting()
  .replace(/bounds: .*/, "bounds: {},")
  .replace("{ top }: { top: number }", "")
  .replaceAll("top", "5000");

/** The only estimate of a command. */
export async function estimated(words: readonly string[], cwd: string) {
  const { exitCode, stdout } = await muchado(["estimate", ...words, "--json"], { cwd });
  expect(exitCode).toBe(0);
  const document = JSON.parse(stdout);
  expect(schemaErrors("estimate", document)).toBeNull();
  return document.estimates[0];
}
