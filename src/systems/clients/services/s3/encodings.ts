/** The encodings of S3's texts: UTF-8, URLs and XML. Bytes are strings with one character for each. */

export const encodeUtf8 = (text: string): string => Buffer.from(text).toString("latin1");
export const decodeUtf8 = (bytes: string): string => Buffer.from(bytes, "latin1").toString();

/** Decodes a path as S3 does, which reads `+` as a space. Returns `undefined` if an escape is malformed. */
export function decodePath(path: string): string | undefined {
  try {
    return decodeURIComponent(path.replaceAll("+", " "));
  } catch {
    return undefined;
  }
}

/** Encodes a key for a list with `encoding-type=url`: as in a form, but slashes stay. */
export const encodeKey = (key: string): string =>
  new URLSearchParams({ "": key }).toString().slice("=".length).replaceAll("%2F", "/");

const ENTITIES = new Map([
  ["amp", "&"],
  ["lt", "<"],
  ["gt", ">"],
  ["quot", '"'],
  ["apos", "'"],
]);
const ENTITY_NAMES = new Map([...ENTITIES].map(([name, character]) => [character, name]));

/** An element for each field that has a value. */
export function xmlFields(fields: {
  readonly [name: string]: string | number | boolean | undefined;
}): string {
  const given = Object.entries(fields).filter(([, value]) => value !== undefined);
  return given.map(([name, value]) => xmlElement(name, escapeXml(String(value)))).join("");
}

/** An element around other XML. */
export const xmlElement = (name: string, ...children: readonly string[]): string =>
  `<${name}>${children.join("")}</${name}>`;

/** What is inside each element of this name, still as XML. Such elements must not be nested. */
export function xmlContents(xml: string, name: string): string[] {
  const elements = xml.matchAll(new RegExp(`<${name}(?:\\s[^>]*)?>(.*?)</${name}>`, "gs"));
  return Array.from(elements, (match) => match[1]!);
}

/** The text of each element of this name. */
export const xmlTexts = (xml: string, name: string): string[] => xmlContents(xml, name).map(unescapeXml);

/** Control characters are escaped too, since a parser would turn a carriage return into a line feed. */
const escapeXml = (text: string): string =>
  text.replace(
    /[&<>"\p{Cc}]/gu,
    (one) => `&${ENTITY_NAMES.get(one) ?? `#x${one.charCodeAt(0).toString(16)}`};`,
  );

const unescapeXml = (xml: string): string =>
  xml.replace(/&(?:#(\d+|x[\da-fA-F]+)|(\w+));/g, (whole, code?: string, name = "") =>
    code === undefined ? (ENTITIES.get(name) ?? whole) : String.fromCodePoint(Number(`0${code}`)),
  );
