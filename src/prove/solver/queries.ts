/** Asks the solver whether formulas can all hold. Its effort is limited by a count of steps, so no answer depends on a clock. */

import { createHash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { type QueryOptions, writeQuery } from "../logic/smt-lib.ts";
import type { Literal, Term } from "../logic/term.ts";
import type { Solver } from "./solver.ts";

/** What earlier proofs have found out. */
export interface Memory {
  get(key: string): string | undefined;
  set(key: string, value: string): void;
}

export interface Effort extends QueryOptions {
  /** The solver's steps; a million take about a second. */
  readonly steps: number;
  /** Options of Z3. */
  readonly options?: { readonly [name: string]: number | boolean };
}

export interface Reply {
  readonly outcome: "sat" | "unsat" | "unknown";
  /** Those of the watched terms, if it is `sat`. */
  readonly values: readonly Literal[];
  readonly script: string;
  /** Whether an earlier proof has asked the same. */
  readonly isRecalled: boolean;
}

export class Queries {
  readonly memory: Memory;
  readonly #solver: Solver;
  readonly #signal: AbortSignal;
  readonly #waiting: (() => void)[] = [];
  readonly #asked = new Set<string>();
  #idle: number;

  /** @param threads how many queries run at once.  @param signal makes `ask` throw its reason */
  constructor(
    solver: Solver,
    { threads, memory, signal }: { threads: number; memory: Memory; signal: AbortSignal },
  ) {
    this.memory = memory;
    this.#solver = solver;
    this.#signal = signal;
    this.#idle = threads;
  }

  /** @throws Error if the solver breaks or rejects the script */
  async ask(assertions: readonly Term[], effort: Effort, watched: readonly Term[] = []): Promise<Reply> {
    if (this.#idle-- <= 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      this.#signal.throwIfAborted();
      return await this.#ask(assertions, effort, watched);
    } catch (error) {
      throw this.#signal.aborted ? this.#signal.reason : error;
    } finally {
      this.#idle++;
      this.#waiting.shift()?.();
    }
  }

  async #ask(assertions: readonly Term[], effort: Effort, watched: readonly Term[]): Promise<Reply> {
    const { steps, options } = effort;
    const query = writeQuery(assertions, effort, watched);
    const settings = Object.entries({ ...STANDARD, ...options, rlimit: steps });
    const head = settings.map(([name, value]) => `(set-option :${name} ${value})\n`).join("");
    const script = `${head}${query.text}(check-sat)\n`;
    const key = createHash("sha256").update(this.#solver.name).update(script).digest("base64url");
    const known = this.memory.get(key);
    if (known === "unsat" || known === "unknown")
      return { outcome: known, values: [], script, isRecalled: !this.#asked.has(key) };
    this.#asked.add(key);
    // Options last beyond a script, and reading values takes steps too.
    const request = query.request && `(set-option :rlimit 0)\n${query.request}\n`;
    const printed = await this.#solver.run(script + request, this.#signal);
    // Ctrl-C reaches a solver's process too, whose answer must not be remembered then.
    await setImmediate();
    this.#signal.throwIfAborted();
    const [first = "", ...rest] = printed.split(/\r?\n/);
    const outcome =
      OUTCOMES.find((one) => one === first) ?? (IS_EXHAUSTED.test(first) ? "unknown" : undefined);
    if (outcome === undefined) throw new Error(`the solver answered ${first || "nothing"}`);
    if (outcome !== "sat") this.memory.set(key, outcome);
    return {
      outcome,
      values: outcome === "sat" ? query.read(rest.join("\n")) : [],
      script,
      isRecalled: false,
    };
  }
}

const OUTCOMES = ["sat", "unsat", "unknown"] as const;

/** The steps can run out while the solver still reads the script. */
const IS_EXHAUSTED = /^\(error .*(canceled|resource limit|out of memory|max\. memory)/;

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
};
