import { expect } from "vitest";
import { schemaErrors } from "../report/test-schemas.ts";
import { muchado } from "./test-command.ts";

/** For tests: what a command says with `--json` that comes to no answer, and where the cause is. */
export async function expectNoAnswer(
  words: readonly string[],
  { code, message, place }: { code: number; message: RegExp; place: object },
  cwd: string,
): Promise<void> {
  const { exitCode, stdout, stderr } = await muchado([...words, "--json"], { cwd });
  const document = JSON.parse(stdout);
  for (const name of ["failure", words[0]!]) expect(schemaErrors(name, document)).toBeNull();
  expect(document).toMatchObject({ verdict: null, exitCode: code, runs: [], error: place });
  expect(document.error.message).toMatch(message);
  expect(stderr).toContain(`muchado: ${document.error.message}\n`);
  expect(exitCode).toBe(code);
}
