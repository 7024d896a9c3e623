/** Formats named values as `name=value`. */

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
