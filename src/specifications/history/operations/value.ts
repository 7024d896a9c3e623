/** The values in histories, and how they are compared and written. */

/** An argument or a result as a history records it: what JSON can say, and integers of any size. */
export type Value =
  null | boolean | number | bigint | string | readonly Value[] | { readonly [field: string]: Value };

/** The text that equal values share and different ones do not; fields are sorted by name. Reads like JSON. */
export function canonicalText(value: Value): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (isList(value)) return `[${value.map(canonicalText).join(",")}]`;
  const fields = Object.keys(value).sort();
  return `{${fields.map((field) => `${JSON.stringify(field)}:${canonicalText(value[field]!)}`).join(",")}}`;
}

/** Another text that identifies a value. It is no JSON, and quicker for long strings, which follow their length unescaped. */
export function valueIdentityKey(value: Value): string {
  if (typeof value === "string") return `${value.length}'${value}`;
  return isList(value) ? `[${value.map(valueIdentityKey).join()}]` : canonicalText(value);
}

/** Whether two values have the same canonical text. */
export function isSameValue(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (typeof a === "string" || typeof b === "string" || a === null || b === null) return false;
  if (typeof a !== "object" || typeof b !== "object")
    return typeof a !== "object" && typeof b !== "object" && String(a) === String(b);
  if (isList(a) || isList(b))
    return isList(a) && isList(b) && a.length === b.length && a.every((item, i) => isSameValue(item, b[i]!));
  const fields = Object.keys(a);
  return (
    fields.length === Object.keys(b).length &&
    fields.every((field) => Object.hasOwn(b, field) && isSameValue(a[field]!, b[field]!))
  );
}

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}
