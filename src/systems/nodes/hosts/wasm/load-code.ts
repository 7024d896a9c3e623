/** Gets the module of a harness: compiles its sources with the runtime in `harness/c`, or reads it. */

import { readFileSync } from "node:fs";
import { assumptionText } from "../../../../base/explanations/assumptions.ts";
import { CompileError, sourcePathOf } from "../../../../base/toolchain/sources.ts";
import { executableDigestsByCode, legacyDigestsOf } from "../../../../modelling/model/foreign-code.ts";
import {
  codeDigest,
  compileWithRuntime,
  type RuntimeSupportSources,
  type Sources,
  sourceFiles,
} from "../../../compiled/compile.ts";
import { HostError } from "../host.ts";

/** C or C++ sources, or a `.wasm` file as its bytes, URL or path. */
export type WasmSource = Sources | Uint8Array | URL | string;

export interface LoadedWasmCode {
  readonly module: Uint8Array;
  readonly digest: string;
  readonly files: readonly string[];
  readonly assumptions?: readonly string[];
}

const lacksAssertions = ({ defines = {}, options = [] }: Sources, texts: readonly string[]): boolean =>
  "NDEBUG" in defines ||
  options.some((option) => /(^|-D|[\s,=])NDEBUG\b/.test(option)) ||
  texts.some((text) => /^[\ufeff \t]*#[ \t]*define[ \t]+NDEBUG\b/m.test(text));

/** @throws HostError if the file cannot be read, the sources do not compile, or there is no compiler */
export function loadWasmCode(code: WasmSource): LoadedWasmCode {
  if (code instanceof Uint8Array)
    return {
      module: code,
      digest: codeDigest(code),
      files: [],
      assumptions: [assumptionText("current-build"), assumptionText("wasm-linked")],
    };
  if (typeof code === "string" || "href" in code) return readModule(sourcePathOf(code));
  try {
    const files = sourceFiles(code);
    const texts = [
      ...files.map((file) => readFileSync(file, "utf8")),
      ...(code.replace ?? []).map(({ by }) => by),
    ];
    const runtime = runtimeFor(code, texts);
    const module = compileWithRuntime(code, runtime);
    const digest = codeDigest(code, runtime);
    // A checkpoint depends on the texts of the runtime too, which the former digest covers.
    executableDigestsByCode.set(digest, legacyDigestsOf(digest).join());
    return {
      module,
      digest,
      files,
      assumptions: [
        assumptionText("wasm-sources"),
        ...(lacksAssertions(code, texts) ? [assumptionText("wasm-assertions")] : []),
      ],
    };
  } catch (error) {
    throw error instanceof CompileError ? new HostError(error.message) : error;
  }
}

function readModule(path: string): LoadedWasmCode {
  try {
    return { ...loadWasmCode(readFileSync(path)), files: [path] };
  } catch {
    throw new HostError(`${path} cannot be read: build the module first`);
  }
}

const FOLDER = "muchado-runtime";
const UNITS = ["muchado", "muchado-allocator"];
/** Only code that names one of these headers gets it, since a digest covers the runtime, and checkpoints hold digests. */
const OPTIONAL_HEADERS = ["muchado-later.h", "muchado-faults.h"];
const OPTIONS = [
  `-I${FOLDER}`,
  // Otherwise the padding of a local struct carries old bytes of the stack into messages and the heap.
  "-ftrivial-auto-var-init=zero",
  "-Wl,--no-export-dynamic",
];

/** @param file without its folder */
export const isCRuntimeFile = (file: string): boolean => UNITS.includes(file.replace(/\.c(pp)?$/, ""));

/** @param texts of the sources, their headers and their replacements */
function runtimeFor({ files }: Sources, texts: readonly string[]): RuntimeSupportSources {
  const isCpp = (file: string | URL): boolean => /\.(cc|cpp|cxx)$/.test(String(file));
  // One command compiles all files, and an option such as -std=c++20 is an error for a C file.
  const ending = files.every(isCpp) ? "cpp" : "c";
  const read = (file: string): string =>
    readFileSync(new URL(`../../../../../../harness/c/${file}`, import.meta.url), "utf8");
  const units = UNITS.map((name) => [`${FOLDER}/${name}.${ending}`, read(`${name}.c`)] as const);
  const headers = [
    "muchado.h",
    ...OPTIONAL_HEADERS.filter((name) => texts.some((text) => text.includes(name))),
  ];
  return {
    texts: Object.fromEntries([...headers.map((name) => [`${FOLDER}/${name}`, read(name)]), ...units]),
    command: [
      ...units.map(([file]) => file),
      ...OPTIONS,
      ...(files.some(isCpp) ? ["-lc++", "-lc++abi"] : []),
    ],
  };
}
