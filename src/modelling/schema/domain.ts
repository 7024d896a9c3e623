/** The interface of a domain: the values that a parameter of an action ranges over. */

import type { GeneratedCodeUnit } from "./drafts/code-unit.ts";
import type { BitPosition, PackedAddress } from "./drafts/layout.ts";
import type { AnySchemaType, Scalar } from "./drafts/type.ts";

/** The values a parameter takes in a state, in a fixed order. */
export interface Domain<V> {
  /** The part of the state the values are drawn from; none for the values of a type. */
  readonly within: AnySchemaType | undefined;
  /** The type of the values, where they have one. */
  readonly type: Scalar<V> | undefined;
  /**
   * Source of a loop that runs `body(code, value)` for each value, where `code` identifies the value within the domain.
   * `words` is the state drawn from, `address` that of `within`; `draft` is a view of the same state.
   */
  loopSource(
    unit: GeneratedCodeUnit,
    words: string,
    address: PackedAddress,
    body: (code: string, value: string) => string,
  ): string;
  /**
   * The values in a plain state: `current` is the plain value of `within`, and `draft` is the whole state.
   * @param shown converts a value to the form that model code receives
   */
  choices(current: unknown, draft: unknown, shown?: (value: V) => V): readonly V[];
  /** Whether model code computes or filters the values. */
  readonly isComputed?: boolean | undefined;
  print(value: V): string;
  /** The printed names of the acting nodes that a value identifies. */
  nodesIn(value: V): readonly string[];
  /** A numbering of the values that holds in all states, if there is one. */
  readonly numbering: DomainNumbering<V> | undefined;
  /** The same domain with `change` of each function that computes it. */
  withCode?(change: CodeTransform): Domain<V>;
}

export type CodeTransform = <Code extends (...given: never[]) => unknown>(code: Code) => Code;

/** Numbers the values of a domain from 0, independently of the state. */
export interface DomainNumbering<V> {
  readonly count: number;
  value(number: number): V;
  /** The bit that says whether a value is present, if it can be absent; `address` is that of `within`. */
  bit?(address: PackedAddress, number: number): BitPosition;
  /** Whether the state allows a value to be chosen. If this is absent, it always does. */
  passes?(draft: unknown, value: V): boolean;
}
