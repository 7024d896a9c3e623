/** The state machine of a client that runs a theorem's workload. */

import { getOrCreate } from "../../../base/get-or-create.ts";
import type { RemainingClientRights } from "../../../specifications/ado/condensed.ts";
import type { CompiledCall, CompiledTheorem } from "../compile/compile-theorem.ts";
import {
  type ControlFlowGraph,
  directSubterms,
  sendsRequest,
  type Term,
} from "../compile/control-flow-graph.ts";
import {
  analyzeObjectUses,
  concatenateObjectUses,
  type ObjectUseBeforeNextPull,
  unionOfObjectUses,
} from "../compile/ownership.ts";
import {
  beginCall,
  type InterpreterStopPoint,
  nextOperationRequest,
  type OperationRequest,
  type RuntimeError,
  resumeCall,
} from "../compile/run-procedure.ts";
import { failValue, printValue, unitValue, type Value } from "../compile/values.ts";
import { errorAt, formatError } from "../syntax/errors.ts";
import {
  addLateRequests,
  type InvokeRequest,
  invocationOfLateRequest,
  lateRequestOf,
  type StateWithLateRequests,
} from "./late-requests.ts";
import { valueChangeEventNames } from "./readings.ts";

/** The state of a client, as plain and canonical data. `call` counts the finished calls. */
export type ClientState = ClientPosition & StateWithLateRequests;

type ClientPosition =
  | { readonly kind: "idle"; readonly call: number; readonly variables: readonly Value[] }
  | {
      readonly kind: "calling";
      readonly call: number;
      readonly procedure: string;
      /** The index of the instruction with the next operation. */
      readonly at: number;
      readonly frame: readonly Value[];
    }
  | { readonly kind: "crashed"; readonly variables: readonly Value[] };

/** The result of a client's local computation: its new state, with the result if its call ended; or an error. */
export type LocalComputationResult =
  | {
      readonly kind: "moved";
      readonly state: ClientState;
      readonly ended?: Value;
      /** The events for the variables that changed. Only a claim with a predicate needs them. */
      readonly changes: readonly string[];
    }
  | { readonly kind: "broken"; readonly message: string };

/** What a client can do next: an operation, which may be the first of a new call, or a step that begins a call without one. */
export type NextClientAction =
  | {
      readonly kind: "operation";
      readonly began?: CompiledCall;
      readonly request: OperationRequest;
      readonly from: ClientState & { kind: "calling" };
    }
  | {
      readonly kind: "call";
      readonly call: number;
      readonly began: CompiledCall;
      readonly progress: LocalComputationResult;
    }
  /** The program has an error before its next operation, in a new call or in the current one. */
  | { readonly kind: "broken"; readonly message: string; readonly began?: CompiledCall };

/** A late request that can arrive. `state` is that of its client afterwards. */
export interface LateRequestArrival {
  readonly kind: "arrival";
  readonly request: InvokeRequest;
  readonly state: ClientState;
}

/** An attempt whose request stays on its way. It has no request if the program has an error in the arguments. */
interface Sending {
  readonly request?: InvokeRequest;
  readonly progress: LocalComputationResult;
}

type Waiting = InterpreterStopPoint & { readonly kind: "waiting" };

export interface TheoremClientOptions {
  /** The client's number, from 1. */
  readonly me: number;
  /** Whether a call begins together with its first operation, rather than in a step of its own. */
  readonly beginsLate: boolean;
  /** Whether the claim can read the variables of a client that has finished or crashed. */
  readonly keepsVariables: boolean;
  /** Whether a client can crash after its last call. That matters only if the claim reads a client's status. */
  readonly crashesLate: boolean;
}

/** The clients of a theorem. Their states keep only the differences that its claim can observe. */
export function createTheoremClients(theorem: CompiledTheorem): TheoremClient[] {
  const { claim, workloads } = theorem;
  const isHistory = claim.kind === "implements";
  const asksStatus = (term: Term): boolean =>
    term.kind === "client-status" || directSubterms(term).some(asksStatus);
  const crashesLate = "predicate" in claim && asksStatus(claim.predicate.term);
  return workloads.map(
    (_, i) =>
      new TheoremClient(theorem, {
        me: i + 1,
        beginsLate: isHistory,
        keepsVariables: !isHistory,
        crashesLate,
      }),
  );
}

/** One client of a theorem. Its methods are functions of a {@link ClientState}. */
export class TheoremClient {
  readonly me: number;
  readonly #theorem: CompiledTheorem;
  readonly #workload: CompiledTheorem["workloads"][number];
  readonly #options: TheoremClientOptions;
  /** The names of the variables whose changes are counted: those that a predicate may read. */
  readonly #watched: readonly string[];
  readonly #remainingUses = new WeakMap<ClientState, readonly RemainingClientRights[]>();
  readonly #uses = new Map<string, readonly (readonly ObjectUseBeforeNextPull[])[]>();
  /** For each number of finished calls, how the remaining calls may use each object. */
  readonly #later: readonly (readonly ObjectUseBeforeNextPull[])[];

  constructor(theorem: CompiledTheorem, options: TheoremClientOptions) {
    this.me = options.me;
    this.#theorem = theorem;
    this.#workload = theorem.workloads[options.me - 1]!;
    this.#options = options;
    const { procedures, objects, variables } = theorem.application;
    const names = variables.map(({ name }) => name).filter((name) => !name.startsWith("#"));
    this.#watched = "predicate" in theorem.claim ? names : [];
    for (const [name, code] of procedures) this.#uses.set(name, analyzeObjectUses(code, objects.length));
    this.#later = this.#usesByCall();
  }

  get first(): ClientState {
    const { variables } = this.#theorem.application;
    return this.#idle(
      0,
      variables.map(({ initial }) => initial),
    );
  }

  /** Whether the client will never do anything again. */
  isOver(state: ClientState): boolean {
    return state.kind === "crashed" || (state.kind === "idle" && state.call === this.#workload.length);
  }

  /** Whether the client can crash. A crash that the claim cannot observe is left out. */
  canCrash(state: ClientState): boolean {
    return this.#options.crashesLate ? state.kind !== "crashed" : !this.isOver(state);
  }

  intents(state: ClientState): readonly NextClientAction[] {
    switch (state.kind) {
      case "crashed":
        return [];
      case "calling":
        return [this.#operation(state)];
      case "idle":
        return (this.#workload[state.call] ?? []).map((call) => this.#begin(state, call));
    }
  }

  /** The client's progress after its operation returns `answer`. */
  after({ from }: NextClientAction & { kind: "operation" }, answer: Value): LocalComputationResult {
    const code = this.#code(from.procedure);
    const rest = { kind: "waiting", at: from.at, frame: from.frame } as const;
    return this.#progress(from, from.frame, resumeCall(code, rest, answer, { me: this.me }));
  }

  /** The request that the client sends with this pull, and its progress if no answer comes; `undefined` if it sends none. */
  sending({ from }: NextClientAction & { kind: "operation" }): Sending | undefined {
    const code = this.#code(from.procedure);
    if (!sendsRequest(code.instructions[from.at]!)) return undefined;
    // The client goes through the attempt as if only its push failed, so the request has its arguments and its number.
    const context = { me: this.me };
    const invoking = resumeCall(code, { ...from, kind: "waiting" }, unitValue, context) as Waiting;
    const request = nextOperationRequest(code, invoking, context) as InvokeRequest | RuntimeError;
    if (request.kind === "fault") return { progress: this.#broken(request) };
    const pushing = resumeCall(code, invoking, unitValue, context) as Waiting;
    const sent = addLateRequests(from, [lateRequestOf(request)]);
    return {
      request,
      progress: this.#progress(sent, from.frame, resumeCall(code, pushing, failValue, context)),
    };
  }

  arrivals(state: ClientState): readonly LateRequestArrival[] {
    const { late = [], ...position } = state;
    return late.map((request, i) => ({
      kind: "arrival",
      request: invocationOfLateRequest(request, this.me),
      state: addLateRequests<ClientState>(position, late.toSpliced(i, 1)),
    }));
  }

  crashed(state: ClientState): ClientState {
    const { length } = this.#theorem.application.variables;
    const variables = state.kind === "calling" ? state.frame.slice(0, length) : state.variables;
    return addLateRequests<ClientState>(
      { kind: "crashed", variables: this.#options.keepsVariables ? variables : [] },
      state.late,
    );
  }

  /** For each object, what the client may still do with it before its next pull. */
  remainingUses(state: ClientState): readonly RemainingClientRights[] {
    return getOrCreate(this.#remainingUses, state, () => this.#remainingUsesAt(state));
  }

  #remainingUsesAt(state: ClientState): readonly RemainingClientRights[] {
    if (this.isOver(state)) return this.#theorem.application.objects.map(() => "gone");
    return this.#usesAt(state).map(({ mayInvoke, mayPush }) =>
      mayInvoke ? "invoke" : mayPush ? "push" : "none",
    );
  }

  print(state: ClientState): string {
    const { variables } = this.#theorem.application;
    const own = state.kind === "calling" ? state.frame : state.variables;
    const shown = variables.flatMap(({ name }, i) =>
      name.startsWith("#") || own[i] === undefined ? [] : [`${name} = ${printValue(own[i])}`],
    );
    const late = this.arrivals(state).map(({ request }) => `${this.operationText(request)} on its way`);
    return [this.#positionText(state), ...shown, ...late].join(", ");
  }

  #positionText(state: ClientState): string {
    if (state.kind === "crashed") return "crashed";
    if (state.kind === "idle") return this.isOver(state) ? "done" : "idle";
    const { slots } = this.#code(state.procedure);
    const locals = state.frame.flatMap((value, i) => {
      const text = printValue(value);
      const isShown = i >= this.#theorem.application.variables.length && !slots[i]!.startsWith("#");
      return isShown && text !== "unset" ? [`${slots[i]} = ${text}`] : [];
    });
    const request = this.#request(state);
    const next = request.kind === "fault" ? "" : ` before ${this.operationText(request)}`;
    return `in ${state.procedure}(${locals.join(", ")})${next}`;
  }

  /** An operation as a trace shows it, such as `lk.insert(97, "x")`. */
  operationText(request: OperationRequest, printCall = callText): string {
    const { name } = this.#theorem.application.objects[request.object]!;
    if (request.kind !== "invoke") return `${name}.${request.kind}()`;
    return `${name}.${printCall(request.method, request.arguments)}`;
  }

  #begin(state: ClientState & { kind: "idle" }, call: CompiledCall): NextClientAction {
    const code = this.#code(call.procedure);
    const rest = beginCall(code, state.variables, call.arguments, { me: this.me });
    const from = { ...state, procedure: call.procedure };
    const progress = this.#progress(from, state.variables, rest);
    if (progress.kind === "broken") return { ...progress, began: call };
    if (!this.#options.beginsLate || progress.state.kind !== "calling")
      return { kind: "call", call: state.call, began: call, progress };
    const intent = this.#operation(progress.state);
    return { ...intent, began: call };
  }

  #operation(from: ClientState & { kind: "calling" }): NextClientAction & { kind: "operation" | "broken" } {
    const request = this.#request(from);
    return request.kind === "fault" ? this.#broken(request) : { kind: "operation", request, from };
  }

  #request({ procedure, at, frame }: ClientState & { kind: "calling" }): OperationRequest | RuntimeError {
    return nextOperationRequest(this.#code(procedure), { kind: "waiting", at, frame }, { me: this.me });
  }

  /** Turns the interpreter's result into progress. `before` starts with the earlier values of the client's variables. */
  #progress(
    { call, procedure, late }: Pick<ClientState & { kind: "calling" }, "call" | "procedure" | "late">,
    before: readonly Value[],
    rest: InterpreterStopPoint,
  ): LocalComputationResult {
    switch (rest.kind) {
      case "fault":
        return this.#broken(rest);
      case "waiting": {
        const { at, frame } = rest;
        const state = addLateRequests<ClientState>({ kind: "calling", call, procedure, at, frame }, late);
        return { kind: "moved", state, changes: this.#changes(before, frame) };
      }
      case "returned": {
        const { owned, value } = rest;
        const state = addLateRequests(this.#idle(call + 1, owned), late);
        return { kind: "moved", state, ended: value, changes: this.#changes(before, owned) };
      }
    }
  }

  #changes(before: readonly Value[], after: readonly Value[]): readonly string[] {
    return valueChangeEventNames(this.#watched, before, after);
  }

  #broken(fault: RuntimeError): { readonly kind: "broken"; readonly message: string } {
    return { kind: "broken", message: runtimeErrorText(this.#theorem, fault) };
  }

  #idle(call: number, variables: readonly Value[]): ClientState {
    const isKept = this.#options.keepsVariables || call < this.#workload.length;
    return { kind: "idle", call, variables: isKept ? variables : [] };
  }

  #code(procedure: string): ControlFlowGraph {
    return this.#theorem.application.procedures.get(procedure)!;
  }

  #usesAt(state: ClientState): readonly ObjectUseBeforeNextPull[] {
    if (state.kind !== "calling")
      return this.#later[state.kind === "idle" ? state.call : this.#workload.length]!;
    const later = this.#later[state.call + 1]!;
    return this.#uses
      .get(state.procedure)!
      [state.at]!.map((use, object) => concatenateObjectUses(use, later[object]!));
  }

  #usesByCall(): (readonly ObjectUseBeforeNextPull[])[] {
    const none: ObjectUseBeforeNextPull = { mayInvoke: false, mayPush: false, mayEnd: false };
    let later: readonly ObjectUseBeforeNextPull[] = this.#theorem.application.objects.map(() => none);
    const all = [later];
    for (const alternatives of this.#workload.toReversed()) {
      const next = later;
      later = next.map((use, object) =>
        alternatives
          .map(({ procedure }) => concatenateObjectUses(this.#uses.get(procedure)![0]![object]!, use))
          .reduce(unionOfObjectUses, none),
      );
      all.unshift(later);
    }
    return all;
  }
}

export function callText(name: string, given: readonly Value[]): string {
  return `${name}(${given.map(printValue).join(", ")})`;
}

/** Formats a run-time error of the program, with its place in the source. */
export function runtimeErrorText(
  { application }: CompiledTheorem,
  { span, message, hint }: RuntimeError,
): string {
  return formatError(errorAt(application.source, span, message, hint));
}
