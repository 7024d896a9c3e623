/** The functions that compiled code imports. */

import { FailedAssertion, ImpureCode } from "./trap.ts";

/** The functions that the code can import, by name. */
export interface HostFunctions {
  readonly [name: string]: (...values: number[]) => number | void;
}

/** The module's imports: the host's functions, and stubs for WASI that keep the code deterministic. */
export function buildWasmImports(
  module: WebAssembly.Module,
  host: HostFunctions,
  memory: () => DataView,
): WebAssembly.Imports {
  const imports: { [module: string]: { [name: string]: (...values: number[]) => number | void } } = {};
  for (const { module: from, name } of WebAssembly.Module.imports(module)) {
    imports[from] ??= {};
    const known = from === "wasi_snapshot_preview1" ? systemCall(name, memory) : host[name];
    if (from === "muchado") {
      imports[from][name] = (text) => {
        throw new FailedAssertion(readCString(memory(), text!));
      };
    } else if (known === undefined) {
      throw new TypeError(`the code calls ${name}, which nobody provides: say what it does, under \`host\``);
    } else imports[from][name] = known;
  }
  return imports;
}

/** A stub for a WASI call. Output is discarded, other file calls fail, and the rest, such as clocks and randomness, throw. */
function systemCall(name: string, memory: () => DataView): HostFunctions[string] {
  if (name === "fd_write")
    return (_file, parts, count, written) => {
      let size = 0;
      for (let i = 0; i < count!; i++) size += memory().getUint32(parts! + 8 * i + 4, true);
      memory().setUint32(written!, size, true);
      return 0;
    };
  const badFile = 8;
  if (name.startsWith("fd_")) return () => badFile;
  return () => {
    throw new ImpureCode(`the code calls ${name}: it may depend on its state and input alone`);
  };
}

export function readCString(memory: DataView, at: number): string {
  const bytes = new Uint8Array(memory.buffer, at);
  return new TextDecoder().decode(bytes.slice(0, bytes.indexOf(0)));
}
