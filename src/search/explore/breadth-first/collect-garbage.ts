/** Runs V8's garbage collector, which Node offers only behind a flag. */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

let collect: (() => void) | undefined = globalThis.gc;

export function collectGarbage(): void {
  // The flag is taken back, or later threads could not use the compiled engine. Another thread may do that in between.
  while (collect === undefined) {
    setFlagsFromString("--expose-gc");
    collect = runInNewContext("globalThis.gc");
    setFlagsFromString("--no-expose-gc");
  }
  collect();
}
