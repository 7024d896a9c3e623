/** What a system of black-box nodes needs from a run besides its steps. `systems/nodes/node-model.ts` makes such systems. */

import type { AnySchemaType } from "../schema/drafts/type.ts";
import { annotationsInType } from "./foreign-code.ts";
import type { Instance } from "./instance.ts";
import type { ActionWithChoice, PlainStep, StepLabel } from "./plain.ts";

interface Path {
  readonly first: object;
  readonly steps: readonly PlainStep[];
}

export interface BlackBoxNodes {
  /** With 0, the faults that the network is known to have, but that exist only in runs that name them. */
  readonly unnamedFaults: { readonly [fault: string]: 0 };
  /** Whether its bounds leave out runs, by deviations, a total of inputs or a prepared start. */
  readonly isRestricted: boolean;
  /** Whether the model adds properties to the built-in ones. */
  readonly hasOwnProperties: boolean;
  /** The actions that only depart from a schedule. The same run without that restriction has no such steps. */
  readonly schedulingActions: readonly string[];
  /** The faults in which a node still handles its message, so that a trace shows it as received. */
  readonly receivingFaults: readonly string[];
  /** Its settings and queues, as a text. */
  readonly setup: string;
  /** From now on, calls may take their outcomes from other instances on this thread. Such a search can give no verdict. */
  shareCalls(): void;
  /** From now on, steps drop each message that its receiver ignores, unless {@link verify} has objected or every message counts. */
  dropIgnored(): void;
  /**
   * Checks what a complete search has assumed about the nodes. It yields often, so that it can be interrupted.
   * @returns whether the search stands; if not, it has dropped a message that matters or trusted a false `symmetric`, and must be repeated
   * @throws Error if nodes with equal dumps or equal inputs behave differently
   */
  verify(): Generator<void, boolean>;
  /** From now on, the first timer fires at any node, as in a search that has refuted `symmetric`.  @returns whether that is new */
  forgoSymmetry(): boolean;
  stepper(instance: Instance): BlackBoxStepper;
  /** The steps of a novelty search, which leaves out most states; `undefined` with deviations. */
  novelSteps(instance: Instance, first: Int32Array): Iterable<NovelStep> | undefined;
  /** Names the fields of a node that have the most distinct values, if its host can. */
  variedFields(): string | undefined;
  /** Whether two plain states differ at most in the texts of failures, which may have times or addresses. */
  areAlike(one: object, other: object): boolean;
  /** A state of the same model at other bounds, with local states that these nodes know. */
  adopt(state: object, from: BlackBoxNodes): object;
  /** The same steps without dropping, so that a trace shows every message and replays on a new instance. */
  withAllMessages(instance: Instance, path: Path): Path;
  /** Gives each node the inputs of a path anew, without remembered calls.  @returns what differs, if anything */
  disagreementOn(path: Path): string | undefined;
  /** What the nodes get in a step from the state `before`; without arguments, what they get in the first state. */
  inputsOf(before?: object, step?: Pick<StepLabel, "action" | "choice">): NodeInput[];
  /** The kind of message or request that a step with this choice is about, as `vote` or `read`, if it has a name. */
  inputKindOf(choice: StepLabel["choice"]): string | undefined;
  /** What a node takes back in a step, as `drops entries`. What a crash loses does not count. */
  setbackIn(before: object, step: Pick<StepLabel, "action">, after: object): string | undefined;
  /** What a node writes in a step from the state `before`, and what a crash loses. Empty in a run without crashes. */
  notesOn(before: object, step: Pick<StepLabel, "action" | "choice">): string[];
}

/** What random runs need of the nodes. States are packed. */
export interface BlackBoxStepper {
  /** Writes the state after a step.  @returns whether the step is enabled */
  take(step: ActionWithChoice, before: Int32Array, after: Int32Array): boolean;
  /** The steps of a random run from the first state. The caller takes each in `state` before it asks for the next. */
  scenario(state: Int32Array, seed: number): Iterable<ActionWithChoice>;
}

/** A step between packed states. */
export interface NovelStep {
  readonly action: number;
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** Whether it leads to a state so unlike the earlier ones that it is worth a costly property. */
  readonly isLandmark: boolean;
}

/** One input of one node, with what the node did. Inputs and effects are JSON, as a harness reads and writes them. */
export interface NodeInput {
  /** From 0. */
  readonly node: number;
  /** A crash is `{ kind: "crash" }`. If it interrupts a call, that call lists only the effects before it. */
  readonly input: object;
  readonly effects: readonly object[];
}

/** By the field of the state that holds the nodes, which a wrapper keeps. */
export const blackBoxesOfFields = new WeakMap<AnySchemaType, BlackBoxNodes>();

/** The nodes of an instance, even if a wrapper has changed their system. */
export const blackBoxesIn = ({ root }: Instance): BlackBoxNodes[] =>
  annotationsInType(blackBoxesOfFields, root);

export const hasBlackBoxes = (instance: Instance): boolean => blackBoxesIn(instance).length > 0;
