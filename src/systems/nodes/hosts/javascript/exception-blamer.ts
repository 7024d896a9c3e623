/** Tells an exception of the harness's own code from one of the library. In doubt it is the library's, which gets a trace. */

import { readFileSync } from "node:fs";
import type { AnyNode } from "acorn";
import { loadParser, parseJavaScript } from "../../../../base/javascript/parse.ts";
import { childrenOf } from "../../../../base/javascript/syntax-tree.ts";
import { type HarnessProcessSetup, harnessBundlePath } from "./setup.ts";
import type { SourceLocator } from "./source-locator.ts";

// The process guards all I/O once the harness is loaded, so the parser has to be loaded first.
loadParser();

export class ExceptionBlamer {
  readonly #setup: HarnessProcessSetup;
  readonly #places: SourceLocator;
  readonly #hasPackages: boolean;
  #program: AnyNode | undefined;
  #lines: string[] = [];

  /** @param hasPackages whether the harness loads code that is not in its bundle */
  constructor(setup: HarnessProcessSetup, places: SourceLocator, hasPackages: boolean) {
    this.#setup = setup;
    this.#places = places;
    this.#hasPackages = hasPackages;
  }

  /**
   * Whether the harness's file has thrown this outside of its classes. If there is no other file, the code under test is there
   * too, so only the slips that the engine finds in a handler count. A failed assertion is a claim about the node.
   */
  isOfHarness(thrown: unknown): boolean {
    if (!(thrown instanceof Error) || thrown.name === "AssertionError") return false;
    const position = this.#places.inHarness(thrown);
    if (position === undefined) return false;
    const around = this.#nodesAround(position.line, position.column);
    if (around.some(({ type }) => type === "ClassBody")) return false;
    if (this.#hasPackages || this.#places.hasOtherSources) return true;
    return (thrown instanceof TypeError || thrown instanceof ReferenceError) && around.some(isHarnessObject);
  }

  #nodesAround(line: number, column: number): AnyNode[] {
    if (this.#program === undefined) {
      const code = readFileSync(harnessBundlePath(this.#setup), "utf8");
      this.#program = parseJavaScript(code, { sourceType: "module" });
      this.#lines = code.split("\n");
    }
    const offset = this.#lines.slice(0, line).reduce((sum, { length }) => sum + length + 1, column);
    const around = [this.#program];
    for (const node of around)
      around.push(...[...childrenOf(node)].filter(({ start, end }) => start <= offset && offset < end));
    return around;
  }
}

const isHarnessObject = (node: AnyNode): boolean =>
  node.type === "ObjectExpression" &&
  node.properties.some((one) => "key" in one && one.key.type === "Identifier" && one.key.name === "observe");
