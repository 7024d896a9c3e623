/** One node, from its start to the end of a replay. */

import { didYouMean } from "../../../../base/suggestion.ts";
import { FailPoints } from "../fail-points.ts";
import type { Effect, Input, Outcome } from "../host.ts";
import type { ExceptionBlamer } from "./exception-blamer.ts";
import type { NodeStateDumper } from "./graph/dumps.ts";
import { drainMicrotasks, stripIntrospectionCode } from "./graph/introspection.ts";
import type { ModuleMutationDetector } from "./graph/module-objects.ts";
import type { PerNodeModuleState } from "./graph/module-state.ts";
import type { Harness } from "./harness.ts";
import { NodeEnv, type NodeStartInput, nodeStartCountIn } from "./node-env.ts";
import { type NodeDescriptionRequest, UNREADABLE_STATE_DUMP_PREFIX } from "./setup.ts";
import type { SourceLocator } from "./source-locator.ts";
import { Unsendable, type WireCodec } from "./wire.ts";
import { currentClockAndRandomness, NodeClockAndRandomness } from "./world/world.ts";

/** What the nodes of a process share. */
export interface HarnessProcessContext {
  readonly harness: Harness<unknown>;
  readonly wire: WireCodec;
  readonly places: SourceLocator;
  readonly blame: ExceptionBlamer;
  readonly dumps: NodeStateDumper;
  readonly modules: PerNodeModuleState;
  readonly moduleObjects: ModuleMutationDetector;
}

/** A failure of the node, or a mistake of the harness. */
export type NodeFailureOrHarnessError = ({ readonly failure: string } | { readonly error: string }) & {
  readonly exits?: boolean;
};

/** A call counts as endless if it runs more immediates and timers than this while `env.advance` lets no time pass. */
const MAX_TASKS = 20_000;

export class RunningNode {
  /** The node that was made last. Earlier ones never run again. */
  static latest: RunningNode | undefined;

  /** The first thing that went wrong. The node takes no input after it. */
  trouble: NodeFailureOrHarnessError | undefined;
  readonly #shared: HarnessProcessContext;
  readonly #world: NodeClockAndRandomness;
  readonly #env: NodeEnv;
  #node: unknown;
  #observed: unknown;
  #dumped: unknown;
  #effects: Effect[] = [];
  #points = new FailPoints();

  constructor(start: NodeStartInput, shared: HarnessProcessContext) {
    this.#shared = shared;
    shared.modules.restore();
    this.#world = currentClockAndRandomness.world = new NodeClockAndRandomness(
      start.node,
      nodeStartCountIn(start.stored),
    );
    const emit = (effect: Effect): void => {
      if (RunningNode.latest === this) this.#effects.push(effect);
      else
        RunningNode.latest!.refuse(
          "the env of an earlier node is used; a module-level or global object must have kept that node",
        );
    };
    const refuse = (problem: string, origin?: unknown): never =>
      this.refuse(problem, origin instanceof Error ? origin : undefined);
    const fails = (name: string): boolean => this.#points.fails(name);
    this.#env = new NodeEnv(start, { ...shared, clock: this.#world.clock, emit, fails, refuse });
    RunningNode.latest = this;
  }

  /** Runs one call. */
  async take(input: Input): Promise<void> {
    const { harness, wire } = this.#shared;
    this.#effects = [];
    this.#points = new FailPoints(input);
    wire.lost.clear();
    if (input.kind === "start") this.#node = await this.#result("start", () => harness.start(this.#env.env));
    else await this.#settle(() => this.#handle(input));
    if (this.trouble === undefined) await this.#observe();
    this.#effects.unshift(...this.#env.countStart(this.#world.isUsed()));
  }

  /** Observes and dumps the node. This follows every call, and not only the last, so that its side effects are alike in every replay. */
  async #observe(): Promise<void> {
    const { harness, wire } = this.#shared;
    const count = this.#effects.length;
    const observed = await this.#result("observe", () => harness.observe(this.#node, this.#env.env));
    try {
      this.#observed = wire.display(observed, "the observation");
    } catch (error) {
      if (!(error instanceof Unsendable)) throw error;
      this.trouble ??= { error: error.message };
    }
    if (harness.dump) this.#dumped = await this.#result("dump", () => harness.dump!(this.#node));
    if (this.#effects.length > count)
      this.trouble ??= { error: "`observe` and `dump` must not send, store or answer" };
  }

  /** What the last call did. */
  async outcome(): Promise<Outcome | NodeFailureOrHarnessError> {
    // The process exits if an immediate is left: a scheduler such as Bluebird's would wait for it in all later nodes.
    if (this.trouble !== undefined)
      return { ...this.trouble, exits: this.#world.clock.immediates.length > 0 };
    const { harness, dumps, moduleObjects, wire } = this.#shared;
    const variable = moduleObjects.changed();
    if (variable !== undefined)
      return {
        error: `a node changes an object in the module-level \`${variable}\`, which all nodes share; make that object in \`start\`, or keep it in the node`,
      };
    // A node with a write under way gets no dump, so it is known by its inputs.
    const dump = this.#env.isWriting
      ? undefined
      : await dumps.of(...this.#graph(harness.dump ? "dump" : "node"));
    return (
      this.trouble ?? {
        effects: this.#effects,
        observed: this.#observed as object,
        ...(dump !== undefined && {
          dump: typeof dump === "string" ? dump : UNREADABLE_STATE_DUMP_PREFIX + dump.message,
        }),
        ...(wire.lost.size > 0 && { lost: [...wire.lost] }),
        ...this.#points.listed,
      }
    );
  }

  /** Its state as lines of `path = value`: what its dump covers, or all of it. */
  describe(part: NodeDescriptionRequest["part"]): string {
    const { harness, dumps } = this.#shared;
    const [roots, given] = this.#graph(harness.dump ? part : "node");
    // `env` is left out, because the host adds it to every dump, so no harness could forget it.
    return dumps.describe({ ...roots, env: undefined }, given);
  }

  /** The roots of its state, and the names of the objects that are not to be walked. */
  #graph(part: NodeDescriptionRequest["part"]): [roots: object, given: ReadonlyMap<unknown, string>] {
    const { modules } = this.#shared;
    const graph =
      part === "dump"
        ? { dump: this.#dumped, timers: this.#world.clock.timers.map(({ delay }) => delay).join() }
        : { node: this.#node, ...this.#world, modules: modules.changes(), "env.call": this.#env.waiting() };
    const { unchanged, changed } = this.#env.members();
    const ofEnv = Object.fromEntries(changed.map(([name, member]) => [`env.${name}`, member]));
    const given = new Map([[this.#env.env, "env"], ...unchanged.map(([name, one]) => [one, name] as const)]);
    return [{ ...graph, env: this.#env.state(), ...ofEnv }, given];
  }

  /** Notes an exception or a rejection that nobody has handled. */
  fail(thrown: unknown): void {
    const { places, blame } = this.#shared;
    const what = stripIntrospectionCode(places.describe(thrown));
    this.trouble ??= blame.isOfHarness(thrown)
      ? {
          error: `the harness's own code throws ${what}. To claim something about the node there, use node:assert`,
        }
      : { failure: what };
  }

  /** Notes a mistake of the harness. It stays noted if the node catches what this throws. */
  refuse(problem: string, origin = new Error()): never {
    this.trouble ??= { error: problem + this.#shared.places.at(origin) };
    throw new Error(problem);
  }

  #handle(input: Exclude<Input, NodeStartInput>): unknown {
    const { harness, wire } = this.#shared;
    const node = this.#node;
    const { env } = this.#env;
    switch (input.kind) {
      case "message":
        return this.#env.deliver(node, input.message, input.from);
      case "request":
        if (harness.request === undefined)
          this.refuse("the model has requests, but the harness has no `request`");
        return harness.request(node, input.request, input.id, env);
      case "job":
        return this.#env.work(node, input.job, input.queue);
      case "sendFailed":
        return harness.sendFailed?.(node, wire.decode(input.message), input.peer, env);
      case "timer": {
        const { timers } = harness;
        if (timers === undefined) return env.fire();
        if (Object.hasOwn(timers, input.name)) return timers[input.name]!(node, env);
        const advice = didYouMean(input.name, Object.keys(timers)) ?? "add a handler for it";
        return this.refuse(
          `the model has the timer \`${input.name}\`, which the harness's \`timers\` lack; ${advice}`,
        );
      }
    }
  }

  /** The result of a handler that must have one by the end of the call. */
  async #result(name: "start" | "observe" | "dump", handler: () => unknown): Promise<unknown> {
    let settled: { readonly value: unknown } | undefined;
    const keep = (value: unknown): void => {
      settled = { value };
    };
    try {
      const value = handler();
      if (name !== "start" && !(value instanceof Promise)) keep(value);
      else await this.#settle(() => Promise.resolve(value).then(keep));
    } catch (thrown) {
      await this.#settle(() => Promise.reject(thrown));
    }
    if (settled === undefined)
      this.trouble ??= {
        error: `\`${name}\` does not finish; it must not await a timer, a message, env.storeLater or real I/O`,
      };
    else if (settled.value === undefined) this.trouble ??= { error: `\`${name}\` returns nothing` };
    return settled?.value;
  }

  /** Calls `handler`, and then all that it has made ready to run. */
  async #settle(handler: () => unknown): Promise<void> {
    const { clock } = this.#world;
    const attempt = async (task: () => unknown): Promise<unknown> => task();
    let task = handler;
    for (let tasks = 0; ; tasks++) {
      attempt(task).catch((thrown) => this.fail(thrown));
      await drainMicrotasks();
      const { ahead } = clock;
      const timer = this.trouble === undefined ? clock.next() : undefined;
      if (timer === undefined) return;
      if (clock.ahead < ahead) tasks = 0;
      task = () => clock.fire(timer);
      if (tasks === MAX_TASKS) clock.schedule = () => this.#failEndless();
    }
  }

  /** Replaces the clock's `schedule` in an endless call, so that the stack shows who schedules yet another task. */
  #failEndless(): never {
    const error = new Error("immediates or timers follow one another without end");
    this.trouble ??= { failure: error.message + this.#shared.places.at(error) };
    throw error;
  }
}
