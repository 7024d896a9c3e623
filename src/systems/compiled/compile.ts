/** Compiles C to WebAssembly with the machine's clang or the one from npm, and caches the result. */

import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { writeAtomically } from "../../base/atomic-write.ts";
import { isMainOrCommandThread } from "../../base/leading-thread.ts";
import { isFile, readWithIncludes } from "../../base/toolchain/c-sources.ts";
import { readCached, writeCached } from "../../base/toolchain/cache.ts";
import { processBrokerAddress } from "../../base/toolchain/processes/broker.ts";
import { runToolToCompletion } from "../../base/toolchain/processes/run-to-end.ts";
import { normalizeLineEndings } from "../../base/toolchain/source-digest.ts";
import {
  CompileError,
  type Replacement,
  replaceExactlyOnce,
  sourcePathOf,
} from "../../base/toolchain/sources.ts";
import {
  executableDigestsByCode,
  foreignCodeFiles,
  registerLegacyDigests,
} from "../../modelling/model/foreign-code.ts";
import { requireOptions } from "../../modelling/schema/arguments.ts";
import { strippedModuleDigest } from "./wasm/wasm-sections.ts";
import { analyzePortability, type PortabilityFindings } from "./widths/width-warnings.ts";

/** C sources, with the macros and options to compile them with. */
export interface Sources {
  /** C files, as URLs or paths. Headers in quotes are looked up beside the file that includes them. */
  readonly files: readonly (string | URL)[];
  /** Macros: `{ NODES: 3 }` is `-DNODES=3`. */
  readonly defines?: { readonly [name: string]: string | number };
  /** Text to replace before compiling, for instance to make a mutant of the code. */
  readonly replace?: readonly Replacement[];
  /** More options for the compiler: `["-std=c99"]`. The folder of an `-I` is written as `files` are. */
  readonly options?: readonly string[];
}

/** Returns them.  @throws TypeError for an unknown key */
export const validateSourceOptions = (sources: Sources): Sources =>
  requireOptions("code", sources, ["files", "defines", "replace", "options"]);

/** The input of the compiler. File names are relative to `folder`. */
export interface CompilerInput {
  readonly folder: string;
  readonly texts: { readonly [file: string]: string };
  readonly command: readonly string[];
  /** For each source file, the command that prints its syntax tree. */
  readonly treeCommands: readonly (readonly string[])[];
}

const SUPPORT = "muchado-support.c";
const TASK = "task.json";
const OUT = "muchado-out.wasm";

/** Makes a failed assertion pass its text to the host. */
const SUPPORT_TEXT = `
__attribute__((import_module("muchado"), import_name("failed_assertion")))
void muchado_failed_assertion(const char *text);
void __assert_fail(const char *text, const char *file, int line, const char *function) {
  muchado_failed_assertion(text);
  __builtin_trap();
}
`;

/** Code of Muchado's own that is compiled with the sources. Its names do not depend on where Muchado is installed. */
export interface RuntimeSupportSources {
  /** By file name. */
  readonly texts: { readonly [file: string]: string };
  /** The last arguments of the command: the files to compile, and options. */
  readonly command: readonly string[];
}

const ASSERTIONS: RuntimeSupportSources = { texts: { [SUPPORT]: SUPPORT_TEXT }, command: [SUPPORT] };

/**
 * The options turn on the sanitizer of undefined behaviour. The stack comes first in memory, so that an overflow traps. `-O2`
 * goes only to the compiler proper: the driver would also run `wasm-opt` if that is on the PATH, which invalidates the line
 * numbers.
 */
const COMPILER_OPTIONS = [
  "-mmutable-globals",
  ...["-Xclang", "-O2"],
  "-g",
  "-gdwarf-4",
  "-Wall",
  "-fsanitize=undefined",
  "-fsanitize-trap=undefined",
  // Otherwise clang may take an endless loop without side effects for one that ends.
  "-fno-finite-loops",
  "-fno-exceptions",
  "-fvisibility=default",
];
const OPTIONS = [
  "-mexec-model=reactor",
  ...COMPILER_OPTIONS,
  "-Wl,--export-dynamic,--allow-undefined,--stack-first,-z,stack-size=65536",
  ...["__stack_pointer", "__data_end", "__heap_base"].map((name) => `-Wl,--export-if-defined=${name}`),
];

/** Before version 16, clang fills local variables with zeros only with this. */
const ALLOWS_ZEROING = "-enable-trivial-auto-var-init-zero-knowing-it-will-be-removed-from-clang";

/** Options that older compilers lack, the newest first. */
const PRECISE = [
  // Each check gets its own trap, so the report can name its reason and line.
  "-fno-sanitize-merge",
  // Otherwise the index of a struct's last array is not checked, whatever its length.
  "-fstrict-flex-arrays=1",
];

/** Prints the syntax tree of a file, with the type of each expression. */
const PRINTS_TREE = [...COMPILER_OPTIONS, "-fsyntax-only", "-w", ...["-Xclang", "-ast-dump=json"]];
/** The C library defines `SIZE_MAX` as `UINT32_MAX`. In a tree, such limits get the types that they belong to. */
const LIMITS_FOLDER = "muchado-limits";
const LIMITS_TEXT = ["SIZE", "PTRDIFF", "INTPTR", "UINTPTR"].reduce(
  (text, name) => `${text}#undef ${name}_MAX\n#define ${name}_MAX __${name}_MAX__\n`,
  "#include_next <stdint.h>\n",
);
/** Raise it when the findings for the same sources change, because they are cached. */
const FINDINGS_VERSION = 3;

export interface CompiledCode {
  readonly module: Uint8Array;
  /** The places where the code may behave differently on a 64-bit machine. */
  readonly findings: PortabilityFindings;
}

/** The compiler's output: the module, and each file's syntax tree in JSON. A tree that it could not print is empty. */
interface Made {
  readonly module: Uint8Array;
  readonly trees: readonly Buffer[];
}

/**
 * The module that sources compile to, from the cache if they were compiled before.
 * @throws CompileError
 */
export function compileAndAnalyzeSources(sources: Sources): CompiledCode {
  const compilation = compilationOf(sources);
  const { texts, command } = compilation;
  const name = cacheName(compilation);
  const keptModule = currentModule(name, command);
  const keptFindings = readCached(`${name}.json`);
  if (keptModule && keptFindings) return { module: keptModule, findings: JSON.parse(String(keptFindings)) };
  const given = { ...compilation, texts: { ...texts, [`${LIMITS_FOLDER}/stdint.h`]: LIMITS_TEXT } };
  const { module, trees } = compileWithClang(given) ?? compileWithPackage(given);
  const findings = analyzePortability({ trees, texts, options: command });
  writeCached(`${name}.wasm`, module);
  writeCached(`${name}.json`, JSON.stringify(findings));
  // The digest of the sources misses such a library or header, so checkpoints and certificates must not go by that alone.
  if (mayReadOutside(command)) executableDigestsByCode.set(codeDigest(sources), strippedModuleDigest(module));
  return { module, findings };
}

/**
 * Like {@link compileAndAnalyzeSources}, with another runtime and without the findings, which take most of the time.
 * @throws CompileError
 */
export function compileWithRuntime(sources: Sources, runtime: RuntimeSupportSources): Uint8Array {
  const compilation = { ...compilationOf(sources, runtime), treeCommands: [] };
  const name = cacheName(compilation);
  const kept = currentModule(name, compilation.command);
  if (kept !== undefined) return kept;
  const { module } = compileWithClang(compilation) ?? compileWithPackage(compilation);
  writeCached(`${name}.wasm`, module);
  return module;
}

/** The module in the cache, unless it may be stale. */
function currentModule(name: string, command: readonly string[]): Uint8Array | undefined {
  return mayReadOutside(command) ? undefined : readCached(`${name}.wasm`);
}

const SEARCH_PATHS = ["CPATH", "C_INCLUDE_PATH", "CPLUS_INCLUDE_PATH", "LIBRARY_PATH"];
/** An absolute path, or one that leads upwards, in an option or a macro. */
const OUTER_PATH = /(^|^-[A-Za-z]+|[=,"<@])(\.\.|[A-Z]:)?[/\\]/;

/** Whether the machine's clang may take a library or a header that the cache knows nothing of. */
const mayReadOutside = (command: readonly string[]): boolean =>
  (SEARCH_PATHS.some((name) => process.env[name]) || command.some((word) => OUTER_PATH.test(word))) &&
  hasClang();

/** The answer while no process can be started. A worker may trust the cache, which the leading thread has just renewed. */
let isClangFound = isMainOrCommandThread;

function hasClang(): boolean {
  const { error, status } = spawnSync("clang", ["--version"]);
  if (!isOutOfMemory(error)) isClangFound = status === 0;
  // The code is compiled again whenever the model is built, and searches may have reserved the memory by then.
  if (isClangFound) processBrokerAddress();
  return isClangFound;
}

const isOutOfMemory = (error: NodeJS.ErrnoException | undefined): boolean => error?.code === "ENOMEM";

function cacheName({ texts, command }: CompilerInput): string {
  const key = JSON.stringify([texts, OPTIONS, PRECISE, FINDINGS_VERSION, command]);
  return createHash("sha256").update(key).digest("hex");
}

/**
 * SHA-256, in hexadecimal, of a module, or of sources with their headers, macros and options: the same in any folder, with any
 * line endings and with any compiler. It omits the texts of the runtime, which is part of the engine.
 * @throws CompileError
 */
export function codeDigest(code: Sources | Uint8Array, runtime = ASSERTIONS): string {
  if (code instanceof Uint8Array) return createHash("sha256").update(code).digest("hex");
  const { texts, command } = compilationOf(code, runtime);
  const own = Object.entries(texts).map(([file, text]) => [
    file,
    file in runtime.texts ? "" : normalizeLineEndings(text),
  ]);
  const digest = digestOfTexts(Object.fromEntries(own), command);
  registerLegacyDigests(digest, () => [digestOfTexts(texts, command)]);
  return digest;
}

const digestOfTexts = (texts: CompilerInput["texts"], command: readonly string[]): string =>
  createHash("sha256")
    .update(JSON.stringify([{ ...texts, [SUPPORT]: "" }, command]))
    .digest("hex");

/**
 * The paths of the sources and of the headers that they include.
 * @throws CompileError
 */
export function sourceFiles(sources: Sources): string[] {
  const { folder, texts } = compilationOf(sources, { texts: {}, command: [] });
  return Object.keys(texts).map((file) => join(folder, file));
}

function compilationOf(sources: Sources, runtime = ASSERTIONS): CompilerInput {
  const { files, defines = {}, options = [], replace = [] } = validateSourceOptions(sources);
  const paths = files.map(sourcePathOf);
  const { folders, headers, others } = splitOptions(options);
  const macros = Object.entries(defines).map(macroOption);
  const found = readWithIncludes([...paths, ...headers.map(({ path }) => path)], {
    searched: folders.map(({ path }) => path),
    options: [...macros, ...others],
    onPath: (path) => foreignCodeFiles.add(path),
  });
  // The compiler gets copies of the files that were read here, and the digest covers those.
  const used = folders.filter(({ path }) => [...found.keys()].some((file) => file.startsWith(path + sep)));
  const folder = commonFolder([...[...found.keys()].map(dirname), ...used.map(({ path }) => path)]);
  const named = (path: string): string => relative(folder, path).split(sep).join("/") || ".";
  const includes = [...used, ...headers].flatMap(({ flag, path }) => [flag, named(path)]);
  for (const one of replace) replaceExactlyOnce(found, one);
  const texts = Object.fromEntries([...found].map(([path, text]) => [named(path), text]));
  const given = [...macros, ...others, ...includes];
  const command = [...given, "-o", OUT, ...paths.map(named), ...runtime.command];
  const treeCommands = paths.map((path) => [
    ...PRINTS_TREE,
    ...given,
    "-isystem",
    LIMITS_FOLDER,
    named(path),
  ]);
  return { folder, texts: { ...texts, ...runtime.texts }, command, treeCommands };
}

/** In C, `#if` takes a word that it does not know for 0, be it `true` or `undefined`. */
function macroOption([name, value]: [string, unknown]): string {
  if (value === undefined || value === null || Number.isNaN(value))
    throw new CompileError(`the macro ${name} is ${value}: give a number or a text`);
  return `-D${name}=${value === true ? 1 : value}`;
}

/** An option that names a header, or a folder of headers. */
interface PathOption {
  readonly flag: string;
  readonly path: string;
}

const FOLDER_FLAGS = ["-I", "-iquote", "-isystem", "-idirafter"];
const HEADER_FLAGS = ["-include", "-imacros"];

/** Separates the options that name headers or their folders from the rest. The compiler finds the C library's headers itself. */
function splitOptions(options: readonly string[]) {
  const given: PathOption[] = [];
  const others: string[] = [];
  for (let i = 0; i < options.length; i++) {
    const option = options[i]!;
    const flag = [...FOLDER_FLAGS, ...HEADER_FLAGS].find((one) => option.startsWith(one));
    if (flag === undefined) others.push(option);
    else given.push({ flag, path: option.slice(flag.length) || (options[++i] ?? "") });
  }
  const folders = given
    .filter(({ flag }) => FOLDER_FLAGS.includes(flag))
    .map(({ flag, path }) => ({ flag, path: resolve(sourcePathOf(path)) }));
  const headers: PathOption[] = [];
  for (const { flag, path: name } of given.filter(({ flag }) => HEADER_FLAGS.includes(flag))) {
    const path = [sourcePathOf(name), ...folders.map(({ path }) => join(path, name))].find(isFile);
    if (path === undefined) others.push(flag, name);
    else headers.push({ flag, path });
  }
  return { folders, headers, others };
}

function commonFolder(folders: readonly string[]): string {
  const [first, ...others] = folders.map((folder) => folder.split(sep));
  const isShared = (count: number): boolean =>
    others.every((parts) => first!.slice(0, count).every((part, i) => part === parts[i]));
  let count = first!.length;
  while (!isShared(count)) count--;
  return first!.slice(0, count).join(sep) || sep;
}

/** Compiles with the machine's `clang`; `undefined` if there is none that targets WebAssembly with a C library. */
function compileWithClang({ texts, command, treeCommands }: CompilerInput): Made | undefined {
  return inFolder((folder) => {
    const clang = (options: readonly string[]) => runClang(["--target=wasm32-wasi", ...options], folder);
    writeAtomically(
      join(folder, "probe.c"),
      "#include <string.h>\nvoid *probe(void *p) { return memset(p, 0, 9); }\n",
    );
    const zeroing = command.filter((option) => option.startsWith("-ftrivial-auto-var-init"));
    const known = [PRECISE, PRECISE.slice(1), [], [ALLOWS_ZEROING]].find(
      (more) => clang([...OPTIONS, ...zeroing, ...more, "-o", OUT, "probe.c"]).isSuccess,
    );
    if (known === undefined) return undefined;
    for (const [file, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeAtomically(join(folder, file), text);
    }
    const { isSuccess, stderr } = clang([...OPTIONS, ...known, ...command]);
    if (!isSuccess) throw new CompileError(stderr.trim());
    return { module: readFileSync(join(folder, OUT)), trees: treeCommands.map((one) => clang(one).stdout) };
  });
}

/** Unless the broker has to run it, its stdout stays in bytes: a syntax tree may be longer than the longest string. */
function runClang(
  options: readonly string[],
  folder: string,
): { isSuccess: boolean; stdout: Buffer; stderr: string } {
  const { error, status, stdout, stderr } = spawnSync("clang", options, { cwd: folder, maxBuffer: 2 ** 31 });
  if (!isOutOfMemory(error)) return { isSuccess: status === 0, stdout, stderr: String(stderr) };
  const ending = runToolToCompletion({ command: ["clang", ...options], folder, env: { ...process.env } });
  return { ...ending, stdout: Buffer.from(ending.stdout) };
}

/** Compiles with `@yowasp/clang`. That needs a child process: the package is asynchronous, but models are built synchronously. */
function compileWithPackage({ texts, command, treeCommands }: CompilerInput): Made {
  return inFolder((folder) => {
    const script = fileURLToPath(new URL("./clang-package.js", import.meta.url));
    const out = join(folder, OUT);
    const prints = treeCommands.map((one, i) => ({
      command: one,
      out: join(folder, `${i}.json`),
    }));
    const input = JSON.stringify({
      texts,
      command: [...OPTIONS, ...PRECISE, ...command],
      made: OUT,
      out,
      prints,
    });
    writeAtomically(join(folder, TASK), input);
    const { isSuccess, how, stderr } = runToolToCompletion({
      command: [process.execPath, script, join(folder, TASK)],
      folder: process.cwd(),
      env: { ...process.env },
    });
    if (!isSuccess) throw new CompileError(stderr.trim() || `the compiler ${how}`);
    return { module: readFileSync(out), trees: prints.map(({ out }) => readFileSync(out)) };
  });
}

function inFolder<T>(use: (folder: string) => T): T {
  const folder = mkdtempSync(join(tmpdir(), "muchado-"));
  try {
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
