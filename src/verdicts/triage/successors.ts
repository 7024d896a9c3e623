/** Extends a trail by each step that is enabled at its end. */

import { generatedSystemHooksOf, packedSuccessorFactoryOf } from "../../modelling/model/generated-parts.ts";
import type { Instance } from "../../modelling/model/instance.ts";
import { EnabledStepEnumerator } from "../../search/explore/steps/enabled-steps.ts";
import { StepDescriptorReader } from "../../systems/language/theorem/step-roles.ts";
import type { Trail } from "./trail.ts";

export type TrailSuccessors = (before: Trail) => Trail[];

/** The steps of a program, or of clients, get their roles. */
export function trailSuccessorsOf(instance: Instance): TrailSuccessors {
  const roles = StepDescriptorReader.of(instance) ?? clientRoleReaderOf(instance);
  const extend = (before: Trail, action: number, state: Int32Array, told: readonly string[]): Trail =>
    roles === undefined
      ? { state, before, action }
      : { state, before, action, role: roles.roleOf(action, before.state, state, told) };
  const packed = packedSuccessorFactoryOf(instance)?.(instance);
  if (packed === undefined) {
    const steps = new EnabledStepEnumerator(instance);
    return (before) => {
      const found = steps.of(before.state);
      const told = roles && steps.told();
      return found.map(({ action, after }, i) => extend(before, action, after, told?.[i] ?? []));
    };
  }
  const after = new Int32Array(instance.words);
  return (before) => {
    const successors: Trail[] = [];
    after.set(before.state);
    packed.expand(before.state, after, (action, told) => {
      successors.push(extend(before, action, after.slice(), told));
      after.set(before.state);
    });
    return successors;
  };
}

function clientRoleReaderOf(instance: Instance): Pick<StepDescriptorReader, "roleOf"> | undefined {
  const { roleOf } = generatedSystemHooksOf(instance);
  const plain = (words: Int32Array): object => instance.root.load(words, instance.address) as object;
  return (
    roleOf && {
      roleOf: (action, before, after) => ({
        action,
        ...roleOf(instance.transitions[action]!.name, plain(before), plain(after)),
      }),
    }
  );
}
