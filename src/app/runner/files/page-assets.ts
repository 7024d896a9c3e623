/** Loads the script and the style sheet of an HTML page, each as one bundled text. */

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { buildWithEsbuild } from "../../../modelling/model/bundling/bundler.ts";

export interface PageAssets {
  readonly script: string;
  readonly style: string;
}

const client = new URL("../../../reports/page/client/", import.meta.url);
const styles = new URL("../../../../../src/reports/page/client/", import.meta.url);

/** @param script which of the pages' scripts. */
export async function pageAssets(script: "trace-page" | "explorer-page"): Promise<PageAssets> {
  const code = new URL(`${script}.js`, client);
  const style = new URL("page.css", client);
  // In `lib` they are bundled already: after a large search there may be no memory left to start the bundler.
  if (existsSync(style))
    return { script: await readFile(code, "utf8"), style: await readFile(style, "utf8") };
  return { script: await bundleAsset(code), style: await bundleAsset(new URL("page.css", styles)) };
}

/** Bundles a script or a style sheet with its imports. */
export async function bundleAsset(entry: URL): Promise<string> {
  const { outputFiles } = await buildWithEsbuild({
    entryPoints: [fileURLToPath(entry)],
    write: false,
    bundle: true,
    minify: true,
    format: "iife",
    target: "es2023",
    // The result is inlined in HTML.
    supported: { "inline-script": false },
    legalComments: "none",
    logLevel: "silent",
  });
  return outputFiles[0]!.text.trim();
}
