/** For tests: a folder with a trace of a violation, and models that follow it or do not. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeTrace, encodeTrace } from "../trace/trace-bytes.ts";
import type { TraceDocument } from "../trace/trace-document.ts";
import { counting, folder, muchado } from "./test-command.ts";

const properties = 'small: always((s) => s.hands.get(1) < 2 || "h2 went\\x1b[2J too far")';

export async function traceFolder(): Promise<{ readonly cwd: string; readonly document: TraceDocument }> {
  const refusing = counting({ properties }).replace("=== top)", "=== 1)");
  const grown = counting({ properties }).replace("action({ hand }", "action({ hand, by: range(1, 1) }");
  const cwd = folder({
    "model.ts": counting({ properties }),
    "fixed.ts": counting(),
    "refusing.ts": refusing,
    "grown.ts": grown,
  });
  await muchado(["check", "model.ts", "--out", ".", "--quiet"], { cwd });
  const document = decodeTrace(readFileSync(join(cwd, "model.ts-top=3-small.trace")));
  writeFileSync(join(cwd, "t.trace"), encodeTrace(document, "msgpack"));
  writeFileSync(join(cwd, "t.json"), encodeTrace(document, "json"));
  return { cwd, document };
}
