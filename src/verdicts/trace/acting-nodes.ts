/** Finds the nodes of a state, and the nodes that take a step. */

import type { ParameterValues } from "../../modelling/model/choice.ts";
import type { Transition } from "../../modelling/model/instance.ts";
import type { AnySchemaType } from "../../modelling/schema/drafts/type.ts";
import { hasSameJsonText } from "../../modelling/schema/plain/same.ts";
import { MutableScalarArrayType } from "../../modelling/schema/types/array.ts";
import { MutableRecordType } from "../../modelling/schema/types/record.ts";
import { MutableNestedArrayType } from "../../modelling/schema/types/rows.ts";
import { NodeType } from "../../modelling/schema/types/values.ts";
import { isChannelArrayType } from "./networks.ts";

/** The printed names of all nodes that have a part of the state, and then of the objects that they share. */
export function nodeNamesInStateType(type: AnySchemaType): string[] {
  return [...new Set(partsOf(type).map(({ node }) => node))];
}

/** The nodes that a step's parameters name, then those whose part of the state it changes. */
export function actingNodes(
  type: AnySchemaType,
  { parameters }: Transition,
  choice: ParameterValues,
  [before, after]: readonly [object, object],
): string[] {
  const named = parameters.flatMap(([name, domain]) => domain.nodesIn(choice[name]));
  const changed = partsOf(type).flatMap(({ node, read }) =>
    hasSameJsonText(read(before), read(after)) ? [] : [node],
  );
  return [...new Set([...named, ...changed])];
}

/**
 * Picks the acting node nearest to a network. This matters for embedded systems, which each have their own nodes and
 * networks.
 */
export function nearestNodePicker(
  type: AnySchemaType,
): (network: string, nodes: readonly string[]) => string | null {
  const parts = partsOf(type);
  const distance = (network: string, node: string): number => {
    const fields = network.split(".");
    const shared = parts
      .filter((part) => part.node === node)
      .map(({ path }) => fields.findIndex((field, i) => field !== path[i]));
    return -Math.max(0, ...shared);
  };
  return (network, nodes) =>
    nodes.length < 2
      ? (nodes[0] ?? null)
      : nodes.toSorted((a, b) => distance(network, a) - distance(network, b))[0]!;
}

/** A part of the state that belongs to a node. */
interface PartOfNode {
  readonly node: string;
  /** The path of fields that leads to the part. */
  readonly path: readonly string[];
  readonly isObject: boolean;
  read(state: unknown): unknown;
}

/** The parts of the state that belong to nodes, and then those of shared objects. Nodes come first because they take the steps. */
function partsOf(type: AnySchemaType): PartOfNode[] {
  const parts = partsByNode(type, [], (value) => value);
  return [...parts.filter(({ isObject }) => !isObject), ...parts.filter(({ isObject }) => isObject)];
}

function partsByNode(
  type: AnySchemaType,
  path: readonly string[],
  read: (state: unknown) => unknown,
): PartOfNode[] {
  if (type instanceof MutableRecordType) {
    return type.fields.flatMap(([name, field]) => {
      const readField = (state: unknown): unknown => (read(state) as { [field: string]: unknown })[name];
      return type.isByNode
        ? [{ node: name, path, isObject: type.areObjects, read: readField }]
        : partsByNode(field, [...path, name], readField);
    });
  }
  if (
    !(type instanceof MutableNestedArrayType || type instanceof MutableScalarArrayType) ||
    isChannelArrayType(type)
  )
    return [];
  const { index } = type;
  if (!(index instanceof NodeType)) return [];
  return index.values().map((value, i) => ({
    node: index.print(value),
    path,
    isObject: false,
    read: (state) => (read(state) as readonly unknown[])[i],
  }));
}
