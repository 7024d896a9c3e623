/**
 * Switches on types without limits, for states that are never packed. Trace validation uses them, because the numbers
 * and lengths in a real log have no bounds. Such types check the kind of a value but not its range, and sets and lists
 * have no capacity.
 */

let isOn = false;

/** Whether types are now created without limits. A model asks this to drop limits that exist only for packing. */
export const isBoundless = (): boolean => isOn;

/** Calls `make`; the types that it creates have no limits. */
export function boundlessly<T>(make: () => T): T {
  const before = isOn;
  isOn = true;
  try {
    return make();
  } finally {
    isOn = before;
  }
}
