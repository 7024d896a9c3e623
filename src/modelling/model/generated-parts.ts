/**
 * A system that Muchado generates, from a program or from a library's nodes, gives the engine more than a written one: faster steps,
 * words for its traces, and control of its nodes. It hands these over in its field `generated`.
 */

import type { BlackBoxNodes } from "./black-box.ts";
import type { ParameterValues } from "./choice.ts";
import { type Instance, systemOf } from "./instance.ts";
import type { Model, System } from "./model.ts";
import type { PackedSuccessorFactory } from "./packed-steps.ts";
import type { StepRole } from "./step-role.ts";
import type { StepSummarizer } from "./step-summary.ts";

export interface GeneratedSystemHooks {
  /** All faults that a run can name, if the system has some only in runs that name them. */
  readonly faultNames?: readonly string[] | undefined;
  /** The search takes these in place of the bodies of the actions. */
  readonly packedSteps?: PackedSuccessorFactory | undefined;
  readonly summarize?: StepSummarizer;
  readonly blackBox?: BlackBoxNodes;
  /** Whether its steps run the code of clients, for which each thread must start a process. */
  readonly runsClients?: boolean;
  readonly clientCode?: ClientCode;
  /** The role of a step of clients, from the name of its action and its plain states. */
  roleOf?(action: string, before: object, after: object): Omit<StepRole, "action">;
  /** How a diagram shows a step that is taken in the plain state `before`, where its changes do not tell that. */
  trafficOf?(before: object, choice: ParameterValues): StepTraffic;
}

/** The user's own code that clients run. */
export interface ClientCode {
  /** The text of each file, by its absolute path. Installed packages are left out. */
  texts(): ReadonlyMap<string, string>;
  /** The names of the exported functions that the workload and the set-up call. */
  readonly operations: readonly string[];
  /** The model with these texts in place of their files. `close` ends the process that it has started. */
  modelWith(texts: ReadonlyMap<string, string>): { readonly model: Model; close(): void };
}

export interface StepTraffic {
  /** Where the step happens, the acting node first. */
  readonly nodes: readonly string[];
  /** The messages that set out or arrive. Equal messages of one network arrive in the order of their sending. */
  readonly transfers: readonly {
    readonly kind: "sent" | "received" | "lost";
    readonly network: string;
    readonly message: string;
    readonly node: string;
  }[];
}

/** The parts are right only for the system's own actions. The field is therefore not enumerable, and `{ ...system, actions }` lacks it. */
export function setGeneratedSystemHooks(system: System<unknown>, parts: GeneratedSystemHooks): void {
  Object.defineProperty(system, "generated", { value: parts, enumerable: false });
}

/** Empty for a written system. */
export const generatedSystemHooksOf = (instance: Instance): GeneratedSystemHooks =>
  systemOf(instance)?.generated ?? {};

export const packedSuccessorFactoryOf = (instance: Instance): PackedSuccessorFactory | undefined =>
  generatedSystemHooksOf(instance).packedSteps;

export const blackBoxOf = (instance: Instance): BlackBoxNodes | undefined =>
  generatedSystemHooksOf(instance).blackBox;

/** Whether an instance is a system of `muchado/clients`. */
export const runsClientCode = (instance: Instance): boolean =>
  generatedSystemHooksOf(instance).runsClients === true;

export const clientCodeOf = (instance: Instance): ClientCode | undefined =>
  generatedSystemHooksOf(instance).clientCode;

/** The faults that a run could name and does not. They have no budget, not even 0. */
export const unrequestedFaultNames = (instance: Instance): string[] =>
  generatedSystemHooksOf(instance).faultNames?.filter((name) => !(name in instance.budgets)) ?? [];

/** Whether an instance is a program on the ADO: its steps are packed, and its types decide whether clients are interchangeable. */
export const isAdoProgram = (instance: Instance): boolean =>
  packedSuccessorFactoryOf(instance) !== undefined && blackBoxOf(instance) === undefined;

/** Whether random runs can be scenarios, which keep to no restriction and seldom reach the end of a run. */
export const canRunScenarios = (instance: Instance): boolean =>
  blackBoxOf(instance)?.isRestricted === false &&
  instance.properties.every(([, { kind }]) => kind !== "atEnd");
