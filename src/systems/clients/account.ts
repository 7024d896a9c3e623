/** Counts how calls end during a search, and words what a complete search has left out. */

import { verdictRemarkText } from "../../base/explanations/remarks.ts";
import { getOrCreate } from "../../base/get-or-create.ts";
import type { ModelRunRemarks } from "../../modelling/model/model.ts";
import { hasSucceeded } from "./properties.ts";
import { FAILURE_KINDS, type FailureKind } from "./services/service.ts";
import type { ClientStep } from "./steps/client-steps.ts";
import type { ClientHistories } from "./steps/histories.ts";
import type { ClientState } from "./steps/state.ts";
import { type ClientStepWriter, fileNameInReports } from "./steps/step-text.ts";

/** A note is the JSON of one of these. */
type Note =
  ["returns", operation: string] | ["throws", operation: string, error: string] | ["cut", where: string];

export interface ClientRunFacts {
  /** The operations of the workload. */
  readonly operations: readonly string[];
  readonly failures: readonly FailureKind[];
  /** The bound `requests`. */
  readonly requests: number;
}

export class ClientAccount {
  readonly #histories: ClientHistories;
  readonly #writer: ClientStepWriter;
  readonly #notes = new WeakMap<ClientState, readonly string[]>();
  /** By an operation and the request at which it is cut off. Finding a place takes a slow replay. */
  readonly #cuts = new Map<string, string>();

  constructor(histories: ClientHistories, writer: ClientStepWriter) {
    this.#histories = histories;
    this.#writer = writer;
  }

  notesOn({ after, client }: ClientStep): readonly string[] {
    if (client === undefined) return [];
    const actor = after.clients[client]!;
    return getOrCreate(this.#notes, actor, () => this.#notesOn(actor).map((note) => JSON.stringify(note)));
  }

  #notesOn(client: ClientState): Note[] {
    const call = client.calls.at(-1)!;
    if (client.cutAt !== undefined) return [["cut", this.#placeOfCut(client, client.cutAt)]];
    if (hasSucceeded(call)) return [["returns", call.operation]];
    return call.result && "error" in call.result ? [["throws", call.operation, call.result.error]] : [];
  }

  #placeOfCut({ history, calls, requests }: ClientState, id: number): string {
    const { operation } = calls.at(-1)!;
    const request = requests.find((one) => one.id === id);
    return getOrCreate(this.#cuts, `${operation} ${request && this.#writer.requestText(request)}`, () => {
      const place = this.#histories.placeOf(history, id);
      return place === undefined
        ? operation
        : `${operation} at ${fileNameInReports(place.file)}:${place.line}`;
    });
  }

  /** @param told how many steps had each note */
  remarks(
    told: { readonly [note: string]: number },
    { operations, failures, requests }: ClientRunFacts,
  ): ModelRunRemarks {
    const byCount = Object.keys(told).filter((note) => note !== "" && told[note]! > 0);
    const notes = byCount
      .sort((a, b) => told[b]! - told[a]! || (a < b ? -1 : 1))
      .map((note): Note => JSON.parse(note));
    const cuts = notes.flatMap(([kind, where]) => (kind === "cut" ? where : [])).sort();
    const failing = operations.filter(
      (one) => !notes.some(([kind, name]) => kind === "returns" && name === one),
    );
    const doubts = failing.map((name) => {
      const error = notes.find((note) => note[0] === "throws" && note[1] === name)?.[2];
      return verdictRemarkText("never-succeeds", {
        name,
        why: error === undefined ? "" : `; most often it throws ${error}`,
      });
    });
    const isVacuous = failing.length === operations.length;
    return {
      vacuous: isVacuous ? doubts : [],
      ...(cuts.length > 0 && { usedUp: ["requests"] }),
      remarks: [
        ...(cuts.length > 0
          ? [verdictRemarkText("cut-calls", { most: requests, names: cuts.join(", ") })]
          : []),
        ...(failures.length < FAILURE_KINDS.length
          ? [verdictRemarkText("some-failures", { names: failures.join(" or ") })]
          : []),
        ...(isVacuous ? [] : doubts),
      ],
    };
  }
}
