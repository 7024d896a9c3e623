/** A run of a cluster after its last fault, with a record of all inputs. The tests that `recovers` makes are such runs. */

import { observedMembershipOf, votersOf } from "../../../specifications/refine/members.ts";
import { type AddressedInput, observationOf } from "../calls/values.ts";
import { FaultFreeCluster, type InputAtNode, type RecoveryStartState } from "./calm-cluster.ts";
import type { RecoveryCheckSettings } from "./plan.ts";
import { hasLiveQuorums } from "./spared-nodes.ts";
import type { RecoveryCallCache } from "./trial-nodes.ts";

/** How often a leader's timers fire in a round, before another node times out. */
export const HEARTBEATS_PER_ROUND = 3;

/** The timers and requests of the tests, each as one object. */
export interface RecoveryStimuli {
  readonly elects: readonly AddressedInput[];
  readonly keepsAlive: readonly AddressedInput[];
  readonly leavesJoint: readonly AddressedInput[] | undefined;
  request(id: number): AddressedInput;
}

/** What all runs of a model share. */
export interface RecoveryContext {
  readonly known: RecoveryCallCache;
  readonly plan: RecoveryCheckSettings;
  readonly stimuli: RecoveryStimuli;
}

/** A timer or a request, and all inputs that the nodes got until the next one. Among them is the stimulus itself. */
export interface StimulusWithEnsuingInputs {
  readonly stimulus: InputAtNode;
  readonly given: readonly InputAtNode[];
}

export class FaultFreeRun {
  readonly cluster: FaultFreeCluster;
  /** The inputs that were due at the start, and those that followed from them. */
  readonly opening: InputAtNode[] = [];
  readonly rounds: StimulusWithEnsuingInputs[][] = [];
  protected readonly plan: RecoveryCheckSettings;
  protected readonly stimuli: RecoveryStimuli;

  constructor({ known, plan, stimuli }: RecoveryContext, start: RecoveryStartState) {
    this.cluster = new FaultFreeCluster(known, start);
    this.plan = plan;
    this.stimuli = stimuli;
  }

  /** All inputs that a node has got, and those that it would get in some further rounds. */
  inputsOf(node: number, further: readonly StimulusWithEnsuingInputs[][]): AddressedInput[] {
    const later = [...this.rounds, ...further].flat().flatMap(({ given }) => given);
    return [...this.opening, ...later].flatMap(({ at, input }) => (at === node ? input : []));
  }

  /** Whether too many voters are down. A node shows its voters only once it has started. */
  protected lacksQuorum(): boolean {
    const { locals } = this.cluster;
    if (!locals.includes(undefined) || locals.some((local) => local && !observationOf(local))) return false;
    return !hasLiveQuorums(locals, this.plan.needed);
  }

  /** The other members that are up, as a node sees them. */
  protected followersOf(at: number): number[] {
    const members = observedMembershipOf(this.cluster.localOf(at));
    const all = members && [...votersOf(members), ...(members.learners ?? [])];
    return this.cluster.up.filter((node) => node !== at && (all?.includes(node) ?? true));
  }

  /** Fires the timers of a leader, if the node is one. */
  protected keepAlive(at: number): void {
    for (const timer of this.stimuli.keepsAlive) if (this.cluster.localOf(at).leads) this.give(at, timer);
  }

  /** Fires the timers of a node that hears no leader, unless it is one. */
  protected timeOut(at: number): void {
    for (const timer of this.stimuli.elects) if (!this.cluster.localOf(at).leads) this.give(at, timer);
  }

  /** Gives a node a timer or a request in the current round.  @returns all inputs that the nodes have got */
  protected give(at: number, input: AddressedInput): InputAtNode[] {
    const stimulus = { at, input };
    const given = this.cluster.settle(stimulus);
    if (given.length > 0) this.rounds.at(-1)!.push({ stimulus, given });
    return given;
  }
}
