/** `12,345,678`. The first call of `toLocaleString` takes as long as a small search. */
export function count(value: number): string {
  return value.toFixed(0).replaceAll(/\B(?=(\d{3})+$)/g, ",");
}
