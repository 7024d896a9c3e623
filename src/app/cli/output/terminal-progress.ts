/** Shows progress on stderr: one line that is overwritten on a terminal, and otherwise a new line at intervals. */

import type { WriteStream } from "node:tty";
import {
  countProgressSentence,
  progressLine,
  progressSentence,
  stageProgressSentence,
} from "../../../reports/runs/progress-line.ts";
import { ProgressRateEstimator } from "../../../reports/runs/progress-rate.ts";
import { escapeUnprintable } from "../../../reports/text/printable.ts";
import type { ProgressDisplay, ProgressLine } from "../../runner/run/progress.ts";
import { setProgressLineEraser } from "./streams.ts";

const SECONDS_BETWEEN_LINES = 10;
const DEFAULT_WIDTH = 80;
const ERASE_LINE = "\r\x1b[2K";

export class TerminalProgress implements ProgressDisplay {
  readonly #stream: WriteStream;
  readonly #isQuiet: boolean;
  /** Oldest first. Only the oldest is shown. */
  readonly #lines: ProgressLine[] = [];
  #isShown = false;

  constructor(stream: WriteStream, isQuiet: boolean) {
    this.#stream = stream;
    this.#isQuiet = isQuiet;
    setProgressLineEraser(() => this.#clear());
  }

  begin(title: string): ProgressLine {
    const pace = new ProgressRateEstimator();
    let nextLine = SECONDS_BETWEEN_LINES;
    const write = (seconds: number, line: (width: number) => string, sentence: () => string): void => {
      if (this.#isQuiet || this.#lines[0] !== own) return;
      if (this.#stream.isTTY && process.env.TERM !== "dumb") {
        const width = (this.#stream.columns || DEFAULT_WIDTH) - 1;
        this.#stream.write(ERASE_LINE + line(width));
        this.#isShown = true;
      } else if (seconds >= nextLine) {
        this.#stream.write(`${sentence()}\n`);
        nextLine = seconds + SECONDS_BETWEEN_LINES;
      }
    };
    const own: ProgressLine = {
      show(progress, seconds) {
        pace.add(progress, seconds);
        write(
          seconds,
          (width) => progressLine(title, progress, pace, width),
          () => progressSentence(title, progress, pace),
        );
      },
      showCount(number, noun, seconds, workers) {
        const sentence = (): string => countProgressSentence(title, number, noun, seconds, workers);
        write(seconds, (width) => sentence().slice(0, width), sentence);
      },
      showStage(text, seconds) {
        const sentence = (): string => stageProgressSentence(title, text, seconds);
        write(seconds, (width) => sentence().slice(0, width), sentence);
      },
      tell: (text) => {
        if (this.#isQuiet) return;
        this.#clear();
        this.#stream.write(`${escapeUnprintable(`${title}: ${text}`)}\n`);
      },
      end: () => this.#end(own),
    };
    this.#lines.push(own);
    return own;
  }

  #end(line: ProgressLine): void {
    this.#clear();
    this.#lines.splice(this.#lines.indexOf(line), 1);
  }

  #clear(): void {
    if (this.#isShown) this.#stream.write(ERASE_LINE);
    this.#isShown = false;
  }
}
