/** Builds XML from a tree of elements and escapes all text, so that a model's output cannot inject markup. */

import { escapeUnprintable, printableLines } from "./printable.ts";

export interface XmlElement {
  readonly name: string;
  readonly attributes: { readonly [name: string]: string | number };
  readonly content: readonly (XmlElement | string)[];
}

export function xmlElement(
  name: string,
  attributes: XmlElement["attributes"],
  ...content: XmlElement["content"][number][]
): XmlElement {
  return { name, attributes, content };
}

/** Prints an indented document. Text keeps its line breaks and is not indented. */
export function xmlDocument(root: XmlElement): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${print(root, "")}`;
}

function print({ name, attributes, content }: XmlElement, margin: string): string {
  const pairs = Object.entries(attributes).map(
    ([attribute, value]) => ` ${attribute}="${escaped(escapeUnprintable(String(value)))}"`,
  );
  const start = `${margin}<${name}${pairs.join("")}`;
  if (content.length === 0) return `${start}/>\n`;
  if (content.every((part) => typeof part === "string")) {
    return `${start}>${escaped(printableLines(content.join("")).join("\n"))}</${name}>\n`;
  }
  const inside = content.map((part) =>
    typeof part === "string" ? escaped(part) : print(part, `${margin}  `),
  );
  return `${start}>\n${inside.join("")}${margin}</${name}>\n`;
}

const ENTITIES: { readonly [character: string]: string } = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
};

function escaped(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => ENTITIES[character]!);
}
