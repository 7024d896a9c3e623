/** Words the steps and states of clients, for labels and traces. */

import { basename, isAbsolute } from "node:path";
import { displayPath } from "../../../modelling/model/stack.ts";
import type { SourceLine, StepSummary } from "../../../modelling/model/step-summary.ts";
import { hasSameJsonText } from "../../../modelling/schema/plain/same.ts";
import { printJson } from "../../nodes/calls/print-json.ts";
import { ABORTED } from "../hosts/client.ts";
import type { CallResult, CodePlace } from "../hosts/client-host.ts";
import type { ClientStep } from "./client-steps.ts";
import type { ClientHistories } from "./histories.ts";
import type { NamedService } from "./service-effects.ts";
import {
  type AddressedRequest,
  type ClientCall,
  type ClientState,
  type ClientSystemState,
  pendingCallOf,
} from "./state.ts";

const FAILURE_WORDS = {
  cut: "connection cut",
  error: "server error",
  timeout: "timeout",
  conflict: "conflict",
};

export class ClientStepWriter {
  readonly #services: readonly NamedService[];
  readonly #histories: ClientHistories;
  readonly #textOf: (file: string) => string;

  /** @param textOf gives the text that clients run for a file */
  constructor(
    services: readonly NamedService[],
    histories: ClientHistories,
    textOf: (file: string) => string,
  ) {
    this.#textOf = textOf;
    this.#services = services;
    this.#histories = histories;
  }

  /** Tells a step from the others of its action. It has no line number, so that a trace still replays after an edit. */
  label({ kind, after, client, request, reply, isHeld, how, milliseconds }: ClientStep): string {
    const actor = client === undefined ? undefined : after.clients[client]!;
    const parts = [
      kind === "call" && callText(actor!.calls.at(-1)!),
      request && this.requestText(request),
      kind === "stale" && this.#replyText(request!, reply!),
      isHeld && "reply delayed",
      how && FAILURE_WORDS[how],
      milliseconds && durationText(milliseconds),
    ];
    return [actor && `c${actor.id}`, parts.filter(Boolean).join(", ")].filter(Boolean).join(": ");
  }

  summarize(before: ClientSystemState, step: ClientStep): { summary: StepSummary; source?: SourceLine } {
    const { client, after } = step;
    const earlier = client === undefined ? undefined : before.clients[client]!;
    const id = step.kind === "timer" ? earlier!.timers[0]!.id : step.request?.id;
    const place = earlier && id !== undefined ? this.#histories.placeOf(earlier.history, id) : undefined;
    const effects = [
      ...this.#fateOf(step),
      ...this.#changesOfServices(before, after),
      ...(earlier ? changesOfClient(earlier, after.clients[client!]!) : []),
    ];
    const summary = {
      ...(earlier && { actor: `c${earlier.id}` }),
      cause: this.#causeOf(step, earlier),
      effects,
    };
    return { summary, ...(place && { source: sourceLineAt(place, this.#textOf(place.file)) }) };
  }

  requestText({ service, request }: AddressedRequest): string {
    const { name, service: own } = this.#services[service]!;
    return (request.kind === "call" ? `${name}.` : "") + own.requestText(request);
  }

  /** What a client is doing, as in `in pay(1); sent PutItem records 1`. */
  clientText(client: ClientState): string {
    const { calls, requests, timers, notes, isDown, cutAt } = client;
    const pending = pendingCallOf(client);
    return (
      [
        ...(isDown ? ["down"] : []),
        ...(cutAt === undefined ? [] : ["cut off"]),
        ...calls.flatMap((call) => (call.result ? `${callText(call)} ${resultText(call.result)}` : [])),
        ...(pending ? [`in ${callText(pending)}`] : []),
        ...requests.map((one) => `${one.reply ? "awaits the reply to" : "sent"} ${this.requestText(one)}`),
        ...timers.map(({ left }) => `timer in ${durationText(left)}`),
        ...Object.entries(notes).map(([name, value]) => `${name} ${printJson(value)}`),
      ].join("; ") || "idle"
    );
  }

  #replyText({ service, request }: AddressedRequest, reply: NonNullable<ClientStep["reply"]>): string {
    return this.#services[service]!.service.replyText(request, reply);
  }

  #causeOf(
    { kind, after, client, request, milliseconds }: ClientStep,
    actor: ClientState | undefined,
  ): string {
    if (kind === "call") return `calls ${callText(after.clients[client!]!.calls.at(-1)!)}`;
    if (kind === "crash") return "crashes";
    if (kind === "timer") return `timer of ${durationText(actor!.timers[0]!.delay)}`;
    if (request === undefined) return `${durationText(milliseconds!)} pass`;
    const text = this.requestText(request);
    if (kind === "arrive") return `late ${text} arrives`;
    return request.reply ? `reply to ${text}` : text + (request.isRetry ? ", retried" : "");
  }

  /** What becomes of the step's request. */
  #fateOf({ kind, request, reply, isHeld, how }: ClientStep): string[] {
    const answer = reply && this.#replyText(request!, reply);
    const failure = how && FAILURE_WORDS[how];
    switch (kind) {
      case "fails":
      case "unreachable":
        return [answer ?? `fails (${failure})`];
      case "outage":
        return [`fails (${failure}), and an outage begins`];
      case "lost":
        return [`${answer}, but the reply is lost (${failure})`];
      case "late":
        return [`fails (${failure}), but is still on its way`];
      case "stale":
        return [`${answer}, which is stale`];
      case "slow":
        return ["requests and clients are held up"];
      default:
        return answer === undefined ? [] : [isHeld ? `${answer}, and the reply is on its way` : answer];
    }
  }

  #changesOfServices(before: ClientSystemState, after: ClientSystemState): string[] {
    return this.#services.flatMap(({ service }, i) => {
      const [old, fresh] = [before, after].map(
        ({ services }) => new Map(Object.entries(service.parts(services[i]!.current))),
      );
      return [
        ...[...fresh!].flatMap(([name, text]) => (old!.get(name) === text ? [] : `${name} = ${text}`)),
        ...[...old!.keys()].flatMap((name) => (fresh!.has(name) ? [] : `deletes ${name}`)),
      ];
    });
  }
}

function changesOfClient(before: ClientState, after: ClientState): string[] {
  const names = [...new Set([...Object.keys(before.notes), ...Object.keys(after.notes)])];
  const noted = names.filter(
    (name) => !hasSameJsonText(before.notes[name] ?? null, after.notes[name] ?? null),
  );
  const call = after.calls.at(-1);
  const hasEnded = call?.result !== undefined && !hasSameJsonText(before.calls, after.calls);
  return [
    ...noted.map((name) => `notes ${name} = ${printJson(after.notes[name] ?? null)}`),
    ...(hasEnded ? [`${call.operation} ${resultText(call.result!)}`] : []),
    ...(after.failure === undefined ? [] : [after.failure]),
    ...(after.cutAt === undefined ? [] : ["is cut off"]),
  ];
}

export const callText = ({ operation, args }: ClientCall): string =>
  `${operation}(${args.map(printJson).join(", ")})`;

function resultText(result: CallResult): string {
  if ("error" in result) return `throws ${result.error}`;
  if (result.value === ABORTED) return "aborts";
  return result.value === null ? "returns" : `returns ${printJson(result.value)}`;
}

export const durationText = (milliseconds: number): string =>
  milliseconds < 1000 ? `${milliseconds} ms` : `${milliseconds / 1000} s`;

/** `pay.ts`, or a longer path from the working directory. */
export function fileNameInReports(file: string): string {
  const path = displayPath(file);
  return isAbsolute(path) ? basename(file) : path.replaceAll("\\", "/");
}

function sourceLineAt({ file, line }: CodePlace, whole: string): SourceLine {
  const text = whole.split(/\r\n?|\n/)[line - 1] ?? "";
  return { file: fileNameInReports(file), line, text: text.trim() };
}
