/** Tells which compilers have made a module. */

import { wasmSectionsOf } from "./wasm-sections.ts";

/** Whether a module names no producers, or Rust among them or in its symbols, or has a path of Rust's standard library. */
export function mayBeCompiledFromRust(module: Uint8Array): boolean {
  const bytes = Buffer.from(module.buffer, module.byteOffset, module.byteLength);
  const producers = wasmSectionsOf(module).filter(({ name }) => name === "producers");
  const isNamed = producers.some(({ start, end }) =>
    /\brustc?\b/i.test(bytes.toString("latin1", start, end)),
  );
  return (
    producers.length === 0 ||
    isNamed ||
    ["/rustc/", "library/core/src/", "rust_begin_unwind"].some((text) => bytes.includes(text))
  );
}
