/** Finds the line of the user's own code on whose behalf something happens, however many promises and timers lie between. */

import { createHook, executionAsyncResource } from "node:async_hooks";
import { pathToFileURL } from "node:url";
import { ENGINE_NAMESPACE } from "../../../../modelling/model/bundling/engine-modules.ts";
import { SourceMappedScript } from "../../../../search/explore/calls/source-position.ts";
import { harnessBundlePath } from "../../../nodes/hosts/javascript/setup.ts";
import type { CodePlace } from "../client-host.ts";
import { currentCallSites } from "./callers.ts";
import { type ClientProcessSetup, isFileOfPackage } from "./setup.ts";

/** The middleware of an SDK is a few dozen calls deep. */
const MAX_FRAMES = 100;

/** While it is on, each asynchronous task inherits the place at which it was started. That is slow, so only traces use it. */
export class CodePlaceTracker {
  readonly #setup: ClientProcessSetup;
  readonly #bundle: string;
  readonly #script: SourceMappedScript;
  readonly #places = new WeakMap<object, CodePlace | undefined>();
  readonly hook = createHook({
    init: (_id, _type, _trigger, task) => this.#places.set(task, this.current()),
  });

  constructor(setup: ClientProcessSetup) {
    this.#setup = setup;
    this.#bundle = harnessBundlePath(setup);
    this.#script = new SourceMappedScript(
      pathToFileURL(setup.code),
      pathToFileURL(`${this.#bundle}.map`).href,
    );
  }

  current(): CodePlace | undefined {
    for (const site of currentCallSites(MAX_FRAMES)) {
      if (site.getFileName() !== this.#bundle) continue;
      const found = this.#script.sourceOf(site.getLineNumber()! - 1, site.getColumnNumber()! - 1);
      const isOwn =
        found && !isFileOfPackage(found.file, this.#setup) && !found.file.includes(`${ENGINE_NAMESPACE}:`);
      if (isOwn) return { file: found.file, line: found.line + 1 };
    }
    return this.#places.get(executionAsyncResource());
  }
}
