/** The `rename` of an interned type, written in several ways. */

import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { renameIds, symmetrySortsIn } from "../../../modelling/schema/renaming.ts";
import { interned, node, option } from "../../../modelling/schema/schema.ts";
import { explore } from "../explore.ts";
import { findSymmetry } from "../reduce/interchangeable.ts";

type Log = { by: number; turn: number }[];
type Rename = (log: Log, image: readonly number[]) => Log;

/** Three clients write three entries: 40 states, in 1 + 1 + 2 + 5 orbits. */
function countOrbits(rename: Rename): number {
  const client = node(3, "c");
  const build = () =>
    system({ log: interned<Log>([], { ids: { of: client, rename } }) }, ({ action }) => ({
      actions: {
        write: action({ by: client }, (s, { by }) => {
          if (s.log.length === 3) return false;
          s.log = [...s.log, { by, turn: s.log.length }];
        }),
      },
    }));
  const instance = instantiate(model({ name: "log", about: "a log", bounds: {}, system: build }));
  return explore(instance, { groups: findSymmetry(instance), maxBytes: 2 ** 24 }).states;
}

const inPlace: Rename = (log, image) => {
  for (const entry of log) entry.by = image[entry.by]!;
  return log;
};

test.each<[string, Rename]>([
  ["spread", (log, image) => log.map((entry) => ({ ...entry, by: image[entry.by]! }))],
  ["rest", (log, image) => log.flatMap(({ by, ...rest }) => [{ by: image[by]!, ...rest }])],
  ["structuredClone", (log, image) => inPlace(structuredClone(log), image)],
  [
    "JSON",
    (log, image) => JSON.parse(JSON.stringify(log), (name, value) => (name === "by" ? image[value] : value)),
  ],
])("A rename may use %s", (_, rename) => {
  expect(countOrbits(rename)).toBe(9);
});

test.each<[string, Rename, RegExp]>([
  ["changes its argument", inPlace, /`rename` of .* threw/],
  [
    "loses a field",
    (log, image) => log.map(({ by }) => ({ by: image[by]!, turn: 0 })),
    /`rename` of .* cannot be undone/,
  ],
  [
    "reorders fields",
    (log, image) => log.map(({ by, turn }) => ({ turn, by: image[by]! })),
    /symmetry is not possible/,
  ],
])("A rename that %s is refused", (_, rename, message) => {
  expect(() => countOrbits(rename)).toThrow(message);
});

test("A rename that loses a field is refused within another value too", () => {
  const type = option(interned<Log>([], { ids: { of: node(2), rename: () => [] } }));
  expect(() => renameIds(type, [{ by: 0, turn: 0 }], symmetrySortsIn(type)[0]!, [1, 0])).toThrow(
    "cannot be undone",
  );
});
