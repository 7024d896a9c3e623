/** Each idiom gives what it gives on ordinary objects, or is refused, wherever in a search or a simulation it runs. */

import { randomInt } from "node:crypto";
import { createRequire } from "node:module";
import { join } from "node:path";
import { inspect, isDeepStrictEqual } from "node:util";
import _ from "lodash";
import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import type { Model } from "../../../modelling/model/model.ts";
import { explore } from "../../../search/explore/explore.ts";
import { simulateAndReplay } from "../../../search/simulate/test/fixtures/simulated.ts";
import { sampleOf } from "../../../test/fixtures/tiers.ts";
import { check } from "../../embed/check.ts";
import { loadExportedModels, loadModuleExports } from "../../runner/targets/model-file.ts";
import { folder } from "./fixtures/command.ts";
import { CHANGEABLE, CONSTANTS, FIELDS, FILLING, ORDINARY, READING, WRITING } from "./fixtures/idioms.ts";

const IDIOMS = [...READING, ...WRITING];
const IMPORTED = { _, inspect, isDeepStrictEqual, randomInt };
const SLOPPY = 'const sloppy = (code) => new Function("x", code);';

/** The source of a function that runs an idiom, and returns its answer and its effect as text. */
const running = (idiom: string): string =>
  `(s) => JSON.stringify([(() => ${idiom.startsWith("{") ? idiom : `(${idiom})`})(), ${CHANGEABLE}])`;

/** What an idiom comes to on ordinary objects; `null` if it throws. */
function ordinarily(idiom: string): string | null {
  const source = `"use strict"; ${CONSTANTS} ${SLOPPY} const s = ${ORDINARY}; ${FILLING} return (${running(idiom)})(s);`;
  try {
    return new Function(...Object.keys(IMPORTED), source)(...Object.values(IMPORTED));
  } catch {
    return null;
  }
}

/** Two counters make 60,000 states, and the search comes to this one among the last hundred. */
const LATE = "s.n === 297 && s.m === 190";
const PLACES = ["first", "late", "property", "walk"] as const;

const FILE = `
import { randomInt } from "node:crypto";
import { inspect, isDeepStrictEqual } from "node:util";
import _ from ${JSON.stringify(createRequire(import.meta.url).resolve("lodash"))};
import { array, flag, list, model, option, range, record, sequence, set, subset, system } from "muchado";
${CONSTANTS} ${SLOPPY}
const placed = (place, run, expected) => model({ name: place, about: "an idiom", bounds: {}, system() {
  const digit = range(0, 3), ballot = record({ round: digit, node: digit });
  const [n, m] = { first: [0, 0], walk: [2, 0] }[place] ?? [299, 199];
  return system(${FIELDS}, ({ action, always }) => ({
    init: action({}, (s) => { ${FILLING} }),
    actions: {
      n: action({}, (s) => { if (s.n >= n) return false; s.n++; }),
      m: action({}, (s) => { if (s.m >= m) return false; s.m++; }),
      // It is enabled in every state, so that its first step is not the one with the idiom.
      use: action({}, (s) => {
        if (place === "property" || s.m === 199 || (place === "late" && !(${LATE}))) return;
        if (place === "walk" && s.n < n) return;
        s.isOther = run(s) !== expected;
        s.n = 299;
        s.m = 199;
      }),
    },
    properties: { same: always((s) => !s.isOther && (place !== "property" || !(${LATE}) || run(s) === expected)),
      ...(place === "walk" && { unused: always((s) => s.m === 0) }) },
  }));
} });
${IDIOMS.map(
  (idiom, i) =>
    `const run${i} = ${running(idiom)};\n${PLACES.map((place) => `export const ${place}${i} = placed("${place}", run${i}, ${JSON.stringify(ordinarily(idiom))});`).join("\n")}`,
).join("\n")}`;

const path = join(folder({ "idioms.mjs": FILE }), "idioms.mjs");
const withProbes = new Map((await loadExportedModels(path)).map((found) => [found.export, found.model]));
const inHand = new Map((await loadModuleExports(path)).exports) as ReadonlyMap<string, Model>;

type Outcome = "as ordinary objects" | "refused" | "something else";

function outcomeOf(name: string): Outcome {
  const { ending, states } = explore(instantiate(withProbes.get(name)!), { maxBytes: 2 ** 26 });
  expect(name.startsWith("first") || states > 50_000).toBe(true);
  return ending === "complete" ? "as ordinary objects" : ending === "fault" ? "refused" : "something else";
}

test("at least 200 idioms are tried in a first step, a late step and a property", () => {
  expect(new Set(READING).size).toBeGreaterThanOrEqual(200);
});

/** Two searches of 60,000 states for each idiom take minutes, so only the long run makes them all. */
const thinned = <T>(cases: readonly T[]): readonly T[] => sampleOf(cases, 5);
const SEARCHED_LATE = [READING, WRITING].flatMap(thinned);
const SIMULATED = [...thinned(READING), ...sampleOf(WRITING, 15)];

const refused: number[] = [];

describe.each(IDIOMS.map((idiom, i) => [idiom, i] as const))("the idiom %s", (idiom, i) => {
  test("gets the same verdict in a first step from a model file and from a model object", async () => {
    const first = outcomeOf(`first${i}`);
    expect(first).not.toBe("something else");
    const { failure, verdict } = await check(inHand.get(`first${i}`)!, { maxBytes: 2 ** 24 });
    expect(failure === null ? verdict : "refused", failure?.message).toBe(
      first === "refused" ? first : "holds",
    );
    if (first === "refused") refused.push(i);
  });

  if (SIMULATED.includes(idiom))
    test("behaves the same in a random run, shrunk or not, and in its replay", async () => {
      const isRefused = outcomeOf(`first${i}`) === "refused";
      const expected = isRefused
        ? { failure: expect.any(String) }
        : { state: { isOther: false }, replayed: "fails" };
      for (const isRaw of [false, true])
        expect(await simulateAndReplay(() => instantiate(withProbes.get(`walk${i}`)!), isRaw)).toMatchObject(
          expected,
        );
    });

  if (!SEARCHED_LATE.includes(idiom)) return;
  test("behaves the same in a first step, a late step and a property", () => {
    const [first, late, property] = PLACES.slice(0, 3).map((place) => outcomeOf(place + i));
    expect(late).toBe(first);
    // A write that changes nothing, such as `push()`, is no write.
    expect([first, ...(WRITING.includes(idiom) ? ["refused"] : [])]).toContain(property);
  });
});

test("check() on a model object refuses an unsupported idiom in a late step or a property too", async () => {
  expect(refused.length).toBeGreaterThan(50);
  for (const [k, i] of sampleOf([...refused.filter((_, k) => k % 8 === 0).entries()], 2)) {
    const { failure } = await check(inHand.get(`${k % 2 === 0 ? "late" : "property"}${i}`)!);
    expect([IDIOMS[i], failure !== null]).toEqual([IDIOMS[i], true]);
  }
});

test.each([
  "all[at] = EMPTY",
  "all[at] &&= EMPTY",
  "[all[at] = EMPTY] = []",
  "for (all[at] of [EMPTY]) {}",
  "({ row: all[at] = EMPTY } = 0)",
  "[...[all[at]]] = [EMPTY]",
  "({ EMPTY: all[at] } = { EMPTY })",
  "all.splice(at, 1, EMPTY)",
  "all.fill(EMPTY, at, at + 1)",
])("A write after `%s` in a helper leaves the constant alone", async (assignment) => {
  const source = `import { array, model, range, record, system } from "muchado";
const EMPTY = { x: 1 };
function reset(all, at) { ${assignment}; if (at === 0) all[at].x = 2; }
export default model({ name: "reset", about: "two rows", bounds: {}, system: () =>
  system({ rows: array(2, record({ x: range(0, 2) })) }, ({ action, always }) => ({
    actions: { reset: action({ at: range(0, 1) }, (s, { at }) => reset(s.rows, at)) },
    properties: { notReset: always((s) => s.rows[1].x !== 1) },
  })) });`;
  const file = join(folder({ "reset.mjs": source }), "reset.mjs");
  const bare = new Map((await loadModuleExports(file)).exports).get("default") as Model;
  expect((await check(bare, { maxBytes: 2 ** 24 })).verdict).toBe("violated");
  const [found] = await loadExportedModels(file);
  expect(explore(instantiate(found!.model), { maxBytes: 2 ** 24 }).ending).toBe("violation");
});
