/** The callbacks through which a strict draft reports what model code does with it. */

import type { OutOfRange } from "../../../schema/drafts/errors.ts";
import type { AnySchemaType } from "../../../schema/drafts/type.ts";

/** A mutable part of the state, as a strict draft shows it. */
export interface StrictDraftPart {
  readonly view: object;
  /** The draft behind the view, without its checks. */
  readonly draft: object;
  readonly type: AnySchemaType;
  readonly path: string;
  /** The path of the record or array that holds it. */
  readonly parent: string;
  /** Whether it is a record in an array, which code may tell from the others by `===`. */
  readonly isRow: boolean;
}

export interface DraftObserver {
  /** The code reads a field or an element. */
  reading?(): void;
  /** The code gets a part. Returns the object that it gets instead. */
  part?(part: StrictDraftPart): object;
  /** Likewise for an immutable record or array: `view` shows `value`. */
  value?(view: object, value: object): object;
  /** The code reads a property of an array, which is a part or a value. */
  asking?(array: object, name: string | symbol): void;
  /** The code is about to write to `path`. */
  writing?(path: string): void;
  /** The state at `path` has taken a copy of `value`. */
  stored?(value: unknown, path: string): void;
  /** The code goes through all fields of the record at `path`, or of a value. */
  enumerating?(path: string | undefined): void;
  /** The code reads an index that an array lacks. That is no error unless something throws because of it. */
  missing?(error: () => OutOfRange): void;
}
