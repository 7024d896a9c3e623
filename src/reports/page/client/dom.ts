/** Builds DOM elements in one expression. Strings become text nodes, so a model's output is never parsed as markup. */

export type DomChild = Node | string | null;
export interface DomAttributes {
  readonly [name: string]: string | number | boolean | ((event: Event) => void) | undefined;
}

const SVG = "http://www.w3.org/2000/svg";

/** An element of HTML; an attribute that is `true` is present, one that is `false` or `undefined` is not. */
export function h<T extends keyof HTMLElementTagNameMap>(
  tag: T,
  attributes: DomAttributes = {},
  ...children: readonly DomChild[]
): HTMLElementTagNameMap[T] {
  return fillElement(document.createElement(tag), attributes, children);
}

/** An element of SVG. */
export function svg<T extends keyof SVGElementTagNameMap>(
  tag: T,
  attributes: DomAttributes = {},
  ...children: readonly DomChild[]
): SVGElementTagNameMap[T] {
  return fillElement(document.createElementNS(SVG, tag) as SVGElementTagNameMap[T], attributes, children);
}

function fillElement<E extends Element>(
  element: E,
  attributes: DomAttributes,
  children: readonly DomChild[],
): E {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value === true) element.setAttribute(name, "");
    else if (value !== undefined && value !== false) element.setAttribute(name, String(value));
  }
  element.append(...children.filter((child) => child !== null));
  return element;
}

/** Joins class names, and skips the falsy ones. */
export function joinClassNames(...words: readonly (string | false | null | undefined)[]): string {
  return words.filter((word) => word).join(" ");
}
