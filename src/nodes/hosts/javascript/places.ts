/** Turns places in running code into `file:line` of its sources, in a form that does not depend on folders. */

import { readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { basename, dirname, isAbsolute, relative, sep } from "node:path";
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
    const top = this.#topOf(thrown);
    return top === undefined ? "" : ` at ${this.of(top)}`;
  }

  /** That frame as a position in the bundle, if it is in the harness's own file. */
  inHarness(thrown: unknown): Position | undefined {
    const top = this.#topOf(thrown);
    return top && this.of(top)!.startsWith(`${basename(this.#setup.harness)}:`) ? top : undefined;
  }

  /** Whether the bundle has code from more than one file. */
  get hasOtherSources(): boolean {
    return this.#sourceMap.payload.sources.length > 1;
  }

  #topOf(thrown: unknown): Position | undefined {
    const stack = thrown instanceof Error ? String(thrown.stack) : "";
    return Array.from(stack.matchAll(FRAME), ([, url, line, column]) => ({
      url: url!,
      line: Number(line) - 1,
      column: Number(column) - 1,
    })).find((position) => this.of(position) !== undefined);
  }

  get #sourceMap(): SourceMap {
    this.#map ??= new SourceMap(JSON.parse(readFileSync(`${bundleOf(this.#setup)}.map`, "utf8")));
    return this.#map;
  }

  /** A path from the folder of the harness, or from `node_modules`; `undefined` for the code of Node and Muchado. */
  of({ url, line, column }: Position): string | undefined {
    const file = url.startsWith("file:") ? fileURLToPath(url) : url;
    if (!isAbsolute(file) || isEngineFile(file)) return undefined;
    if (file !== bundleOf(this.#setup)) return this.#short(file, line);
    const found = this.#sourceMap.findEntry(line, column);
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
