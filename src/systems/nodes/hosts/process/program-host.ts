/**
 * The host of programs that speak the protocol of `docs/reference/harness-programs.md`, however they are built.
 *
 * It writes the inputs of a call as one line of JSON, and reads the outcome as another. A call that does not return in time is a
 * failure of the node. `program.ts` makes such a host from a command, and `toolchain.ts` has what the builders of programs share.
 */

import { getOrCreate } from "../../../../base/get-or-create.ts";
import { processBrokerAddress, withoutScratchPaths } from "../../../../base/toolchain/processes/broker.ts";
import type { LaunchRequest, ProcessExit } from "../../../../base/toolchain/processes/broker-process.ts";
import { RunningProgram } from "../../../../base/toolchain/processes/running-program.ts";
import { executableDigestsByCode, foreignCodeCallHooks } from "../../../../modelling/model/foreign-code.ts";
import { jsonParsingLosses, parseJsonExactly, printJsonExactly } from "../exact-json.ts";
import { type Host, HostError, type Input, type Outcome, type Prepared } from "../host.ts";
import { dumpAsPathValueLines } from "./dump-lines.ts";
import { failureCauseInStderr, stderrTail } from "./last-words.ts";

/** A program that is ready to run. */
export interface BuiltProgram extends Prepared, Pick<LaunchRequest, "needsSocket"> {
  readonly command: readonly string[];
  /** Its working directory. */
  readonly folder: string;
  /** Changes to its environment. */
  readonly env?: NodeJS.ProcessEnv;
  /** Whether `TMPDIR` names its scratch folder too, unless the user has set that. A folder in memory may refuse to run executables. */
  readonly hasScratchAsTemporaryFolder?: boolean;
  /** What messages call it; by default its command. */
  readonly name?: string;
  /** SHA-256 of the executable's bytes. Unlike `digest`, it depends on the toolchain and the machine. */
  readonly executableDigest?: string;
}

/** An outcome; with `exits`, the program cannot go on after it. */
type Reply = Outcome & { readonly exits?: boolean };

const CALL_SECONDS = 5;
/** A virtual machine or an interpreter may take this long to start. */
const START_SECONDS = 15;
const SHOWN_CHARACTERS = 200;
const SET_UP_ONCE =
  "All nodes share a process, so register names and make the first use of shared objects as the harness loads";

const SPARE_SECONDS = 5;

/** How long to wait for a program that has a watchdog, so that this can first report the place of an endless call. */
export const secondsBeyondWatchdog = (callSeconds: number): number => 2 * callSeconds + SPARE_SECONDS;

export class ChildProcessHost implements Host {
  omissions: readonly string[] = [];
  readonly #build: () => BuiltProgram;
  readonly #callSeconds: number;
  #built: BuiltProgram | undefined;
  #running: RunningProgram | undefined;
  /** Whether the program has said that it takes `describe`. */
  #describes = false;
  /** The latest line that it has replied to, unless with a failure: after that it may well exit. */
  #answered: string | undefined;
  /** It stays set if a time limit stops this thread within a call. The reply to that must not answer the next one. */
  #isWaiting = false;
  /** Whether the latest line has had no reply in time. */
  #wasSilent = false;

  /**
   * The program finds `callSeconds` in its environment as `MUCHADO_CALL_SECONDS`, for a watchdog of its own.
   * @param build is called once in each thread that uses the host, and should start no process if its work has been done
   */
  constructor(build: () => BuiltProgram, callSeconds = CALL_SECONDS) {
    if (!(callSeconds > 0)) throw new RangeError(`callSeconds is ${callSeconds}, and must be above 0`);
    this.#build = build;
    this.#callSeconds = callSeconds;
  }

  prepare(): Prepared {
    processBrokerAddress();
    this.#built ??= this.#build();
    const { digest, executableDigest, files, assumptions } = this.#built;
    if (executableDigest !== undefined) executableDigestsByCode.set(digest, executableDigest);
    return { digest, files, assumptions };
  }

  run(inputs: readonly Input[]): Outcome {
    if (this.#isWaiting) this.endProcess();
    try {
      const { exits, ...outcome } = this.#call(inputs);
      if (exits) this.endProcess();
      // The text of a failure goes into the signature of its violation, which must be the same in each run.
      return "failure" in outcome ? { failure: withoutScratchPaths(outcome.failure) } : outcome;
    } catch (error) {
      this.endProcess();
      throw error;
    }
  }

  /**
   * The node's state after these inputs, as lines of `path = value`: in the program's own words, or else read from its dump.
   * @param part with `node`, the program adds what it omits from its dump
   */
  describe(inputs: readonly Input[], part: "dump" | "node" = "dump"): string | undefined {
    const outcome = this.run(inputs);
    if ("failure" in outcome || outcome.dump === undefined) return undefined;
    if (!this.#describes) return dumpAsPathValueLines(outcome.dump);
    const heard = this.#ask(printJsonExactly({ describe: part, inputs }), this.#callSeconds);
    const { description } = (typeof heard === "string" && objectIn(heard)) || {};
    if (typeof description === "string") return description;
    // A description only adds to a message, so a program that gives none is no error.
    this.endProcess();
    return undefined;
  }

  endProcess(): void {
    this.#running?.close();
    this.#running = undefined;
  }

  succeedsAlone(inputs: readonly Input[]): boolean {
    // A call that is merely too slow would pass in the time that is meant for the start.
    if (this.#wasSilent) return false;
    this.endProcess();
    try {
      this.#launch();
      const heard = this.#ask(lineOf(inputs), START_SECONDS + this.#callSeconds);
      return typeof heard === "string" && !("failure" in this.#parse(heard));
    } finally {
      this.endProcess();
    }
  }

  #call(inputs: readonly Input[]): Reply {
    const isNew = this.#running === undefined;
    const failedStart = isNew ? this.#start(inputs[0]!) : undefined;
    if (failedStart !== undefined) return failedStart;
    const line = lineOf(inputs);
    const { processId } = this.#running!;
    const heard = foreignCodeCallHooks.aroundProcessCall(() => this.#ask(line, this.#callSeconds), processId);
    if (typeof heard === "string") {
      const reply = this.#parse(heard);
      this.#answered = "failure" in reply ? undefined : line;
      return reply;
    }
    if (heard === undefined)
      return { failure: `the call did not return within ${this.#callSeconds} s`, exits: true };
    if (isNew)
      return { failure: `the program ${heard.how}${failureCauseInStderr(heard.stderr)}`, exits: true };
    // Something else may have killed it, and its stderr tells of earlier calls too. A new process has neither doubt.
    this.endProcess();
    if (this.#answered !== undefined) this.#requireSurvival(this.#answered, inputs[0]!);
    return this.#call(inputs);
  }

  /** The last call counts as done, although its work may have gone on after its reply, and ended the program. */
  #requireSurvival(line: string, start: Input): void {
    const isRepeated =
      this.#start(start) === undefined && typeof this.#ask(line, this.#callSeconds) === "string";
    const next = isRepeated ? this.#ask(warmUpOf(start), this.#callSeconds) : undefined;
    if (typeof next === "object")
      this.#refuse(
        `${next.how} after its reply${failureCauseInStderr(next.stderr)}. It must finish a call first, and report that as a failure:\n  ${shortenLine(line)}`,
      );
    this.endProcess();
  }

  #launch(): void {
    this.#built ??= this.#build();
    const { command, folder, needsSocket = false, hasScratchAsTemporaryFolder } = this.#built;
    const env = { ...process.env, ...this.#built.env, MUCHADO_CALL_SECONDS: String(this.#callSeconds) };
    const movesTemporary = hasScratchAsTemporaryFolder && !process.env.TMPDIR;
    const scratchVariables = ["MUCHADO_SCRATCH", ...(movesTemporary ? ["TMPDIR"] : [])];
    this.#running = new RunningProgram({ command, folder, env, needsSocket, scratchVariables });
  }

  /** Starts the program, and has it start a node twice: one that cannot do that is no harness. Returns a failure of that node. */
  #start(first: Input): Reply | undefined {
    this.#launch();
    const seconds = Math.max(START_SECONDS, this.#callSeconds);
    const warmUp = warmUpOf(first);
    let hasStartedNode = false;
    for (const when of ["", " after one reply, but must reply to every line"]) {
      const heard = this.#ask(warmUp, seconds);
      if (heard === undefined) {
        const advice = "It must end each reply with a newline and flush stdout";
        this.#refuse(`was silent for ${seconds} s${when}. ${advice}${stderrTail(this.#running!.kill())}`);
      }
      if (typeof heard !== "string") this.#refuse(`${heard.how}${when}${stderrTail(heard.stderr)}`);
      const reply = this.#parse(heard);
      if (hasStartedNode && "failure" in reply)
        this.#refuse(`starts one node, and fails on the next: ${reply.failure}. ${SET_UP_ONCE}`);
      hasStartedNode = !("failure" in reply);
      // A library may set something up once in a process, so only a new one fails again.
      if (reply.exits || ("failure" in reply && warmUp === lineOf([first]))) return { ...reply, exits: true };
    }
    return undefined;
  }

  #ask(line: string, seconds: number): string | ProcessExit | undefined {
    const unasked = this.#running!.unasked();
    if (typeof unasked === "string") this.#refuseLine(unasked, "follows its reply");
    if (unasked !== undefined) return unasked;
    this.#isWaiting = true;
    this.#running!.write(line);
    const heard = this.#running!.read(seconds);
    this.#isWaiting = false;
    this.#wasSilent = heard === undefined;
    return heard;
  }

  #parse(line: string): Reply {
    const reply = objectIn(line) ?? this.#refuseLine(line, "is not JSON");
    const {
      error,
      failure,
      exits,
      effects,
      observed,
      dump,
      describes,
      omits,
      lost,
      timers,
      points,
      ...others
    } = reply;
    if (describes === true) this.#describes = true;
    if (Array.isArray(omits)) this.omissions = omits.map(String);
    if (typeof error === "string") this.#refuse(`reports: ${error}`);
    if (typeof failure === "string") return { failure, exits: exits === true };
    for (const [name, value] of Object.entries({ error, failure }))
      if (value) this.#refuse(`gave ${JSON.stringify(value)} as "${name}", which must be a text`);
    if (lost && !Array.isArray(lost)) this.#refuse('gave a "lost" that is not a list');
    // Many languages write an empty list as null.
    if (!(effects === null || Array.isArray(effects)) || observed === undefined)
      this.#refuseLine(line, 'has neither "effects" and "observed", nor a text as "failure" or "error"');
    if (typeof (dump ?? "") !== "string") this.#refuse('gave a "dump" that is not a text');
    const unread = Object.keys(others).map((key) => `the unknown key ${JSON.stringify(key)} of a reply`);
    const allLost = [...(Array.isArray(lost) ? lost : []), ...jsonParsingLosses(line), ...unread];
    return {
      effects: effects ?? [],
      observed,
      ...(typeof dump === "string" && { dump }),
      ...(allLost.length > 0 && { lost: allLost }),
      ...(timers !== undefined && { timers: Object(timers) }),
      ...(points !== undefined && { points }),
    } as Outcome;
  }

  #refuseLine(line: string, flaw: string): never {
    const advice = "Write each reply to stdout as one line, and all other output to stderr";
    this.#refuse(`wrote a line that ${flaw}. ${advice}:\n  ${shortenLine(line)}`);
  }

  #refuse(what: string): never {
    const { command, name = command.join(" ") } = this.#built!;
    throw new HostError(`the harness \`${name}\` ${what}`);
  }
}

const texts = new WeakMap<Input, string>();

/** Each input comes again in all later calls of its node, so its text is kept. */
const lineOf = (inputs: readonly Input[]): string =>
  `{"inputs":[${inputs.map((input) => getOrCreate(texts, input, () => printJsonExactly(input))).join()}]}`;

const warmUpOf = (start: Input): string => printJsonExactly({ inputs: [{ ...start, stored: {} }] });

const shortenLine = (line: string): string =>
  line.length > SHOWN_CHARACTERS ? `${line.slice(0, SHOWN_CHARACTERS)}…` : line;

function objectIn(line: string): { readonly [name: string]: unknown } | undefined {
  try {
    return Object(parseJsonExactly(line));
  } catch {
    return undefined;
  }
}
