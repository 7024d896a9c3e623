/** Asks the solver whether formulas can all hold. Its effort is limited by a count of steps, so no answer depends on a clock. */

import { createHash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import type { Literal } from "../logic/data.ts";
import { buildSmtQuery, type SmtQueryOptions } from "../logic/smt-lib.ts";
import type { Term } from "../logic/term.ts";
import { type Solver, Z3_PROFILE_LINE_PATTERN } from "./solver.ts";

/** What earlier proofs have found out. */
export interface SolverAnswerCache {
  get(key: string): string | undefined;
  set(key: string, value: string): void;
}

export interface SolverEffort extends SmtQueryOptions {
  /** The solver's steps; a million take about a second. */
  readonly steps: number;
  /** Options of Z3. */
  readonly options?: { readonly [name: string]: number | boolean };
}

export interface SolverReply {
  readonly outcome: "sat" | "unsat" | "unknown";
  /** The values of the watched terms, if the outcome is `sat`. */
  readonly values: readonly Literal[];
  readonly script: string;
  /** Whether an earlier proof has asked the same. */
  readonly isRecalled: boolean;
}

/** What the solver has done with a query. */
export interface SolverProfile {
  /** How often the solver has instantiated each quantifier, by the quantifier's hash. */
  readonly instances: ReadonlyMap<number, number>;
  /** Whether it has used all its steps. */
  readonly isExhausted: boolean;
}

export class SolverQueryRunner {
  readonly memory: SolverAnswerCache;
  readonly #solver: Solver;
  readonly #signal: AbortSignal;
  readonly #waiting: (() => void)[] = [];
  readonly #asked = new Set<string>();
  #idle: number;
  #hasLackedMemory = false;

  /** @param threads how many queries run at once.  @param signal makes `ask` throw its reason */
  constructor(
    solver: Solver,
    { threads, memory, signal }: { threads: number; memory: SolverAnswerCache; signal: AbortSignal },
  ) {
    this.memory = memory;
    this.#solver = solver;
    this.#signal = signal;
    this.#idle = threads;
  }

  /** Whether some answer was `unknown` because the solver ran out of memory. */
  get hasLackedMemory(): boolean {
    return this.#hasLackedMemory;
  }

  /** @throws Error if the solver breaks or rejects the script */
  ask(
    assertions: readonly Term[],
    effort: SolverEffort,
    watched: readonly Term[] = [],
  ): Promise<SolverReply> {
    return this.#whenThreadIsFree(() => this.#ask(assertions, effort, watched));
  }

  /** Runs a query to count the instances of its quantifiers. No verdict rests on this.  @throws Error if the solver breaks */
  profile(assertions: readonly Term[], effort: SolverEffort): Promise<SolverProfile> {
    return this.#whenThreadIsFree(async () => {
      const { text } = buildSmtQuery(assertions, { ...effort, hasNames: true });
      const script = scriptOf(text, { ...effort, options: { ...effort.options, "smt.qi.profile": true } });
      // The solver tells its counts when it drops the quantifiers.
      const printed = await this.#solver.run(`${script}${QUESTIONS}(reset)\n`, this.#signal);
      const instances = new Map<number, number>();
      for (const [, name, count] of printed.matchAll(Z3_PROFILE_LINE_PATTERN)) {
        const hash = Number(name!.slice(1));
        instances.set(hash, (instances.get(hash) ?? 0) + Number(count));
      }
      return { instances, isExhausted: Number(STEPS_TAKEN.exec(printed)?.[1]) >= effort.steps };
    });
  }

  /**
   * Some of the Boolean constants `switches` that cannot all be true beside the assertions; `undefined` if the solver finds none. No verdict
   * rests on this.  @throws Error if the solver breaks
   */
  core(
    assertions: readonly Term[],
    switches: readonly Term[],
    effort: SolverEffort,
  ): Promise<Term[] | undefined> {
    return this.#whenThreadIsFree(async () => {
      const { text, names } = buildSmtQuery(assertions, effort, switches);
      const options = { ...effort.options, "produce-unsat-cores": true, "smt.core.minimize": true };
      const script = scriptOf(text, { ...effort, options }, `(check-sat-assuming (${names.join(" ")}))`);
      const [outcome, ...core] = (
        await this.#solver.run(
          `${script}(get-unsat-core)\n(set-option :smt.core.minimize false)\n`,
          this.#signal,
        )
      ).split(/[\s()]+/);
      return outcome === "unsat" ? switches.filter((_, i) => core.includes(names[i]!)) : undefined;
    });
  }

  async #whenThreadIsFree<T>(work: () => Promise<T>): Promise<T> {
    if (this.#idle-- <= 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      this.#signal.throwIfAborted();
      return await work();
    } catch (error) {
      throw this.#signal.aborted ? this.#signal.reason : error;
    } finally {
      this.#idle++;
      this.#waiting.shift()?.();
    }
  }

  async #ask(
    assertions: readonly Term[],
    effort: SolverEffort,
    watched: readonly Term[],
  ): Promise<SolverReply> {
    const query = buildSmtQuery(assertions, effort, watched);
    const script = scriptOf(query.text, effort);
    const key = createHash("sha256").update(this.#solver.name).update(script).digest("base64url");
    const known = this.memory.get(key);
    if (known === "unsat" || known === "unknown")
      return { outcome: known, values: [], script, isRecalled: !this.#asked.has(key) };
    this.#asked.add(key);
    // The limit on steps is lifted before values are read, since it lasts beyond the script, and reading takes steps too.
    const request = query.request && `(set-option :rlimit 0)\n${query.request}\n`;
    const printed = await this.#solver.run(script + QUESTIONS + request, this.#signal);
    // Ctrl-C reaches a solver's process too, and this thread may hear of it later.
    await setImmediate();
    this.#signal.throwIfAborted();
    const { outcome, isRepeatable, lacksMemory, rest } = answerIn(printed, effort.steps);
    this.#hasLackedMemory ||= lacksMemory;
    if (isRepeatable && outcome !== "sat") this.memory.set(key, outcome);
    return { outcome, values: outcome === "sat" ? query.read(rest) : [], script, isRecalled: false };
  }
}

function scriptOf(query: string, { steps, options }: SolverEffort, command = "(check-sat)"): string {
  const settings = Object.entries({ ...STANDARD, ...options, rlimit: steps });
  return `${settings.map(([name, value]) => `(set-option :${name} ${value})\n`).join("")}${query}${command}\n`;
}

/** Z3 says `unknown` also if it is interrupted or has no memory left. The answers to these tell the cases apart. */
const QUESTIONS = "(get-info :reason-unknown)\n(get-info :rlimit)\n";
const REASON = /^\(:reason-unknown (.*)\)$/m;
const STEPS_TAKEN = /^\(:rlimit (\d+)\)$/m;

const OUTCOMES = ["sat", "unsat", "unknown"] as const;
const LACKS_MEMORY = /out of memory|max\. memory|memout|bad_alloc/;
/** The steps can run out while the solver still reads the script. */
const LACKS_STEPS = /canceled|resource limit/;
/** Z3 goes on without such a trigger, which is only a hint. */
const UNUSED_TRIGGER = /^WARNING: .* cannot be used in patterns/;
const NO_VALUES = /model is not available/;

interface Answer {
  readonly outcome: SolverReply["outcome"];
  /** Whether it depends on the script alone, and not on the machine or the moment. */
  readonly isRepeatable: boolean;
  readonly lacksMemory: boolean;
  /** The reply to the request for values. */
  readonly rest: string;
}

/** Reads what the solver has printed.  @throws Error if it was interrupted, rejects the script, or prints something else */
function answerIn(printed: string, steps: number): Answer {
  const lines = printed.split(/\r?\n/).filter((line) => !UNUSED_TRIGGER.test(line));
  const [first = ""] = lines;
  const rest = lines.slice(1).filter((line) => !REASON.test(line) && !STEPS_TAKEN.test(line));
  const reason = REASON.exec(printed)?.[1] ?? "";
  if (reason.includes("interrupted")) throw new Error("the solver was interrupted");

  // After an error Z3 goes on without that command, so it answers about another script.
  const said = OUTCOMES.find((one) => one === first);
  const lacksValues = (line: string): boolean => said !== "sat" && NO_VALUES.test(line);
  const error = said ? rest.find((line) => isError(line) && !lacksValues(line)) : first;
  if (error !== undefined && !isExhaustion(error))
    throw new Error(`the solver answered ${error || "nothing"}`);
  const outcome = error === undefined ? said! : "unknown";
  if (outcome !== "unknown")
    return { outcome, isRepeatable: true, lacksMemory: false, rest: rest.join("\n") };

  const lacksMemory = [reason, ...lines.filter(isError)].some((text) => LACKS_MEMORY.test(text));
  const hasGivenUp = reason.includes("incomplete") || Number(STEPS_TAKEN.exec(printed)?.[1]) >= steps;
  return { outcome, isRepeatable: hasGivenUp && !lacksMemory, lacksMemory, rest: "" };
}

const isError = (line: string): boolean => line.startsWith("(error ");

const isExhaustion = (line: string): boolean =>
  isError(line) && (LACKS_STEPS.test(line) || LACKS_MEMORY.test(line));

/** Every option that some effort sets, since a thread keeps options from one script to the next. */
const STANDARD = {
  auto_config: false,
  "smt.mbqi": false,
  "smt.random_seed": 0,
  "smt.case_split": 1,
  "smt.relevancy": 2,
  "smt.arith.solver": 2,
  "smt.qi.eager_threshold": 10,
  "smt.qi.lazy_threshold": 20,
  "smt.qi.profile": false,
  "smt.pull_nested_quantifiers": false,
};
