/** Keeps EDN names and numbers distinct where their JSON forms would collide. */

import type { Value } from "../operations/value.ts";

/** EDN makes distinctions that JSON lacks: a name is a string, a keyword or a symbol, and 1 differs from 1.0. */
export type EdnNameKind = "string" | "keyword" | "symbol";

const MARKS: Readonly<Record<EdnNameKind, string>> = { string: "", keyword: ":", symbol: "'" };

const MAX_NAMES_TO_LOOK_FOR = 20;

interface Changes {
  readonly changed?: ReadonlyMap<string, string>;
  readonly decimals?: ReadonlySet<number>;
  readonly notesStrings?: boolean;
}

/** How names and numbers of one EDN text are written as values. Each is what it would be in JSON, a keyword its name,
 *  unless the text has different ones of that name: then a keyword keeps its colon, a symbol gets a quote, and 1.0 is the
 *  record `{"#number": "1.0"}`. Whether that is so is known at the end of the text, which is then read a second time. */
export class EdnNameDisambiguator {
  readonly #met: Readonly<Record<EdnNameKind, Set<string>>> = {
    string: new Set(),
    keyword: new Set(),
    symbol: new Set(),
  };
  readonly #integers = new Set<number>();
  readonly #wholeDecimals = new Set<number>();
  readonly #changed: ReadonlyMap<string, string>;
  readonly #decimals: ReadonlySet<number>;

  readonly #notesStrings: boolean;

  constructor({ changed = new Map(), decimals = new Set(), notesStrings = false }: Changes = {}) {
    this.#changed = changed;
    this.#decimals = decimals;
    this.#notesStrings = notesStrings;
  }

  name(kind: EdnNameKind, name: string): string {
    // There are far more strings than other names, and hardly ever one that matters.
    if (kind !== "string" || this.#notesStrings) this.#met[kind].add(name);
    return this.#changed.size === 0 ? name : (this.#changed.get(`${kind} ${name}`) ?? name);
  }

  /** Whether a string in `text`, where strings were not noted, may be the name of a keyword or a symbol. */
  mayMeetStringsIn(text: string): boolean {
    const names = new Set([...this.#met.keyword, ...this.#met.symbol]);
    if (names.size === 0) return false;
    if (names.size > MAX_NAMES_TO_LOOK_FOR || text.includes("\\u")) return true;
    return [...names].some((name) => text.includes(`"${name}"`));
  }

  integer(value: number): number {
    this.#integers.add(value);
    return value;
  }

  /** A number with a point or an exponent. */
  decimal(value: number): Value {
    if (!Number.isSafeInteger(value)) return value;
    this.#wholeDecimals.add(value);
    return this.#decimals.has(value) ? { "#number": `${value}.0` } : value;
  }

  /** The spelling that tells apart what was met; nothing if this one does. */
  settled(): EdnNameDisambiguator | undefined {
    const { string, keyword, symbol } = this.#met;
    const taken = new Set(string);
    const changed = new Map<string, string>();
    const settle = (kind: EdnNameKind, names: ReadonlySet<string>): void => {
      for (const name of names) {
        let text = name;
        while (taken.has(text)) text = MARKS[kind] + text;
        taken.add(text);
        if (text !== name) changed.set(`${kind} ${name}`, text);
      }
    };
    settle("keyword", keyword);
    settle("symbol", symbol);
    const decimals = new Set([...this.#wholeDecimals].filter((value) => this.#integers.has(value)));
    const isSettled = changed.size === 0 && decimals.size === 0;
    return isSettled ? undefined : new EdnNameDisambiguator({ changed, decimals });
  }
}
