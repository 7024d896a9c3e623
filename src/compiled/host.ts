/** The functions that compiled code imports. */

import { FailedAssertion, ImpureCode } from "./trap.ts";

/** What the host does for the code, by the name of the function that it calls. */
export interface Host {
  readonly [name: string]: (...values: number[]) => number | void;
}

/** What the code imports: the host's functions, and of the system only what changes nothing that code can see. */
export function importsOf(
  module: WebAssembly.Module,
  host: Host,
  memory: () => DataView,
): WebAssembly.Imports {
  const imports: { [module: string]: { [name: string]: (...values: number[]) => number | void } } = {};
  for (const { module: from, name } of WebAssembly.Module.imports(module)) {
    imports[from] ??= {};
    const known = from === "wasi_snapshot_preview1" ? systemCall(name, memory) : host[name];
    if (from === "muchado") {
      imports[from][name] = (text) => {
        throw new FailedAssertion(textAt(memory(), text!));
      };
    } else if (known === undefined) {
      throw new TypeError(`the code calls ${name}, which nobody provides: say what it does, under \`host\``);
    } else imports[from][name] = known;
  }
  return imports;
}

/** `printf` may print, to nowhere; clocks, randomness and files are no part of a state. */
function systemCall(name: string, memory: () => DataView): Host[string] {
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

export function textAt(memory: DataView, at: number): string {
  const bytes = new Uint8Array(memory.buffer, at);
  return new TextDecoder().decode(bytes.slice(0, bytes.indexOf(0)));
}
