/** What a mapping says of the origin of an event: its node, its time and its vector clock. */

import { describeValue, invokeLogMapping, logMappingError } from "./call-mapping.ts";
import type { LoggedEvent, Mapping, RawLogEventValue } from "./mapping.ts";

export type VectorClock = { readonly [node: string]: number };

export function nodeOfEvent(mapping: Mapping, event: LoggedEvent): string {
  if (mapping.node === undefined) return event.file ?? "";
  const node: unknown = invokeLogMapping(event, "node", () => mapping.node!(event.value));
  if (["string", "number", "bigint"].includes(typeof node)) return String(node);
  throw logMappingError(event, `node is ${describeValue(node)}: return a name or a number`);
}

export function clockOfEvent(mapping: Mapping, event: LoggedEvent): VectorClock | undefined {
  if (mapping.clock === undefined) return undefined;
  const clock: unknown = invokeLogMapping(event, "clock", () => mapping.clock!(event.value));
  if (typeof clock !== "object" || clock === null)
    throw logMappingError(event, `clock is ${describeValue(clock)}: return numbers by the names of nodes`);
  for (const [name, count] of Object.entries(clock))
    if (typeof count !== "number")
      throw logMappingError(event, `clock has ${name}: ${describeValue(count)}, which is not a number`);
  return clock as VectorClock;
}

export function timeOfEvent(mapping: Mapping, event: LoggedEvent): number | undefined {
  if (mapping.time === undefined) return undefined;
  const time: unknown = invokeLogMapping(event, "time", () => {
    try {
      return mapping.time!(event.value);
    } catch (error) {
      // Arithmetic on a timestamp in nanoseconds fails on a bigint, and rounding it does no harm.
      if (error instanceof TypeError) return mapping.time!(bigintsToNumbers(event.value));
      throw error;
    }
  });
  if (typeof time === "bigint" || (typeof time === "number" && !Number.isNaN(time))) return Number(time);
  throw logMappingError(
    event,
    `time is ${describeValue(time)}: return milliseconds, such as Date.parse(event.time)`,
  );
}

function bigintsToNumbers(value: RawLogEventValue): RawLogEventValue {
  if (typeof value !== "object" || value === null) return typeof value === "bigint" ? Number(value) : value;
  if (Array.isArray(value)) return value.map(bigintsToNumbers);
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, bigintsToNumbers(part)]));
}
