/** The panel below the last step, for a reason that goes on to tell what happens from there. */

import { h } from "./dom.ts";
import { indentedLinesElement } from "./step-panel.ts";
import type { DisplayedPath } from "./story.ts";

export class ViolationAftermathPanel {
  readonly element = h("section", { class: "sequel", tabindex: 0, "aria-labelledby": "sequel-title" });

  show(story: DisplayedPath): void {
    const sequel = story.markAt(story.length)?.sequel ?? [];
    this.element.hidden = sequel.length === 0;
    this.element.replaceChildren(
      h("h2", { id: "sequel-title" }, `After step ${story.length}`),
      indentedLinesElement(sequel),
    );
  }
}
