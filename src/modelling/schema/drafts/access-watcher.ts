/** Lets the engine watch what bodies read and overwrite in a packed state, as they do it. */

/** Accessors call a watcher before each access to the bits that it has asked for. A call may throw. */
export interface AccessWatcher {
  /** The bits for which {@link look} is called. */
  readonly reads: Int32Array;
  /** The bits for which {@link overwrite} and {@link insert} are called. */
  readonly writes: Int32Array;
  look(word: number, mask: number): void;
  /** The body reads what these bits were before it replaced them. */
  lookAtOld(word: number, mask: number): void;
  /** The bits get a value that does not depend on their old one. */
  overwrite(word: number, mask: number): void;
  /** An element goes into a sorted set with these bits. The result tells the body nothing. */
  insert(word: number, mask: number): void;
  /** The body has run again on plain data, where it may have read anything. */
  lookAtAll(): void;
  /** The watcher of the set of records or messages at `path`. */
  setAt(path: string): SetWatcher;
}

/** Learns which elements a query of a set is about, which the bits that it reads do not tell. */
export interface SetWatcher {
  /** The query is about the element with this code.  @returns whether the watcher has put that element there */
  has(code: number): boolean;
  /** It is about the elements that have these fields. */
  match(fields: object): void;
  /** It is about the elements for which `test` has the result `sought`. */
  test(test: (element: never) => unknown, sought: boolean): void;
}

/** What {@link SetWatcher.match} gets for a query without a pattern or a test, such as `size`. */
export const MATCH_ALL_PATTERN: object = Object.freeze({});
