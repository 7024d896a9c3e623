/** Formats a count as `12,345,678`. It avoids `toLocaleString`, whose first call takes as long as a small search. */
export function formatCount(value: number): string {
  return value.toFixed(0).replaceAll(/\B(?=(\d{3})+$)/g, ",");
}
