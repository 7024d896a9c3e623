/** Maps a position in a script to the source that its author wrote. */

import { existsSync, readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { entry } from "../../schema/plain/entry.ts";

/** A position in a file. Lines and columns count from 0. */
export interface FilePosition {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

const maps = new Map<string, SourceMap | undefined>();

/** The position itself if its script has no source map, and `undefined` if the map does not cover it. */
export function sourcePosition(position: FilePosition): FilePosition | undefined {
  const { file: script, line, column } = position;
  const map = entry(maps, script, () => readSourceMap(script));
  if (map === undefined) return position;
  const found = map.findEntry(line, column);
  if (!("originalSource" in found)) return undefined;
  const { originalSource: source, originalLine, originalColumn } = found as SourceMapping;
  const file = source.startsWith("file:") ? fileURLToPath(source) : resolve(dirname(script), source);
  return { file, line: originalLine, column: originalColumn };
}

function readSourceMap(script: string): SourceMap | undefined {
  if (!existsSync(script)) return undefined;
  const url = /\n\/\/# sourceMappingURL=(\S+)\s*$/.exec(readFileSync(script, "utf8"))?.[1];
  if (url === undefined) return undefined;
  const [, inline] = /^data:application\/json;base64,(.*)$/.exec(url) ?? [];
  const beside = resolve(dirname(script), url);
  if (inline === undefined && !existsSync(beside)) return undefined;
  const json =
    inline === undefined ? readFileSync(beside, "utf8") : Buffer.from(inline, "base64").toString("utf8");
  return new SourceMap(JSON.parse(json) as SourceMapPayload);
}
