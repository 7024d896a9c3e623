/**
 * Sentences with places for particulars, which can be read back. `{name}` stands for a value. `{name?yes|no}` stands for one of two
 * texts, of which the second is empty if it is left out.
 */

export type TemplateValues = { readonly [name: string]: string | number | boolean };

const PLACE = /\{(\w+)(?:\?([^|}]*)\|?([^}]*))?\}/g;

/** @throws TypeError if a particular is missing */
export function fillTemplate(template: string, particulars: TemplateValues): string {
  return template.replace(PLACE, (_, name: string, yes: string | undefined, no: string) => {
    const value = particulars[name];
    if (value === undefined) throw new TypeError(`the sentence "${template}" needs ${name}`);
    return yes === undefined ? String(value) : value ? yes : no;
  });
}

/** The template for a reader: values in capitals, and texts that may differ in brackets. */
export function formatTemplateForReader(template: string): string {
  return template.replace(PLACE, (_, name: string, yes: string | undefined, no: string) =>
    yes === undefined ? name.toUpperCase() : `[${yes}${no && ` / ${no}`}]`,
  );
}

/** The first of `entries` whose template gives this sentence, and the particulars with which it does. */
export function matchTemplate<E extends { readonly sentence: string }>(
  sentence: string,
  entries: { readonly [id: string]: E },
): { readonly id: string; readonly entry: E; readonly particulars: TemplateValues } | undefined {
  for (const [id, entry] of Object.entries(entries)) {
    const particulars = particularsIn(sentence, entry.sentence);
    if (particulars !== undefined) return { id, entry, particulars };
  }
  return undefined;
}

function particularsIn(sentence: string, template: string): TemplateValues | undefined {
  const places = [...template.matchAll(PLACE)];
  if (places.length === 0) return sentence === template ? {} : undefined;
  if (!sentence.startsWith(template.slice(0, places[0]!.index))) return undefined;
  const parts = places.map(({ 0: place, 2: yes, 3: no = "", index }, i) => {
    const after = template.slice(index + place.length, places[i + 1]?.index);
    return `(${yes === undefined ? ".*?" : `${literally(yes)}|${literally(no)}`})${literally(after)}`;
  });
  const found = new RegExp(`^${parts.join("")}$`, "s").exec(sentence.slice(places[0]!.index));
  if (found === null) return undefined;
  return Object.fromEntries(
    places.map(([, name, yes], i) => [name!, yes === undefined ? found[i + 1]! : found[i + 1] === yes]),
  );
}

const literally = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
