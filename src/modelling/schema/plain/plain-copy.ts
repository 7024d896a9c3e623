/** Copies values as a JSON round trip would, but preserves sharing: a part of several values is copied once. */
export class SharingJsonCopier {
  readonly #known = new WeakMap<object, unknown>();

  /** The copy of a value; `undefined` if JSON cannot represent it. */
  of(value: unknown): unknown {
    if (typeof value !== "object" || value === null) return roundTrip(value);
    if (this.#known.has(value)) return this.#known.get(value);
    // A reference back to this value is left out.
    this.#known.set(value, undefined);
    const copy = "toJSON" in value ? roundTrip(value) : this.#copy(value);
    this.#known.set(value, copy);
    return copy;
  }

  #copy(value: object): unknown {
    if (Array.isArray(value)) return Array.from(value, (element) => this.of(element) ?? null);
    if (value instanceof Number || value instanceof String || value instanceof Boolean)
      return roundTrip(value);
    const fields = Object.entries(value).map(([name, field]) => [name, this.of(field)] as const);
    return Object.fromEntries(fields.filter(([, field]) => field !== undefined));
  }
}

/** Like `JSON.stringify`, but it leaves out references that close a cycle: a model may choose among constants that have them. */
export function stringifyWithoutCycles(value: unknown, indent?: number): string | undefined {
  try {
    return JSON.stringify(value, null, indent);
  } catch {
    return JSON.stringify(new SharingJsonCopier().of(value), null, indent);
  }
}

function roundTrip(value: unknown): unknown {
  if (typeof value === "string" || typeof value === "boolean" || value === null) return value;
  const text = JSON.stringify(value) as string | undefined;
  return text === undefined ? undefined : JSON.parse(text);
}
