/**
 * Types without limits, for states that are never packed: those that explain the log of a real system, whose numbers and lengths
 * are what they are. Values are checked for what they are made of, and not for their range; sets and lists have no capacity.
 */

let isOn = false;

/** Whether types are made without limits now. A model asks this where its own limits are those of a packed state. */
export const isBoundless = (): boolean => isOn;

/** What `make` returns; the types that it makes have no limits. */
export function boundlessly<T>(make: () => T): T {
  const before = isOn;
  isOn = true;
  try {
    return make();
  } finally {
    isOn = before;
  }
}
