/** For tests: the folder that theirs are made in, which is removed when all tests of a run are over. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The environment variable that names it. */
export const TEST_FOLDER = "MUCHADO_TEST_FOLDER";

/** Called by vitest before it begins. */
export function setup(): void {
  process.env[TEST_FOLDER] = mkdtempSync(join(tmpdir(), "muchado-test-"));
  // Node parses these certificates at every start, which can take longer than the command under test.
  delete process.env.NODE_EXTRA_CA_CERTS;
}

export function teardown(): void {
  rmSync(process.env[TEST_FOLDER]!, { recursive: true, force: true });
}
