/**
 * A *scenario* is a random run in *episodes*. In each, one node gets a timer or a request, and what follows from that arrives as far as a
 * partition lets it. The other messages are held back, and some of them come late. Steps that are drawn one by one would rarely get
 * through three elections with work between them.
 *
 * `scenario-style.ts` draws the style of a run, `episodes.ts` draws its episodes in that style, and this file plays them as steps.
 * `cluster-stepper.ts` takes these steps on packed states.
 */

import type { Random } from "../../../base/random.ts";
import type { StepLabel } from "../../../modelling/model/plain.ts";
import { committedCount } from "../../../specifications/refine/observation.ts";
import type { CachedNodeCall } from "../calls/node-calls.ts";
import { MARKED_POINT_FAULT_KINDS, type PointFault, RESUME_JOB_QUEUE_NAME } from "../hosts/host.ts";
import type { Cluster, NetworkFault } from "../steps/cluster.ts";
import { crashPointBetween, crashPointWithinCall, stepChoiceForInput } from "../steps/cluster-actions.ts";
import { actionInputKinds, RECEIVE, RESTART } from "../steps/cluster-rules.ts";
import type { NodeMove } from "../steps/node-moves.ts";
import {
  type AvailableInput,
  ELECTION_TIMER_KIND,
  EpisodeGenerator,
  type NetworkPartition,
  type ScenarioEpisode,
} from "./episodes.ts";
import { pickScenarioParameters, type RandomScenarioParameters } from "./scenario-style.ts";

type ScenarioStep = Pick<StepLabel, "action" | "choice">;
type Steps = Generator<ScenarioStep, void>;

interface Sent {
  readonly to: number;
  readonly message: number;
  /** Its place in the chain of messages from the episode's input, from 1. A late one has 0, and no partition stops it. */
  readonly hop: number;
  /** The one under which it was sent. */
  readonly partition: NetworkPartition;
}

/** Nodes may answer each other for ever. */
const MAX_ARRIVALS_OF_NODE = 16;
/** How many old messages arrive in one episode. */
const MAX_LATE = 4;
/** The chance that a call with points has a fault at one. Many calls have points, and a budget should last beyond the first election. */
const POINT_FAULT_CHANCE = 0.1;

export class RandomScenario {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #isLeft: (fault: string) => boolean;
  readonly #style: RandomScenarioParameters;
  readonly #nodes: readonly number[];
  /** By the kinds of input. */
  readonly #actions: ReadonlyMap<number, string>;
  readonly #due: Sent[] = [];
  readonly #held = new Set<Sent>();
  #partition: NetworkPartition;
  #episode: ScenarioEpisode | undefined;
  /** By node, how many more episodes begin before its paused threads go on. */
  readonly #pausedFor: number[];

  /** @param cluster is in the first state. The caller takes each step in it before it asks for the next. */
  constructor(cluster: Cluster, random: Random, isLeft: (fault: string) => boolean) {
    this.#cluster = cluster;
    this.#random = random;
    this.#isLeft = isLeft;
    this.#nodes = [...cluster.locals.keys()];
    this.#pausedFor = this.#nodes.map(() => 0);
    this.#style = pickScenarioParameters(random);
    this.#actions = new Map(actionInputKinds(cluster.rules).map(([name, kind]) => [kind, name]));
    this.#partition = { group: this.#nodes, waits: () => false };
  }

  *steps(): Steps {
    const cluster = this.#cluster;
    const random = this.#random;
    const style = this.#style;
    const healed = this.#partition;
    for (const to of this.#nodes) {
      const inbox = cluster.rules.types.inbox.listOf(cluster.state[cluster.inboxes + to]!);
      this.#send(
        inbox.map((message) => ({ to, message })),
        1,
      );
    }
    yield* this.#settle();
    const someNode = (actor: number): number => (random.oneIn(3) ? random.pick(this.#nodes) : actor);
    for (const episode of new EpisodeGenerator(cluster, random, style).all()) {
      this.#episode = episode;
      for (const at of this.#nodes) this.#pausedFor[at]!--;
      this.#partition = episode.partition;
      yield* this.#give(episode.offer, 0);
      if (random.chance(style.lateness)) yield* this.#release(someNode(episode.offer.at));
      yield* this.#settle(episode.hops);
      if (episode.endsInCrash) yield* this.#crash(episode.offer.at);
      if (random.chance(style.faultiness)) yield* this.#crash(someNode(episode.offer.at));
      if (random.chance(style.faultiness)) yield* this.#resend(someNode(episode.offer.at));
      yield* this.#settle();
    }
    [this.#episode, this.#partition] = [undefined, healed];
    this.#pausedFor.fill(0);
    if (style.isWild && random.oneIn(2)) this.#send([...this.#held], 0);
    yield* this.#settle();
  }

  /** Lets jobs finish, nodes restart and messages arrive, until nothing is due. */
  *#settle(hops = Infinity): Steps {
    const random = this.#random;
    const due = this.#due;
    const { order, loss } = this.#style;
    for (let left = MAX_ARRIVALS_OF_NODE * this.#nodes.length; left > 0; left--) {
      const chore = this.#nextChore();
      if (chore !== undefined && (order !== "any" || random.oneIn(1 + due.length))) {
        yield* this.#give(chore, 0);
        continue;
      }
      const [sent] = due.splice({ oldest: 0, latest: -1, any: random.below(due.length) }[order], 1);
      if (sent === undefined) return;
      const { group } = sent.partition;
      const arrives = sent.hop === 0 || (group.includes(sent.to) && sent.hop <= hops && !random.chance(loss));
      if (arrives) yield* this.#deliver(sent);
      else this.#held.add(sent);
    }
  }

  /** A job or a restart. */
  #nextChore(): AvailableInput | undefined {
    const { waits } = this.#partition;
    for (let kind = RESTART; this.#actions.has(kind); kind--)
      for (const at of this.#nodes) {
        const [input] = this.#cluster.offers(at, kind);
        const isPaused = this.#pausedFor[at]! > 0 && this.#actions.get(kind) === RESUME_JOB_QUEUE_NAME;
        if (input !== undefined && !isPaused && !waits(at, kind)) return { at, kind, input };
      }
    return undefined;
  }

  /** Some messages to a node from earlier partitions arrive. Those that it would ignore stay for a later episode. */
  *#release(at: number): Steps {
    const held = [...this.#held].filter(({ to, partition }) => to === at && partition !== this.#partition);
    const { moves, locals } = this.#cluster;
    const old = this.#style.isWild ? this.#random.order(held) : held;
    let left = MAX_LATE;
    for (const sent of old) {
      if (left === 0 || !moves.isUp(locals[at]!)) return;
      if (moves.of(locals[at]!, sent.message).isIgnored) continue;
      left--;
      this.#held.delete(sent);
      if (this.#style.order === "any") this.#due.push({ ...sent, hop: 0 });
      else yield* this.#deliver({ ...sent, hop: 0 });
    }
  }

  *#deliver(sent: Sent): Steps {
    const cluster = this.#cluster;
    const random = this.#random;
    const { to: at, hop } = sent;
    const input = cluster.firstBefore(at, sent.message);
    if (input === undefined) return;
    const isOffered = cluster.offers(at, RECEIVE).includes(input);
    if (!isOffered || cluster.moveFor(at, RECEIVE, input) === undefined) return void this.#held.add(sent);
    if (input !== sent.message) {
      this.#due.push(sent);
      if (this.#isLeft("lose") && random.oneIn(2)) return yield this.#fault("lose", input);
    } else yield* this.#copy(sent);
    yield* this.#give({ at, kind: RECEIVE, input }, hop);
  }

  /** Perhaps keeps a copy of a message that is about to arrive. The network `messages` needs no fault for that. */
  *#copy(sent: Sent): Steps {
    const cluster = this.#cluster;
    const random = this.#random;
    const isToLeader = this.#episode?.offer.kind !== ELECTION_TIMER_KIND && cluster.leads(sent.to);
    const isEcho = isToLeader && random.chance(this.#style.echo);
    if (!isEcho && !random.chance(this.#style.copying)) return;
    if (this.#isLeft("duplicate")) yield this.#fault("duplicate", sent.message);
    else if (cluster.rules.network !== "messages") return;
    if (isEcho || random.oneIn(2)) this.#held.add(sent);
    else this.#due.push(sent);
  }

  /** The call may have a fault. */
  *#give({ at, kind, input: number }: AvailableInput, hop: number): Steps {
    const { moves, locals, calls } = this.#cluster;
    const action = this.#actions.get(kind)!;
    const options = moves.of(locals[at]!, number);
    const input = calls.nodes.inputs.decode(number);
    const fault = this.#drawPointFault(options.call);
    if (fault !== undefined) {
      const point = this.#random.pick(options.call.points![fault]!);
      if (fault === "pause") this.#pausedFor[at] = 1 + this.#random.below(3);
      this.#send(moves.withFault(options, fault, point).sends, hop + 1);
      yield { action: fault, choice: { place: { at, action, input, point } } };
    } else if (options.cuts.length > 0 && this.#isLeft("crash") && this.#random.chance(this.#style.tearing)) {
      const cut = this.#random.below(options.cuts.length);
      this.#send(moves.crashWithin(options, cut).sends, hop + 1);
      yield { action: "crash", choice: { point: crashPointWithinCall(at, { action, input, options, cut }) } };
    } else {
      if (at === this.#episode?.offer.at && this.#isSuccess(options.call))
        this.#partition = this.#episode.afterSuccess;
      this.#send(options.whole.sends, hop + 1);
      yield { action, choice: stepChoiceForInput(at, kind, input) };
    }
  }

  #drawPointFault({ points }: CachedNodeCall): PointFault | undefined {
    const possible = MARKED_POINT_FAULT_KINDS.filter((fault) => points?.[fault] && this.#isLeft(fault));
    return possible.find(() => this.#random.chance(POINT_FAULT_CHANCE));
  }

  #isSuccess({ local, next }: CachedNodeCall): boolean {
    const { locals } = this.#cluster.calls.nodes;
    const [before, after] = [locals.decode(local), locals.decode(next)];
    return (after.leads === true && !before.leads) || committedCount(after) > committedCount(before);
  }

  *#crash(at: number): Steps {
    const moves = this.#isLeft("crash") ? this.#cluster.crashesAt(at) : [];
    // Without a choice, no number is drawn, so that a seed gives the run that it has always given.
    const move = moves.length > 1 ? this.#random.pick(moves) : moves[0];
    if (move === undefined) return;
    this.#send(move.sends, 1);
    yield { action: "crash", choice: { point: crashPointBetween(at, move) } };
  }

  *#resend(to: number): Steps {
    const [message] = this.#isLeft("resend") ? this.#random.order(this.#cluster.resends(to)) : [];
    if (message === undefined) return;
    this.#send([{ to, message }], 0);
    yield this.#fault("resend", message);
  }

  #fault(action: NetworkFault, message: number): ScenarioStep {
    return { action, choice: { message: this.#cluster.calls.nodes.inputs.decode(message) } };
  }

  #send(sends: NodeMove["sends"], hop: number): void {
    for (const { to, message } of sends) this.#due.push({ to, message, hop, partition: this.#partition });
  }
}
