/** For tests: parts of a state, looked at in the ways in which plain data are. */

import { isDeepStrictEqual } from "node:util";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { strictDraft } from "../model/audit/strict-draft.ts";
import { type AnyType, Scalar } from "./drafts/type.ts";
import { equal } from "./equal.ts";
import { Packed, Plain } from "./test-packed.ts";
import { kindsOfStates } from "./test-states.ts";
import { CellsPlace, RowsPlace } from "./types/array.ts";
import { RecordPlace } from "./types/record.ts";

const idioms: { readonly [idiom: string]: (part: object) => unknown } = {
  "{ ...part }": (part) => ({ ...part }),
  "{ toString, ...rest }": (part) => {
    const { toString: _, ...rest } = part;
    return rest;
  },
  "Object.values": (part) => Object.values(part),
  "Object.entries": (part) => Object.entries(part),
  "Object.assign": (part) => Object.assign({}, part),
  "for … in": (part) => {
    const names: string[] = [];
    for (const name in part) names.push(name);
    return names;
  },
  "JSON.stringify": (part) => JSON.stringify(part),
  structuredClone: (part) => structuredClone(part),
  String: (part) => String(part),
  "a template": (part) => `${part}`,
};

/** Those that no draft notices by itself, but one that is looked at closely. */
const unnoticed: typeof idioms = {
  "Object.keys": (part) => Object.keys(part),
  "Object.getOwnPropertyDescriptors": (part) => Object.keys(Object.getOwnPropertyDescriptors({ ...part })),
};

/** A value as a draft shows it: an array stands at its indices. */
function shown(type: AnyType, value: unknown): unknown {
  if (type instanceof RecordPlace) {
    const fields = type.fields.map(([name, field]) => [name, shown(field, (value as object)[name as never])]);
    return Object.fromEntries(fields);
  }
  if (type instanceof RowsPlace || type instanceof CellsPlace) {
    const element = type instanceof RowsPlace ? type.row : type.item;
    const elements = (value as unknown[]).map((part) => shown(element, part));
    return [...new Array(Math.max(0, type.index.low)).fill(undefined), ...elements];
  }
  return value;
}

interface Part {
  readonly draft: object;
  readonly value: object;
}

/** The parts of a state that are changed where they stand, itself included. */
function partsIn(type: AnyType, draft: unknown, value: unknown): Part[] {
  if (type instanceof Scalar) return [];
  const own = { draft: draft as object, value: shown(type, value) as object };
  if (type instanceof RecordPlace)
    return [
      own,
      ...type.fields.flatMap(([name, field]) =>
        partsIn(field, draft![name as never], (value as object)[name as never]),
      ),
    ];
  if (type instanceof RowsPlace)
    return [
      own,
      ...type.index.values().flatMap((at, i) => partsIn(type.row, draft![at as never], value![i as never])),
    ];
  return [own];
}

/** What an idiom makes of a part, as text; an error that says what to write is as good as the right answer. */
function made(look: () => unknown): string {
  try {
    return JSON.stringify(look(), (_, value) => (value === undefined ? "undefined" : value));
  } catch (error) {
    return (error as Error).message.includes("values()") ? "refused" : String(error);
  }
}

/** All that a body, a property or a replay can be handed of a state. */
export const drafts = {
  "a body": (type: RecordPlace<object, unknown>, value: object) => {
    const packed = new Packed(type);
    packed.value = value;
    return packed.draft();
  },
  "a body that indexes arrays": (type: RecordPlace<object, unknown>, value: object) => {
    const packed = new Packed(type);
    packed.value = value;
    return packed.openDraft().draft;
  },
  "a property": (type: RecordPlace<object, unknown>, value: object) => {
    const packed = new Packed(type);
    packed.value = value;
    return packed.draft(new Int32Array(packed.words.length));
  },
  "a property that indexes arrays": (type: RecordPlace<object, unknown>, value: object) => {
    const packed = new Packed(type);
    packed.value = value;
    return packed.openDraft(new Int32Array(packed.words.length)).draft;
  },
  "a replay": (type: RecordPlace<object, unknown>, value: object) => {
    const plain = new Plain(type);
    plain.value = value;
    return plain.draft;
  },
};

/** Tests that compare what all of them see with plain data, in so many values for each kind of state. */
export function describeIdioms(numRuns: number): void {
  describe.each(Object.entries(drafts))("what %s sees of a state", (_, draftOf) => {
    test.each(kindsOfStates)("is the plain value, in every idiom, or is refused: %s", (_, states) => {
      const values = states.chain((state) => fc.tuple(fc.constant(state), state.value));
      const property = fc.property(values, ([{ type }, value]) => {
        const draft = draftOf(type as RecordPlace<object, unknown>, value as object);
        const plain = drafts["a replay"](type as RecordPlace<object, unknown>, value as object);
        for (const part of partsIn(type, draft, value)) {
          for (const [idiom, look] of Object.entries(idioms)) {
            const found = made(() => look(part.draft));
            if (found !== "refused") expect([idiom, found]).toEqual([idiom, made(() => look(part.value))]);
          }
          expect(equal(part.draft, part.value)).toBe(true);
          expect(equal(part.value, part.draft)).toBe(true);
        }
        for (const part of partsIn(type, strictDraft(type, plain, {}), value)) {
          expect(["refused", "true"]).toContain(made(() => isDeepStrictEqual(part.draft, part.value)));
          for (const [idiom, look] of Object.entries(unnoticed)) {
            const found = made(() => look(part.draft));
            if (found !== "refused") expect([idiom, found]).toEqual([idiom, made(() => look(part.value))]);
          }
        }
      });
      fc.assert(property, { numRuns, seed: 1 });
    });
  });
}
