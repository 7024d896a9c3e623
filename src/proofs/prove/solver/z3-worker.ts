/** A worker thread that runs SMT-LIB scripts on the WebAssembly build of Z3. */

import { setFlagsFromString } from "node:v8";

/** What is used of the package `z3-solver`. */
interface Z3Package {
  init(hooks: { printErr(line: string): void }): Promise<{
    Z3: {
      mk_config(): number;
      del_config(config: number): void;
      mk_context(config: number): number;
      del_context(context: number): void;
    };
    em: {
      HEAPU8: Uint8Array;
      _malloc(bytes: number): number;
      _free(address: number): void;
      _Z3_eval_smtlib2_string(context: number, script: number): number;
      UTF8ToString(address: number): string;
    };
  }>;
}

// By its own measure, the engine spends as long on optimizing Z3 as a short proof spends in it. `bin/engine-flags.js` has the same value.
setFlagsFromString("--wasm-tiering-budget=200000000");

/**
 * Before each call that may throw, the package asserts that its copy of an entry of the function table is up to date. Asking the
 * engine takes a fifth of Z3's time. This thread has no other table, and only callbacks, which are not used, would change it.
 */
function rememberTableEntries(): void {
  const { prototype } = WebAssembly.Table;
  const { get } = prototype;
  const entries = [] as unknown[];
  prototype.get = function (index) {
    // An array with wide gaps becomes a hash table, which is hardly faster than the engine.
    while (entries.length <= index) entries.push(undefined);
    entries[index] ??= get.call(this, index);
    return entries[index];
  };
}

rememberTableEntries();

let z3: ReturnType<Z3Package["init"]> | undefined;
/** What the solver has written to stderr for the current script. */
const remarks: string[] = [];

/** @param task has the URL of the package */
export default async function run({
  module,
  script,
}: {
  readonly module: string;
  readonly script: string;
}): Promise<{ readonly stdout: string; readonly stderr: string }> {
  z3 ??= import(module).then((found: { default: Z3Package }) =>
    found.default.init({ printErr: (line) => remarks.push(`${line}\n`) }),
  );
  const { Z3, em } = await z3;
  // The package's own wrapper starts a thread, and frees the script while that still reads it.
  const bytes = Buffer.from(`${script}\0`);
  const address = em._malloc(bytes.length);
  const config = Z3.mk_config();
  // A new context makes the answer independent of earlier scripts.
  const context = Z3.mk_context(config);
  try {
    em.HEAPU8.set(bytes, address >>> 0);
    remarks.length = 0;
    const stdout = em.UTF8ToString(em._Z3_eval_smtlib2_string(context, address));
    return { stdout, stderr: remarks.join("") };
  } finally {
    Z3.del_context(context);
    Z3.del_config(config);
    em._free(address);
  }
}
