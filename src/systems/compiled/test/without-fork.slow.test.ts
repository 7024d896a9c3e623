import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { processBrokerAddress } from "../../../base/toolchain/processes/broker.ts";
import { compileAndAnalyzeSources } from "../compile.ts";

const GIBIBYTE = 2 ** 30;

const reserveAll = () =>
  Array.from({ length: (3 * totalmem()) / GIBIBYTE }, () => new SharedArrayBuffer(GIBIBYTE));

test("a changed external library is linked again, even after searches have reserved all memory", () => {
  const folder = mkdtempSync(join(tmpdir(), "c-"));
  const [file, library] = [join(folder, "main.c"), join(folder, "library.a")];
  writeFileSync(file, "");
  writeFileSync(
    join(folder, "clang"),
    `#!/bin/sh\n[ "$1" = --version ] || cp '${library}' muchado-out.wasm\n`,
    { mode: 0o755 },
  );
  vi.stubEnv("XDG_CACHE_HOME", folder);
  vi.stubEnv("PATH", `${folder}:${process.env.PATH}`);
  const linkedWith = (text: string): string => {
    writeFileSync(library, text);
    return String(compileAndAnalyzeSources({ files: [file], options: [library] }).module);
  };
  expect(linkedWith("old")).toBe("old");
  const reserved = reserveAll();
  expect(linkedWith("new")).toBe("new");
  reserved.length = 0;
  vi.unstubAllEnvs();
});

test("C is compiled after searches have reserved more memory than the machine has", () => {
  const folder = mkdtempSync(join(tmpdir(), "c-"));
  vi.stubEnv("XDG_CACHE_HOME", folder);
  const file = join(folder, "next.c");
  writeFileSync(file, "int next(int n) { return n + 1; }\n");
  processBrokerAddress();
  const reserved = reserveAll();
  expect(
    WebAssembly.validate(compileAndAnalyzeSources({ files: [file] }).module as Uint8Array<ArrayBuffer>),
  ).toBe(true);
  reserved.length = 0;
});
