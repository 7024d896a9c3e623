/** Turns places in running code into `file:line` of its sources, in a form that does not depend on folders. */

import { basename, dirname, isAbsolute, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { ENGINE_NAMESPACE } from "../../../../modelling/model/bundling/engine-modules.ts";
import { isEngineFile } from "../../../../modelling/model/stack.ts";
import { thrownText } from "../../../../modelling/model/thrown.ts";
import { SourceMappedScript } from "../../../../search/explore/calls/source-position.ts";
import { type HarnessProcessSetup, harnessBundlePath } from "./setup.ts";

/** Lines and columns count from 0. */
export interface ScriptPosition {
  /** A path or a URL. */
  readonly url: string;
  readonly line: number;
  readonly column: number;
}

const FRAME = /^\s+at (?:.*? \(|async )?(.+):(\d+):(\d+)\)?$/gm;

export class SourceLocator {
  readonly #setup: Pick<HarnessProcessSetup, "harness" | "folder">;
  readonly #bundle: SourceMappedScript;

  constructor(setup: Pick<HarnessProcessSetup, "harness" | "folder">) {
    this.#setup = setup;
    // The map names the sources as if the bundle stood beside the harness.
    this.#bundle = new SourceMappedScript(
      pathToFileURL(setup.harness),
      pathToFileURL(`${harnessBundlePath(setup)}.map`).href,
    );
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
  inHarness(thrown: unknown): ScriptPosition | undefined {
    const top = this.#topOf(thrown);
    return top && this.of(top)!.startsWith(`${basename(this.#setup.harness)}:`) ? top : undefined;
  }

  /** Whether the bundle has code from more than one file, apart from its imports of Muchado. */
  get hasOtherSources(): boolean {
    const { sources } = this.#bundle.map!.payload;
    return sources.filter((source) => !source?.startsWith(`${ENGINE_NAMESPACE}:`)).length > 1;
  }

  #topOf(thrown: unknown): ScriptPosition | undefined {
    const stack = thrown instanceof Error ? String(thrown.stack) : "";
    return Array.from(stack.matchAll(FRAME), ([, url, line, column]) => ({
      url: url!,
      line: Number(line) - 1,
      column: Number(column) - 1,
    })).find((position) => this.of(position) !== undefined);
  }

  /** A path from the folder of the harness, or from `node_modules`; `undefined` for the code of Node and Muchado. */
  of({ url, line, column }: ScriptPosition): string | undefined {
    const file = url.startsWith("file:") ? fileURLToPath(url) : url;
    if (!isAbsolute(file) || isEngineFile(file)) return undefined;
    if (file !== harnessBundlePath(this.#setup)) return this.#short(file, line);
    const found = this.#bundle.sourceOf(line, column);
    return found && this.#short(found.file, found.line);
  }

  #short(file: string, line: number): string {
    const path = relative(dirname(this.#setup.harness), file).replaceAll(sep, "/");
    return `${path.replace(/^.*node_modules\//, "")}:${line + 1}`;
  }
}
