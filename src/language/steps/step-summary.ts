/** Words a step of a program in one line, and finds its place in the source. */

import { basename, isAbsolute } from "node:path";
import type { SourceLine, StepSummary, Summarize } from "../../model/step-summary.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import { printValue, type Value } from "../compile/values.ts";
import { errorAt } from "../syntax/errors.ts";
import { askedText, callAttempt } from "./attempts.ts";
import { type Client, type ClientState, callText, type Intent } from "./client.ts";
import type { Observed } from "./observer.ts";

/** An object, by its index, in a plain state. A field is absent where it is not known. */
export type ObjectIn = (
  state: object,
  object: number,
) => { readonly committed?: readonly Value[]; readonly uncommitted?: number };

/** A position in the code of a procedure. */
interface Place {
  readonly procedure: string;
  readonly at: number;
}

/** What a client does in a step. */
interface Move extends Omit<StepSummary, "actor" | "effects"> {
  readonly place: Place | undefined;
}

/** The search keeps no more of a move than its text, so the move is found again among the intents of the clients. */
export function programSummarizer(
  theorem: CompiledTheorem,
  clients: readonly Client[],
  objectIn: ObjectIn,
): Summarize {
  return (before, { label, after }) => {
    const text = (label.choice.move as { text(): string } | undefined)?.text();
    const commits = commitWords(theorem, objectIn, before, after);
    for (const client of clients) {
      const actor = `c${client.me}`;
      const [was, is] = [before, after].map((state) => (state as Observed).clients[actor]!);
      const move = moveOf(theorem, client, text, [was!, is!]);
      if (move === undefined) continue;
      const { place, ...told } = move;
      const source = place && sourceAt(theorem, place);
      const won = told.cause === undefined ? ["its pull succeeds"] : [];
      const effects = [...won, ...commits, ...variableWords(theorem, was!, is!)];
      return { summary: { actor, ...told, effects }, ...(source && { source }) };
    }
    return { summary: { effects: commits } };
  };
}

/** @param text that of the step's move; `undefined` for a step of a protocol  @returns `undefined` if the client takes no part */
function moveOf(
  theorem: CompiledTheorem,
  client: Client,
  text: string | undefined,
  [before, after]: readonly [ClientState, ClientState],
): Move | undefined {
  const place = before.kind === "calling" ? before : undefined;
  if (after.kind === "crashed" && before.kind !== "crashed") return { cause: "crashes", place };
  // A step of the protocol moves a client only by letting it win an election.
  if (text === undefined) return JSON.stringify(before) === JSON.stringify(after) ? undefined : { place };
  for (const intent of client.intents(before)) {
    if (intent.kind === "operation") {
      const asked = askedText(client, intent);
      if (text.startsWith(`${asked} `)) return operationOf(theorem, client, intent, text.slice(asked.length));
    } else if (intent.kind === "call" && callAttempt(client, intent).text() === text) {
      const cause = `calls ${text.slice(`c${client.me}: `.length)}`;
      return { cause, place: { procedure: intent.began.procedure, at: 0 } };
    }
  }
  return undefined;
}

const ANSWERS = " = ";

/** @param outcome what the move's text says after the operation */
function operationOf(
  { application }: CompiledTheorem,
  client: Client,
  { began, request, from }: Intent & { kind: "operation" },
  outcome: string,
): Move {
  const asked = client.operationText(request);
  const common = { place: from, ...(began && { call: callText(began.procedure, began.arguments) }) };
  if (!outcome.startsWith(ANSWERS)) return { ...common, cause: asked + outcome };
  const object = application.objects[request.object]!.name;
  const operation = { kind: request.kind, object, answer: answerWords(outcome.slice(ANSWERS.length)) };
  return { ...common, cause: asked, operation };
}

/** Stored traces replay by their labels, so these keep a count that reads like a value. */
const answerWords = (answer: string): string =>
  answer.replace(/, with (\d+|others) before it/, (_, count: string) =>
    count === "others"
      ? ", which also commits earlier calls"
      : `, which also commits ${count} earlier call${count === "1" ? "" : "s"}`,
  );

function sourceAt({ application }: CompiledTheorem, { procedure, at }: Place): SourceLine | undefined {
  const { instructions } = application.procedures.get(procedure)!;
  const written = instructions.slice(at).find((instruction) => instruction.kind !== "jump");
  if (written === undefined) return undefined;
  const { file, line, sourceLine } = errorAt(application.source, written.span, "");
  // A trace is passed on, and must not tell the folders of its machine.
  return { file: isAbsolute(file) ? basename(file) : file, line, text: sourceLine.trim() };
}

/** `a commits balance = 1` for each object whose committed state changes. */
function commitWords(
  { application }: CompiledTheorem,
  objectIn: ObjectIn,
  before: object,
  after: object,
): string[] {
  return application.objects.flatMap(({ name, type }, i) => {
    const { committed, uncommitted = 0 } = objectIn(after, i);
    const changes = assignments(type.fields, objectIn(before, i).committed, committed);
    const rest = uncommitted === 0 ? "" : ` (${uncommitted} more uncommitted)`;
    return changes.length === 0 ? [] : [`${name} commits ${changes.join(", ")}${rest}`];
  });
}

/** The client's own variables that change, such as those that a claim reads. */
function variableWords({ application }: CompiledTheorem, before: ClientState, after: ClientState): string[] {
  const names = application.variables.map(({ name }) => name);
  const [was, is] = [before, after].map((state) =>
    state.kind === "calling" ? state.frame : state.variables,
  );
  return assignments(names, was, is);
}

/** `name = value` for each value that differs. Hidden variables are left out, and those that a finished client has forgotten. */
function assignments(
  names: readonly string[],
  before: readonly Value[] = [],
  after: readonly Value[] = [],
): string[] {
  return names.flatMap((name, i) => {
    const [was, is] = [before[i], after[i]].map((value) => (value === undefined ? value : printValue(value)));
    return name.startsWith("#") || is === undefined || is === was ? [] : [`${name} = ${is}`];
  });
}
