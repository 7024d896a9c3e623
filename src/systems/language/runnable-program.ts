/** From a theorem to a system: the application that it speaks of, run by clients on objects that are replicated logs. */

import { canonicalText, type Value as Recorded } from "../../specifications/history/operations/value.ts";
import { actsOnlyOnPushAnswers, type CompiledTheorem } from "./compile/compile-theorem.ts";
import { beginCall, nextOperationRequest, type RuntimeError, resumeCall } from "./compile/run-procedure.ts";
import { isFail, type Value } from "./compile/values.ts";
import { type MethodHistoryCodecs, methodHistoryCodecsOf } from "./recorded-value.ts";
import { type ReplicatedLog, ReplicatedObject } from "./replicated-object.ts";
import { runtimeErrorText } from "./steps/client.ts";
import type { TypedProgram } from "./types/typed.ts";

/** A call of a procedure; arguments and results are written as in a recorded history. */
export interface ProgramCall {
  readonly procedure: string;
  readonly arguments: readonly Recorded[];
}

/** The application of a theorem, for clients that run it on real replicated logs. */
export class RunnableProgram {
  /** The names of its objects. */
  readonly objects: readonly string[];
  /** The ADO that it is to implement, if that is what the theorem claims; calls of other procedures are not compared with it. */
  readonly specification: { readonly name: string; readonly methods: readonly string[] } | undefined;
  readonly #typed: TypedProgram;
  readonly #theorem: CompiledTheorem;

  constructor(typed: TypedProgram, theorem: CompiledTheorem) {
    const { application, claim } = theorem;
    this.objects = application.objects.map(({ name }) => name);
    if (claim.kind === "implements") {
      const { name, methods } = claim.specification;
      this.specification = { name, methods: [...methods.keys()] };
    }
    this.#typed = typed;
    this.#theorem = theorem;
  }

  /** What each client calls in the theorem, in order; each call is one of several. */
  get workloads(): readonly (readonly (readonly ProgramCall[])[])[] {
    return this.#theorem.workloads.map((steps) =>
      steps.map((alternatives) =>
        alternatives.map(({ procedure, arguments: given }) => {
          const { parameters } = this.#formsOf(procedure);
          return { procedure, arguments: parameters.map((form, i) => form.write(given[i]!)) };
        }),
      ),
    );
  }

  /** A client, from 1, with a log for each object. Nobody else may have been this client on these logs before. */
  client(me: number, logOf: (object: string) => ReplicatedLog): ProgramClient {
    const { application } = this.#theorem;
    const dapp = this.#typed.dapps.get(application.name);
    const objects = application.objects.map(
      ({ name, type }) =>
        new ReplicatedObject({
          type,
          log: logOf(name),
          me,
          // Others than its clients may pull as well: a server that hears of no leader.
          trustsPushesOnly: dapp === undefined || actsOnlyOnPushAnswers(dapp, 2),
        }),
    );
    return new ProgramClient(this.#theorem, {
      me,
      objects,
      formsOf: (procedure) => this.#formsOf(procedure),
    });
  }

  #formsOf(procedure: string): MethodHistoryCodecs {
    const { name } = this.#theorem.application;
    const signatures = this.#typed.dapps.get(name)?.procedures ?? this.#typed.ados.get(name)!.methods;
    return methodHistoryCodecsOf(this.#typed, signatures.get(procedure)!);
  }
}

interface ProgramClientOptions {
  readonly me: number;
  readonly objects: readonly ReplicatedObject[];
  readonly formsOf: (procedure: string) => MethodHistoryCodecs;
}

/** One client of a program. It makes one call after another. */
export class ProgramClient {
  readonly #theorem: CompiledTheorem;
  readonly #options: ProgramClientOptions;
  #variables: readonly Value[];

  constructor(theorem: CompiledTheorem, options: ProgramClientOptions) {
    this.#theorem = theorem;
    this.#options = options;
    this.#variables = theorem.application.variables.map(({ initial }) => initial);
  }

  /**
   * What a call returns, null if that is nothing; `undefined` if it gives up (FAIL), and may take effect later or never.
   * A call that aborts answers `undefined` too.
   * @throws Error where the program goes wrong, with the place in it
   */
  async call({ procedure, arguments: given }: ProgramCall): Promise<Recorded | undefined> {
    const { me, objects } = this.#options;
    const code = this.#theorem.application.procedures.get(procedure);
    if (code === undefined)
      throw new RangeError(`${this.#theorem.application.name} has no procedure ${procedure} to call`);
    const { parameters, result } = this.#options.formsOf(procedure);
    const values = parameters.map((form, i) => form.read(given[i] ?? null));
    if (given.length !== parameters.length || values.includes(undefined)) {
      const wanted = parameters.map(({ words }) => words).join(", ");
      throw new RangeError(`${procedure} takes (${wanted}), not ${canonicalText(given)}`);
    }
    let rest = beginCall(code, this.#variables, values as readonly Value[], { me });
    while (rest.kind === "waiting") {
      const request = this.#sound(nextOperationRequest(code, rest, { me }));
      const answer = this.#sound(await objects[request.object]!.answer(request));
      rest = resumeCall(code, rest, answer, { me });
    }
    const { value, owned } = this.#sound(rest);
    this.#variables = owned;
    return isFail(value) ? undefined : result.write(value);
  }

  #sound<T>(outcome: T | RuntimeError): T {
    if (isFault(outcome)) throw new Error(runtimeErrorText(this.#theorem, outcome));
    return outcome;
  }
}

const isFault = (outcome: unknown): outcome is RuntimeError =>
  typeof outcome === "object" && outcome !== null && "kind" in outcome && outcome.kind === "fault";
