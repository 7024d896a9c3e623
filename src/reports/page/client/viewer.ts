/** Combines the diagram, the panels and the controls of one story, and keeps them at the same step. */

import { AbstractStatePanel } from "./abstract-panel.ts";
import { SpaceTimeDiagram } from "./diagram.ts";
import { h } from "./dom.ts";
import { NodesPanel } from "./nodes-panel.ts";
import { TracePlaybackControls } from "./player.ts";
import { ViolationAftermathPanel } from "./sequel-panel.ts";
import { StatePanel } from "./state-panel.ts";
import { StepPanel } from "./step-panel.ts";
import type { DisplayedPath } from "./story.ts";

export interface TraceViewerOptions {
  /** Shown below the current step. */
  readonly beside?: HTMLElement;
  /** Called whenever a step is selected. */
  onSelect?(step: number): void;
}

export class TraceViewer {
  /** The main element, with the diagram and the panels. */
  readonly main: HTMLElement;
  /** The slider and its buttons. */
  readonly player: HTMLElement;
  readonly #diagram: SpaceTimeDiagram;
  readonly #step = new StepPanel();
  readonly #sequel = new ViolationAftermathPanel();
  readonly #nodes = new NodesPanel();
  readonly #abstract = new AbstractStatePanel();
  readonly #state = new StatePanel();
  readonly #player: TracePlaybackControls;
  readonly #options: TraceViewerOptions;
  #story: DisplayedPath | undefined;

  constructor(options: TraceViewerOptions = {}) {
    this.#options = options;
    const select = (step: number): void => this.select(step);
    this.#diagram = new SpaceTimeDiagram(select);
    this.#player = new TracePlaybackControls(select);
    this.player = this.#player.element;
    this.main = h(
      "main",
      {},
      this.#diagram.element,
      this.#sequel.element,
      h(
        "div",
        { class: "details" },
        this.#step.element,
        ...(options.beside ? [options.beside] : []),
        this.#nodes.element,
        this.#abstract.element,
        this.#state.element,
      ),
    );
  }

  show(story: DisplayedPath, at: number): void {
    this.#story = story;
    this.#sequel.show(story);
    this.#diagram.show(story);
    this.select(at);
  }

  select(step: number): void {
    const story = this.#story;
    if (story === undefined) return;
    this.#diagram.select(step);
    this.#player.show(story, step);
    this.#step.show(story, step);
    this.#nodes.show(story, step);
    this.#abstract.show(story, step);
    this.#state.show(story, step);
    this.#options.onSelect?.(step);
  }
}
