import { describe, expect, test } from "vitest";
import { check, model, range, system } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { explore } from "../../../search/explore/explore.ts";
import { runToCompletion } from "../../../search/explore/paths/interruptible.ts";
import { smallRaft } from "../../../systems/nodes/test/fixtures/small-raft.ts";
import { judge } from "../../judge/judge.ts";
import { exitCodeOf, type Run } from "../../judge/run.ts";
import { triageRunViolations } from "../../judge/sort-violations.ts";
import type { ViolationSignature } from "../signature.ts";

const signaturesOf = ({ violations }: Run): ViolationSignature[] =>
  violations!.map(({ signature }) => signature);

/** `spoil` and `ruin` lead to the same state, from which `use` breaks `sound`. Then `worsen` breaks `tolerable`. */
const machine = model({
  name: "machine",
  about: "has two defects with one effect",
  bounds: { ticks: { default: 2, min: 0, max: 5, about: "needless steps" } },
  system: ({ ticks }) =>
    system({ clock: range(0, ticks), flaws: range(0, 1), harm: range(0, 2) }, ({ action, always }) => ({
      actions: {
        tick: action({}, (s) => s.clock < ticks && void s.clock++),
        spoil: action({}, (s) => s.flaws === 0 && void s.flaws++),
        ruin: action({}, (s) => s.flaws === 0 && void s.flaws++),
        use: action({}, (s) => s.flaws > 0 && s.harm === 0 && void s.harm++),
        worsen: action({}, (s) => s.harm === 1 && void s.harm++),
      },
      properties: {
        sound: always((s) => s.harm === 0 || `it is harmed at time ${s.clock}`),
        tolerable: always((s) => s.harm < 2),
      },
    })),
});

/** A run of an instance in which these signatures pass. */
function sorted(
  instance: ReturnType<typeof instantiate>,
  signatures: readonly ViolationSignature[],
  maxBytes = 2 ** 28,
): Run {
  const exploration = explore(instance, { pastViolations: true, maxBytes: 2 ** 28 });
  const circumstances = { target: "", repeat: "", workers: 1, seconds: 0 };
  const run = judge(instance, exploration, { ...circumstances, properties: instance.defaultProperties });
  return runToCompletion(
    triageRunViolations({ instance, exploration }, run, { known: { signatures }, maxBytes }),
  );
}

describe("the violations of a model", () => {
  const harmed = { property: "sound", reason: "it is harmed at time", at: "use" };
  const all = [
    { ...harmed, needs: ["spoil", "use"] },
    { ...harmed, needs: ["ruin", "use"] },
    { property: "tolerable" },
  ];

  test.for([0, 1, 5])("differ by the actions that they need, with %i needless steps", async (ticks) => {
    expect(signaturesOf(await check(machine, { all: true, bounds: { ticks } }))).toEqual(all);
  });

  test("pass only if all are known, and otherwise the trace shown is that of the new violation", () => {
    expect(exitCodeOf([sorted(instantiate(machine), all)])).toBe(0);
    const run = sorted(instantiate(machine), all.toSpliced(1, 1));
    expect(exitCodeOf([run])).toBe(1);
    expect(run.properties[0]!.trace!.steps.map(({ action }) => action)).toEqual(["ruin", "use"]);
    expect(run.properties.map(({ isKnown }) => isKnown)).toEqual([undefined, true]);
  });

  test("do not pass if a limit stops their triage", () => {
    const run = sorted(instantiate(machine), all, 1);
    expect([run.limit, exitCodeOf([run])]).toEqual(["memory", 2]);
  });

  test("are counted separately if their last actions differ, even if the actions are interchangeable", async () => {
    const shop = model({
      name: "shop",
      about: "oversells in two ways",
      bounds: {},
      system: () =>
        system({ sold: range(0, 2), held: range(0, 1) }, ({ action, always }) => ({
          actions: {
            hold: action({}, (s) => s.held === 0 && s.sold < 2 && void s.held++),
            sell: action({}, (s) => s.sold < 2 && void s.sold++),
            swap: action({}, (s) => s.sold === 1 && s.held === 1 && void s.sold++),
          },
          properties: { stocked: always((s) => s.sold + s.held <= 2) },
        })),
    });
    expect(signaturesOf(await check(shop, { all: true })).map(({ at }) => at)).toEqual(["sell", "swap"]);
  });

  test("are told apart for properties of steps, of ends and of runs", async () => {
    const falling = model({
      name: "falling",
      about: "falls in two ways",
      bounds: {},
      system: () =>
        system({ height: range(0, 2) }, ({ action, step, atEnd, eventually }) => ({
          init: action({}, (s) => {
            s.height = 2;
          }),
          actions: {
            slip: action({}, (s) => s.height === 2 && void s.height--),
            drop: action({}, (s) => {
              if (s.height < 2) return false;
              s.height = 0;
            }),
          },
          properties: {
            rises: step((before, after) => after.height >= before.height),
            endsHigh: atEnd((s) => s.height === 2),
            lands: eventually((s) => s.height === 0),
          },
        })),
    });
    const found = signaturesOf(await check(falling, { all: true }));
    expect(found.map(({ property, at }) => `${property} ${at}`)).toEqual([
      ...["rises slip", "endsHigh slip", "rises drop", "endsHigh drop"],
      "lands undefined",
    ]);
  });
});

describe("a known violation of a library", () => {
  const library = smallRaft("commits-alone");
  const least = { election: 1, request: 1 };
  const known = signaturesOf(sorted(instantiate(library, least), []));

  test("is not matched with an entry of lower cost, so that entry can be reported as gone", () => {
    const cheaper = { ...known[0]!, cost: known[0]!.cost! - 1 };
    expect(signaturesOf(sorted(instantiate(library, least), [cheaper, ...known]))).toEqual(known);
  });

  test.for([
    [{ nodes: 2 }, { crash: 1 }],
    [{ election: 2, prepared: 1 }, {}],
    [{ deviations: 1 }, { duplicate: 1 }],
  ] as const)("keeps its signature with %j", ([bounds, faults]) => {
    const { violations } = sorted(instantiate(library, { ...least, ...bounds }, faults), known);
    const own = violations!.filter(({ signature }) => signature.property === known[0]!.property);
    expect(own.map(({ signature }) => signature)).toEqual([known[0]]);
  });
});
