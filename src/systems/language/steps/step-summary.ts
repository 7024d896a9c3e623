/** Words a step of a program in one line, and finds its place in the source. */

import { basename, isAbsolute } from "node:path";
import type { SourceLine, StepSummarizer, StepSummary } from "../../../modelling/model/step-summary.ts";
import type { CompiledTheorem } from "../compile/compile-theorem.ts";
import type { Value } from "../compile/values.ts";
import { errorAt } from "../syntax/errors.ts";
import {
  type ClientStepOutcome,
  lateRequestArrivalText,
  operationFreeStepOutcome,
  stepRequestText,
} from "./attempts.ts";
import { describeValueChanges, printCallBriefly } from "./brief-values.ts";
import type { StateReadByClaim } from "./call-observer.ts";
import type { ClientState, NextClientAction, TheoremClient } from "./client.ts";

/** An object, by its index, in a plain state. A field is absent where it is not known. */
export type ObjectStateReader = (
  state: object,
  object: number,
) => { readonly committed?: readonly Value[]; readonly uncommitted?: number };

/** A position in the code of a procedure. */
interface CodePosition {
  readonly procedure: string;
  readonly at: number;
}

/** What a client does in a step. */
interface Move extends Omit<StepSummary, "actor" | "effects"> {
  readonly place: CodePosition | undefined;
  /** What is to be said before its changes. */
  readonly notes?: readonly string[];
  /** How its procedure ends, unless the answer of the operation says that. */
  readonly end?: string;
}

/** What a trace keeps of the move that a step has chosen. */
type Taken = Pick<ClientStepOutcome, "text" | "brief">;

/** The search keeps no more of a move than its text, so the move is found again among the intents of the clients. */
export function programStepSummarizer(
  theorem: CompiledTheorem,
  clients: readonly TheoremClient[],
  objectIn: ObjectStateReader,
): StepSummarizer {
  return (before, { label, after }) => {
    const taken = label.choice.move as Taken | undefined;
    const commits = commitWords(theorem, objectIn, [before, after]);
    for (const client of clients) {
      const actor = `c${client.me}`;
      const [was, is] = [before, after].map((state) => (state as StateReadByClaim).clients[actor]!);
      const move = moveOf(theorem, client, taken, [was!, is!]);
      if (move === undefined) continue;
      const { place, notes = [], end, ...told } = move;
      const source = place && sourceAt(theorem, place);
      const won = told.cause === undefined ? ["its pull succeeds"] : [];
      const effects = [
        ...won,
        ...notes,
        ...commits,
        ...variableWords(theorem, was!, is!),
        ...(end ? [end] : []),
      ];
      return { summary: { actor, ...told, effects }, ...(source && { source }) };
    }
    return { summary: { effects: commits } };
  };
}

/** @param taken `undefined` for a step of a protocol  @returns `undefined` if the client takes no part */
function moveOf(
  theorem: CompiledTheorem,
  client: TheoremClient,
  taken: Taken | undefined,
  [before, after]: readonly [ClientState, ClientState],
): Move | undefined {
  const place = before.kind === "calling" ? before : undefined;
  if (after.kind === "crashed" && before.kind !== "crashed") return { cause: "crashes", place };
  // A step of the protocol moves a client only by letting it win an election.
  if (taken === undefined) return JSON.stringify(before) === JSON.stringify(after) ? undefined : { place };
  const text = taken.text();
  const arrival = client.arrivals(before).find((one) => text.startsWith(lateRequestArrivalText(client, one)));
  if (arrival !== undefined) {
    const { request } = arrival;
    return {
      cause: client.operationText(request, printCallBriefly),
      place: undefined,
      notes: taken.brief!().answer,
    };
  }
  for (const intent of client.intents(before)) {
    if (intent.kind === "operation") {
      const asked = stepRequestText(client, intent);
      if (text.startsWith(`${asked} `))
        return operationOf(theorem, client, intent, text.slice(asked.length), taken);
    } else if (intent.kind === "call" && operationFreeStepOutcome(client, intent).text() === text) {
      const cause = `calls ${text.slice(`c${client.me}: `.length)}`;
      const { procedure, arguments: given } = intent.began;
      return {
        cause,
        place: { procedure, at: 0 },
        ...(after.kind === "calling" && { call: printCallBriefly(procedure, given) }),
      };
    }
  }
  return undefined;
}

const ANSWERS = " = ";

/** @param outcome what the move's text says after the operation */
function operationOf(
  { application }: CompiledTheorem,
  client: TheoremClient,
  intent: NextClientAction & { kind: "operation" },
  outcome: string,
  taken: Taken,
): Move {
  const { began, request, from } = intent;
  const asked = client.operationText(request, printCallBriefly);
  const common = { place: from, ...(began && { call: printCallBriefly(began.procedure, began.arguments) }) };
  if (!outcome.startsWith(ANSWERS)) return { ...common, cause: asked + outcome };
  const answer = answerWords(outcome.slice(ANSWERS.length));
  const failed = answer.startsWith("FAIL") ? client.sending(intent)?.request : undefined;
  const { answer: brief, end } = taken.brief?.() ?? {};
  const operation = {
    kind: request.kind,
    object: application.objects[request.object]!.name,
    answer,
    ...(brief && { brief }),
    ...(failed && { request: client.operationText(failed, printCallBriefly) }),
  };
  return { ...common, cause: asked, operation, ...(end && { end }) };
}

/** Stored traces replay by their labels, so these keep a count that reads like a value. */
const answerWords = (answer: string): string =>
  answer.replace(/, with (\d+|others) before it/, (_, count: string) =>
    count === "others"
      ? ", which also commits earlier calls"
      : `, which also commits ${count} earlier call${count === "1" ? "" : "s"}`,
  );

function sourceAt({ application }: CompiledTheorem, { procedure, at }: CodePosition): SourceLine | undefined {
  const { instructions } = application.procedures.get(procedure)!;
  const written = instructions.slice(at).find((instruction) => instruction.kind !== "jump");
  if (written === undefined) return undefined;
  const { file, line, sourceLine } = errorAt(application.source, written.span, "");
  // A trace is passed on, and must not tell the folders of its machine.
  return { file: isAbsolute(file) ? basename(file) : file, line, text: sourceLine.trim() };
}

/** The committed fields that change. A field has the name of its object only over a protocol, whose steps name none. */
function commitWords(
  { application, protocol }: CompiledTheorem,
  objectIn: ObjectStateReader,
  [before, after]: readonly [object, object],
): string[] {
  return application.objects.flatMap(({ name, type }, i) => {
    const { committed, uncommitted = 0 } = objectIn(after, i);
    const fields = type.fields.map((field) => (protocol === undefined ? field : `${name}.${field}`));
    const changes = changesIn(fields, objectIn(before, i).committed, committed);
    return changes.length > 0 && uncommitted > 0 ? [...changes, `${uncommitted} more uncommitted`] : changes;
  });
}

/** The client's own variables that change, such as those that a claim reads. */
function variableWords({ application }: CompiledTheorem, before: ClientState, after: ClientState): string[] {
  const names = application.variables.map(({ name }) => name);
  const [was, is] = [before, after].map((state) =>
    state.kind === "calling" ? state.frame : state.variables,
  );
  return changesIn(names, was, is);
}

/** Hidden variables are left out, and those that a finished client has forgotten. */
function changesIn(
  names: readonly string[],
  before: readonly Value[] = [],
  after: readonly Value[] = [],
): string[] {
  return names.flatMap((name, i) => {
    const [was, is] = [before[i], after[i]];
    return name.startsWith("#") || was === undefined || is === undefined
      ? []
      : describeValueChanges(name, [was, is]);
  });
}
