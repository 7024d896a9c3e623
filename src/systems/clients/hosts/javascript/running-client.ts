/** One client, from its start to its latest input. */

import { basename } from "node:path";
import { didYouMean } from "../../../../base/suggestion.ts";
import { thrownText } from "../../../../modelling/model/thrown.ts";
import { hasSameJsonText } from "../../../../modelling/schema/plain/same.ts";
import { drainMicrotasks } from "../../../nodes/hosts/javascript/graph/introspection.ts";
import type { SourceLocator } from "../../../nodes/hosts/javascript/source-locator.ts";
import { Timer } from "../../../nodes/hosts/javascript/world/clock.ts";
import { currentClockAndRandomness } from "../../../nodes/hosts/javascript/world/world.ts";
import type {
  CallResult,
  ClientInput,
  ClientOutcome,
  ClientStart,
  CodePlace,
  SentRequest,
  StartedTimer,
} from "../client-host.ts";
import { clientEnvironment } from "../environment.ts";
import { clientApi, jsonText } from "./client-api.ts";
import { ClientWorld } from "./client-world.ts";
import type { CodePlaceTracker } from "./code-places.ts";
import type { GlobalVariableSwitch } from "./global-changes.ts";
import { LoopWatch } from "./loops/loop-watch.ts";
import type { BundleHost, ClientProcessSetup } from "./setup.ts";
import type { ReplyReceiver, SendRequest } from "./transport.ts";

/** What the clients of a process share. */
export interface ClientProcessContext {
  readonly setup: ClientProcessSetup;
  readonly locator: SourceLocator;
  readonly tracker: CodePlaceTracker;
  readonly globals: GlobalVariableSwitch;
  readonly load: BundleHost["load"];
  /** Whether the code may ask how many attempts a request has taken. */
  readonly countsAttempts: boolean;
  /** Evaluates the bundle. */
  evaluate(host: BundleHost): Promise<void>;
}

interface OpenRequest extends Omit<SentRequest, "id"> {
  readonly receiver: ReplyReceiver;
}

type Operations = { readonly [name: string]: unknown };

/** An input counts as endless if it runs more immediates than this. */
const MAX_IMMEDIATES = 20_000;
const MAX_ERROR_CHARACTERS = 200;

export class RunningClient {
  /** The client that has taken the latest input. */
  static current: RunningClient | undefined;

  readonly outcomes: ClientOutcome[] = [];
  readonly places: { [id: number]: CodePlace }[] = [];
  /** Why the code cannot be checked. */
  mistake: string | undefined;
  #failure: string | undefined;
  readonly #context: ClientProcessContext;
  readonly #world: ClientWorld;
  readonly #api: ReturnType<typeof clientApi>;
  readonly #env: { [name: string]: string };
  readonly #loops: LoopWatch;
  /** Absent unless the host has asked for places. */
  readonly #placesOfOpened: Map<OpenRequest | Timer, CodePlace | undefined> | undefined;
  #globals: ReturnType<GlobalVariableSwitch["leave"]> = new Map();
  #operations: Promise<Operations> | undefined;
  #ended: CallResult | undefined;
  /** The requests and timers that the model knows, by id. */
  readonly #reported = new Map<number, OpenRequest | Timer>();
  readonly #requests = new Set<OpenRequest>();

  constructor({ client, findsPlaces }: ClientStart, context: ClientProcessContext) {
    this.#context = context;
    this.#world = new ClientWorld(client);
    this.#api = clientApi(client, this.send);
    this.#env = clientEnvironment(context.setup.folder, context.setup.env);
    this.#loops = new LoopWatch(this.#world, {
      waits: () => [...this.#requests, ...this.#world.clock.timers],
      roots: () => [this.#api.client.notes, this.#env, context.globals.changes()],
    });
    if (findsPlaces) {
      this.#placesOfOpened = new Map();
      this.#world.clock.onStart = (timer) => this.#placesOfOpened!.set(timer, context.tracker.current());
    }
  }

  get hasStopped(): boolean {
    return this.#failure !== undefined || this.mistake !== undefined;
  }

  readonly send: SendRequest = (request, receiver, isRetry) => {
    const open: OpenRequest = { request, receiver: receiver as ReplyReceiver, ...(isRetry && { isRetry }) };
    this.#requests.add(open);
    this.#placesOfOpened?.set(open, this.#context.tracker.current());
    return () => void this.#requests.delete(open);
  };

  /** Points the globals at this client. */
  enter(): void {
    const { globals } = this.#context;
    const { current } = RunningClient;
    if (current === this) return;
    if (current !== undefined) current.#globals = globals.leave();
    globals.enter(this.#globals);
    currentClockAndRandomness.world = this.#world;
    process.env = this.#env;
    RunningClient.current = this;
  }

  /** Gives it an input, runs all that becomes ready, and adds the outcome. */
  async take(input: ClientInput): Promise<void> {
    const { clock } = this.#world;
    const { reads } = clock;
    clock.now = input.now ?? clock.now;
    clock.started.clear();
    this.#ended = undefined;
    const answered = input.kind === "call" ? undefined : this.#reported.get(input.id);
    if (input.kind !== "call") this.#reported.delete(input.id);
    this.#loops.beginInput(answered);
    await this.#runUntilIdle(() => this.#deliver(input, answered));
    const outcome = this.#failure === undefined ? this.#outcome() : { failure: this.#failure };
    const backTo = this.#loops.endInput(this.outcomes.length + 1, outcome);
    this.outcomes.push({
      ...outcome,
      ...(clock.reads > reads && { readsClock: true }),
      ...(backTo && { backTo }),
      ...(!this.#context.countsAttempts && isOnlyRetry(outcome, answered) && { isUnnoticed: true }),
    });
  }

  /** Notes what would end a real process. */
  fail(thrown: unknown, isRejection = false): void {
    this.#failure ??= (isRejection ? "unhandled rejection: " : "") + this.#context.locator.describe(thrown);
  }

  #deliver(input: ClientInput, answered: OpenRequest | Timer | undefined): void {
    if (input.kind === "call") void this.#call(input.operation, input.args);
    else if (answered instanceof Timer) this.#world.clock.fire(answered);
    // A client that does not repeat its earlier outcomes may lack the request. The host notices the difference.
    else if (answered !== undefined) {
      this.#requests.delete(answered);
      if (input.kind === "reply") answered.receiver.onReply(structuredClone(input.reply));
      else if (input.kind !== "timer") answered.receiver.onFailure(input.kind);
    }
  }

  async #call(name: string, args: readonly unknown[]): Promise<void> {
    const { setup, locator } = this.#context;
    const file = basename(setup.code);
    this.#operations ??= this.#load();
    const operations = await this.#operations.catch((thrown: unknown) => {
      // A top-level `await` of a request may fail like any other. The process then ends.
      if (this.outcomes.length > 0) this.fail(thrown);
      else this.mistake ??= `${file} could not be loaded: ${locator.describe(thrown)}`;
    });
    if (operations === undefined) return;
    const operation = Object.hasOwn(operations, name) ? operations[name] : undefined;
    if (typeof operation !== "function") {
      const names = Object.keys(operations).filter((one) => typeof operations[one] === "function");
      const advice =
        didYouMean(name, names) ?? (names.length > 0 ? `it has ${names.join(", ")}` : "it has none");
      this.mistake ??= `${file} exports no function \`${name}\`; ${advice}`;
      return;
    }
    let value: unknown;
    try {
      value = await operation(...structuredClone(args));
    } catch (thrown) {
      if ((thrown as Error | undefined)?.name === "AssertionError") this.fail(thrown);
      else this.#ended = { error: thrownText(thrown).split("\n", 1)[0]!.slice(0, MAX_ERROR_CHARACTERS) };
      return;
    }
    this.#ended = { value: this.#asJson(value, `the result of \`${name}\``) };
  }

  async #load(): Promise<Operations> {
    let operations: Operations = {};
    await this.#context.evaluate({
      load: this.#context.load,
      api: this.#api,
      onLoaded(exports) {
        operations = exports;
      },
      onTurn: (loop, variables) => this.#loops.beginTurn(loop, variables),
    });
    return operations;
  }

  async #runUntilIdle(first: () => void): Promise<void> {
    const { clock } = this.#world;
    let task = first;
    for (let count = 0; count < MAX_IMMEDIATES; count++) {
      try {
        task();
      } catch (thrown) {
        this.fail(thrown);
      }
      await drainMicrotasks();
      const [next] = clock.immediates;
      if (next === undefined || this.hasStopped) return;
      task = () => clock.fire(next);
    }
    this.#failure ??= "immediates or timers without a delay follow one another without end";
  }

  /** Compares what the client waits for with what the model knows. */
  #outcome(): ClientOutcome {
    const { timers: pending, started } = this.#world.clock;
    const isOver = (one: OpenRequest | Timer): boolean =>
      one instanceof Timer ? started.has(one) || !pending.includes(one) : !this.#requests.has(one);
    const closed = [...this.#reported].flatMap(([id, one]) => (isOver(one) ? id : []));
    for (const id of closed) this.#reported.delete(id);
    this.places.push({});
    const known = new Set(this.#reported.values());
    const requests = [...this.#requests]
      .filter((open) => !known.has(open))
      .map(
        (open): SentRequest => ({
          id: this.#report(open),
          request: open.request,
          ...(open.isRetry && { isRetry: true }),
        }),
      );
    const timers = pending
      .filter((timer) => !known.has(timer))
      .map(
        (timer): StartedTimer => ({
          id: this.#report(timer),
          delay: Math.trunc(timer.delay),
          ...(!timer.hasRef() && { isWeak: true }),
        }),
      );
    const notes = this.#asJson(this.#api.client.notes, "a note");
    return {
      ...(closed.length > 0 && { closed }),
      ...(requests.length > 0 && { requests }),
      ...(timers.length > 0 && { timers }),
      ...(this.#ended && { ended: this.#ended }),
      ...(Object.keys(notes ?? {}).length > 0 && { notes }),
    };
  }

  /** Gives a request or timer the least id that is free. */
  #report(opened: OpenRequest | Timer): number {
    let id = 0;
    while (this.#reported.has(id)) id++;
    this.#reported.set(id, opened);
    const place = this.#placesOfOpened?.get(opened);
    if (place !== undefined) this.places.at(-1)![id] = place;
    return id;
  }

  #asJson(value: unknown, title: string): never {
    try {
      return JSON.parse(jsonText(value)) as never;
    } catch (error) {
      this.mistake ??= `${title} must be plain data: ${thrownText(error).split("\n", 1)[0]}`;
      return null as never;
    }
  }
}

function isOnlyRetry(
  { requests = [], notes: _notes, ...others }: ClientOutcome,
  answered: OpenRequest | Timer | undefined,
): boolean {
  const [retry] = requests;
  if (answered === undefined || answered instanceof Timer || requests.length !== 1 || !retry!.isRetry)
    return false;
  return Object.keys(others).length === 0 && hasSameJsonText(retry!.request, answered.request);
}
