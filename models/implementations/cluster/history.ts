/** What clients called and were answered, as `muchado linearize` reads it. */

import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ProgramCall, ProgramClient, RunnableProgram } from "../../../src/systems/language/load.ts";

/** Models are built into `dist/models`; the command stands beside `dist`. */
const muchado = fileURLToPath(new URL("../../../../bin/muchado.js", import.meta.url));

/** What clients run, and what their calls are compared with. */
export interface Subject {
  /** It is to implement an ADO. */
  readonly program: RunnableProgram;
  /** The file that it stands in. */
  readonly source: string;
}

export class History {
  readonly #subject: Subject;
  readonly #events: object[] = [];
  /** Calls that returned, and calls that gave up. */
  answered = 0;
  givenUp = 0;

  constructor(subject: Subject) {
    this.#subject = subject;
  }

  /** Has a client make a call, and records it. One that rejects stays without an end.  @returns whether it returned */
  async record(process: number, client: ProgramClient, call: ProgramCall): Promise<boolean> {
    const { procedure: f, arguments: given } = call;
    this.#add({ process, type: "invoke", f, value: given.length === 1 ? given[0] : given });
    const value = await client.call(call);
    if (value === undefined) {
      this.#add({ process, type: "info", f });
      this.givenUp++;
    } else {
      this.#add({ process, type: "ok", f, value });
      this.answered++;
    }
    return value !== undefined;
  }

  #add(event: { readonly f: string; readonly [field: string]: unknown }): void {
    if (this.#subject.program.specification!.methods.includes(event.f)) this.#events.push(event);
  }

  /** Writes the history, and has `muchado linearize` say what it thinks of it: 0 for *linearizable*, 1 for *not linearizable*. */
  judge(file: string): number {
    const { program, source } = this.#subject;
    writeFileSync(file, this.#events.map((event) => `${JSON.stringify(event)}\n`).join(""));
    const words = [muchado, "linearize", file, "--spec", `${source}:${program.specification!.name}`];
    return spawnSync(process.execPath, words, { stdio: "inherit" }).status ?? 70;
  }
}
