import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { folder as folderOf } from "../../../app/cli/test/fixtures/command.ts";
import { legacyDigestsOf } from "../../../modelling/model/foreign-code.ts";
import { codeDigest, compileWithRuntime } from "../compile.ts";

function digestOf({ text = "", header = "int a;", ...others }): string {
  const folder = mkdtempSync(join(tmpdir(), "muchado-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "a.c"), `#include "a.h"\n${text}`, "latin1");
  writeFileSync(join(folder, "a.h"), header);
  return codeDigest({ files: [join(folder, "a.c")], ...others });
}

test("the digest of code changes with sources, headers, macros and options, but not with the folder", () => {
  expect(digestOf({})).toBe(digestOf({}));
  const sources = [{}, { text: "int b;" }, { header: "" }, { defines: { N: 1 } }, { options: ["-std=c99"] }];
  const digests = [...sources.map(digestOf), ...[0, 1].map((byte) => codeDigest(Uint8Array.of(byte)))];
  expect(new Set(digests).size).toBe(digests.length);
});

test("the digest of code ignores CRLF line endings, and the released digest is still recognised", () => {
  const digest = digestOf({ text: "int b;\r\n", header: "int a;\r\n" });
  expect(legacyDigestsOf(digest)).toEqual([
    "36b407346099a1ff3d830cf0403b4a7628eb3fe577199fe7433ea258ca4e6487",
  ]);
  expect(digest).toBe(digestOf({ text: "int b;\n", header: "int a;\n" }));
});

test("the digest of code does not cover the texts of Muchado's runtime", () => {
  const files = [join(folderOf({ "a.c": "int a;" }), "a.c")];
  const digestWith = (text: string): string =>
    codeDigest({ files }, { texts: { "own.c": text }, command: ["own.c"] });
  expect(digestWith("// A remark.")).toBe(digestWith(""));
});

test.each([
  ["#include <b.h>", (folder: string) => [`-I${folder}`]],
  ['#include "b.h"', (folder: string) => ["-I", folder]],
  ["#include <b.h>", (folder: string) => ["-isystem", folder]],
  ["/* ours */ #include <b.h>", (folder: string) => [`-I${folder}`]],
  ["#include CONFIG", (folder: string) => ["-DCONFIG=<b.h>", `-I${folder}`]],
  ["#if __has_include(<b.h>)", (folder: string) => [`-I${folder}`]],
  ["#if __has_include(CONFIG)", (folder: string) => ["-DCONFIG=<b.h>", `-I${folder}`]],
  ["", (folder: string) => ["-include", join(folder, "b.h")]],
  ["", (folder: string) => ["-include", "b.h", `-I${folder}`]],
])(
  "the digest of code covers headers found through compiler options, but not their path (%#)",
  (text, optionsFor) => {
    const digests = [0, 1].map(() => {
      const folder = mkdtempSync(join(tmpdir(), "muchado-"));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      const headers = join(folder, "include");
      mkdirSync(headers);
      writeFileSync(join(folder, "a.c"), text);
      writeFileSync(join(headers, "b.h"), '#include "c.h"');
      return ["int one;", "int two;"].map((header) => {
        writeFileSync(join(headers, "c.h"), header);
        return codeDigest({ files: [join(folder, "a.c")], options: optionsFor(headers) });
      });
    });
    expect(new Set(digests[0]).size).toBe(2);
    expect(digests[1]).toEqual(digests[0]);
  },
);

test("source bytes that are not UTF-8 are refused, except in comments", () => {
  expect(() => digestOf({ text: 'char *a = "//é";' })).toThrow(/no UTF-8.*char \*a/);
  expect(() => digestOf({ text: '/* "é" */ // é' })).not.toThrow();
});

test("a macro without a value and an unknown option of the code are refused, not dropped", () => {
  expect(digestOf({ defines: { FAST: true } })).toBe(digestOf({ defines: { FAST: 1 } }));
  expect(() => digestOf({ defines: { FAST: undefined } })).toThrow("the macro FAST is undefined");
  expect(() => digestOf({ flags: ["-DFAST"] })).toThrow("flags is no option of code");
});

test("including `../config.h` from a symlinked folder is refused, not resolved to the wrong header", () => {
  const folder = mkdtempSync(join(tmpdir(), "muchado-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "library/src"), { recursive: true });
  for (const header of ["config.h", "library/config.h"]) writeFileSync(join(folder, header), "");
  writeFileSync(join(folder, "library/src/a.c"), '#include "../config.h"');
  symlinkSync(join(folder, "library/src"), join(folder, "link"), "junction");
  expect(() => codeDigest({ files: [join(folder, "link/a.c")] })).toThrow("behind a symbolic link");
});

test.skipIf(process.platform === "win32")("a changed external library is linked again", () => {
  const folder = mkdtempSync(join(tmpdir(), "muchado-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  vi.stubEnv("PATH", folder + delimiter + process.env.PATH);
  const [source, library] = [join(folder, "a.c"), join(folder, "libquorum.a")];
  writeFileSync(source, "");
  const clang = `#!/bin/sh\n[ "$1" = --version ] || cp "${library}" muchado-out.wasm`;
  writeFileSync(join(folder, "clang"), clang, { mode: 0o755 });
  const sources = { files: [source], options: [`-L${folder}`, "-lquorum"] };
  for (const version of ["old", "new"]) {
    writeFileSync(library, version);
    expect(String(compileWithRuntime(sources, { texts: {}, command: [] }))).toBe(version);
  }
});
