/** Turns places in running code into `file:line` of its sources, in a form that does not depend on folders. */

import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, isAbsolute, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { isEngineFile } from "../../../model/stack.ts";
import { thrownText } from "../../../model/thrown.ts";
import { bundleOf, type Setup } from "./setup.ts";

/** Lines and columns count from 0. */
export interface Position {
  /** A path or a URL. */
  readonly url: string;
  readonly line: number;
  readonly column: number;
}

const FRAME = /^\s+at (?:.*? \(|async )?(.+):(\d+):(\d+)\)?$/gm;

export class Places {
  readonly #setup: Setup;
  #map: SourceMap | undefined;

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  /** What was thrown and where, in one line. */
  describe(thrown: unknown): string {
    const text = thrownText(thrown).replaceAll(dirname(this.#setup.harness) + sep, "");
    return text.trim().replaceAll(/\s*\n\s*/g, " ") + this.at(thrown);
  }

  /** " at node.ts:12" for the topmost frame outside of Node and Muchado, or nothing. */
  at(thrown: unknown): string {
    const stack = thrown instanceof Error ? String(thrown.stack) : "";
    for (const [, url, line, column] of stack.matchAll(FRAME)) {
      const place = this.of({ url: url!, line: Number(line) - 1, column: Number(column) - 1 });
      if (place !== undefined) return ` at ${place}`;
    }
    return "";
  }

  /** A path from the folder of the harness, or from `node_modules`; `undefined` for the code of Node and Muchado. */
  of({ url, line, column }: Position): string | undefined {
    const file = url.startsWith("file:") ? fileURLToPath(url) : url;
    if (!isAbsolute(file) || isEngineFile(file)) return undefined;
    if (file !== bundleOf(this.#setup)) return this.#short(file, line);
    this.#map ??= new SourceMap(JSON.parse(readFileSync(`${file}.map`, "utf8")));
    const found = this.#map.findEntry(line, column);
    if (!("originalSource" in found)) return undefined;
    const { originalSource, originalLine } = found;
    return this.#short(
      fileURLToPath(new URL(originalSource, pathToFileURL(this.#setup.harness))),
      originalLine,
    );
  }

  #short(file: string, line: number): string {
    const path = relative(dirname(this.#setup.harness), file).replaceAll(sep, "/");
    return `${path.replace(/^.*node_modules\//, "")}:${line + 1}`;
  }
}
