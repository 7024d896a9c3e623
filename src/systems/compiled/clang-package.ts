/** A child process that compiles with the package `@yowasp/clang`. It reads a task from a JSON file, and writes files. */

import { readFileSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { setFlagsFromString } from "node:v8";

interface Task {
  readonly texts: { readonly [file: string]: string };
  readonly command: readonly string[];
  /** The name of the file that the command produces, and the path to copy it to. */
  readonly made: string;
  readonly out: string;
  /** Further commands, each with the file that receives its output. */
  readonly prints: readonly { readonly command: readonly string[]; readonly out: string }[];
}

type Tree = { [name: string]: Tree | string | Uint8Array };

const PACKAGE = "@yowasp/clang";

// The compiler is itself a module of 75 MB. It runs only briefly, and optimizing it would take three times as long.
setFlagsFromString("--wasm-lazy-compilation");
setFlagsFromString("--liftoff-only");

const { texts, command, made, out, prints } = JSON.parse(readFileSync(process.argv[2]!, "utf8")) as Task;
const files: Tree = {};
for (const [path, text] of Object.entries(texts)) {
  const folders = path.split("/");
  const name = folders.pop()!;
  let tree = files;
  for (const folder of folders) {
    tree[folder] ??= {};
    tree = tree[folder] as Tree;
  }
  tree[name] = withoutParentFolders(path, text);
}

/** The package's file system has no `..`, so such an include gets the path from its root. */
function withoutParentFolders(path: string, text: string): string {
  return text.replaceAll(
    /(^\s*#\s*include\s*|__has_include\s*\(\s*)"([^"]*\.\.\/[^"]+)"/gm,
    (whole, directive, name) => {
      const included = posix.join(posix.dirname(path), name);
      return included in texts ? `${directive}"/${included}"` : whole;
    },
  );
}

const messages: Uint8Array[] = [];
const stderr = (bytes: Uint8Array | null): void => {
  if (bytes) messages.push(bytes.slice());
};
try {
  // Neither its types nor its presence can be relied on: it is an optional package.
  const { runClang } = (await import(PACKAGE)) as {
    runClang(command: readonly string[], files: Tree, options: object): Promise<Tree>;
  };
  const result = await runClang(["clang", ...command], files, { stdout: stderr, stderr, fetchProgress() {} });
  writeFileSync(out, result[made] as Uint8Array);
  for (const { command, out } of prints) {
    // The compiler prints a few bytes at a time.
    let printed = Buffer.alloc(0);
    let length = 0;
    const stdout = (bytes: Uint8Array | null): void => {
      if (bytes === null) return;
      if (length + bytes.length > printed.length)
        printed = Buffer.concat([printed], 2 * (length + bytes.length));
      printed.set(bytes, length);
      length += bytes.length;
    };
    await runClang(["clang", ...command], files, { stdout, stderr, fetchProgress() {} }).catch(
      () => (length = 0),
    );
    writeFileSync(out, printed.subarray(0, length));
  }
} catch (error) {
  const isMissing = (error as { code?: unknown }).code === "ERR_MODULE_NOT_FOUND";
  const said = Buffer.concat(messages).toString("utf8");
  process.stderr.write(
    isMissing
      ? `there is no compiler: \`clang\` cannot make wasm32-wasi here, and the package ${PACKAGE} is not installed (npm install --save-dev ${PACKAGE})`
      : said || String(error),
  );
  process.exitCode = 1;
}
