/** Named numbers, and their text as `name=value`. */

/** Whole numbers by name, such as bounds. */
export interface Assignments {
  readonly [name: string]: number;
}

/** `nodes=3, crash=1` */
export function assignmentsText(values: Assignments, separator = ", "): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${value}`)
    .join(separator);
}

/** Orders sizes roughly. */
export const sumOfAssignedValues = (values: Assignments): number =>
  Object.values(values).reduce((sum, one) => sum + one, 0);
