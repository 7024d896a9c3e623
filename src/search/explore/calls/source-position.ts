/** Maps a position in a script to the source that its author wrote. */

import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { getOrCreate } from "../../../base/get-or-create.ts";

/** A position in a file. Lines and columns count from 0. */
export interface FilePosition {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A script and its source map, which is read on first use. */
export class SourceMappedScript {
  readonly #url: URL;
  readonly #mapUrl: string | undefined;
  #map: SourceMap | null | undefined;

  /** @param mapUrl relative to `url`, and empty if there is no map; by default, what the script's last line names */
  constructor(url: URL, mapUrl?: string) {
    this.#url = url;
    this.#mapUrl = mapUrl;
  }

  /** A path, or else a URL that is none of a file. */
  get file(): string {
    return fileAt(this.#url);
  }

  /** `null` if there is none that can be read. */
  get map(): SourceMap | null {
    if (this.#map === undefined) this.#map = readSourceMap(this.#url, this.#mapUrl);
    return this.#map;
  }

  /** The position itself if there is no map, and `undefined` if the map does not cover it. */
  sourceOf(line: number, column: number): FilePosition | undefined {
    const found = this.map?.findEntry(line, column);
    if (found === undefined) return { file: this.file, line, column };
    if (!("originalSource" in found)) return undefined;
    const { originalSource, originalLine, originalColumn } = found;
    return { file: fileAt(new URL(originalSource, this.#url)), line: originalLine, column: originalColumn };
  }
}

const scripts = new Map<string, SourceMappedScript>();

/** {@link SourceMappedScript.sourceOf} for a position in a script on disk. */
export function originalSourcePosition({ file, line, column }: FilePosition): FilePosition | undefined {
  return getOrCreate(scripts, file, () => new SourceMappedScript(pathToFileURL(file))).sourceOf(line, column);
}

const fileAt = (url: URL): string => (url.protocol === "file:" ? fileURLToPath(url) : url.href);

function readSourceMap(script: URL, mapUrl: string | undefined): SourceMap | null {
  try {
    const named = mapUrl ?? /\n\/\/# sourceMappingURL=(\S+)\s*$/.exec(readFileSync(script, "utf8"))?.[1];
    if (!named) return null;
    const json = named.startsWith("data:")
      ? Buffer.from(named.slice(named.indexOf(",") + 1), "base64")
      : readFileSync(new URL(named, script));
    return new SourceMap(JSON.parse(String(json)));
  } catch {
    return null;
  }
}
