/** The sequential specification of a compare-and-set register. */

import type { SequentialObject } from "../operations/sequential-object.ts";
import { type ValueOriginTrait, withSequentialObjectTraits } from "../operations/traits.ts";
import { canonicalText, isSameValue, type Value } from "../operations/value.ts";

/** A register: read, write and compare-and-set, which says whether it wrote. */
export function sequentialRegisterObject(initial: Value = null): SequentialObject<Value> {
  const object: SequentialObject<Value> = {
    initial,
    apply(value, method, args) {
      if (method === "read" && args.length === 0) return [value, value];
      if (method === "write" && args.length === 1) return [args[0]!, null];
      if (method === "cas" && args.length === 2) {
        return isSameValue(value, args[0]!) ? [args[1]!, true] : [value, false];
      }
      throw new RangeError(
        `a register has no ${method} of ${args.length} arguments; it has read(), write(value) and cas(old, new)`,
      );
    },
    key: canonicalText,
    isReadOnly: ({ method, ...operation }) =>
      method === "read" || (method === "cas" && operation.kind === "complete" && operation.result === false),
  };
  const origins: ValueOriginTrait = {
    initial: [initial],
    brings: ({ method, args }) => (method === "read" ? [] : [args.at(-1)!]),
    shows: ({ method, args, result }) =>
      method === "read" ? [result] : method === "cas" && result === true ? [args[0]!] : [],
  };
  return withSequentialObjectTraits(object, { origins });
}
