/**
 * Switches on types without limits, for states that are never packed. Trace validation uses them, because the numbers
 * and lengths in a real log have no bounds. Such types check the kind of a value but not its range, and sets and lists
 * have no capacity.
 */

/** `unpacked` types have their ranges, but sets have no capacity. A proof takes its models to be like that. */
let mode: "packed" | "unpacked" | "boundless" = "packed";

/** Whether types are now created without limits. A model asks this to drop limits that exist only for packing. */
export const isBoundless = (): boolean => mode === "boundless";

/** Whether the types that are now created can be packed. */
export const isSchemaTypeModePacked = (): boolean => mode === "packed";

/** Calls `make`; the types that it creates are of this kind. */
export function withSchemaTypeMode<T>(kind: typeof mode, make: () => T): T {
  const before = mode;
  mode = kind;
  try {
    return make();
  } finally {
    mode = before;
  }
}

export const withBoundlessTypes = <T>(make: () => T): T => withSchemaTypeMode("boundless", make);
