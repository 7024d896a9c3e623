import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { brokerAddress } from "../../toolchain/processes/broker.ts";
import { compile } from "../compile.ts";

const GIBIBYTE = 2 ** 30;

test("C is compiled after searches have reserved more memory than the machine has", () => {
  const folder = mkdtempSync(join(tmpdir(), "c-"));
  vi.stubEnv("XDG_CACHE_HOME", folder);
  const file = join(folder, "next.c");
  writeFileSync(file, "int next(int n) { return n + 1; }\n");
  brokerAddress();
  const reserved = Array.from({ length: (3 * totalmem()) / GIBIBYTE }, () => new SharedArrayBuffer(GIBIBYTE));
  expect(WebAssembly.validate(compile({ files: [file] }).module as Uint8Array<ArrayBuffer>)).toBe(true);
  reserved.length = 0;
});
