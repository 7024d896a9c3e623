import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { folder } from "../../../app/cli/test/fixtures/command.ts";
import { type CheckOptions, check } from "../../../index.ts";
import { instantiate } from "../../../modelling/model/instance.ts";
import { runToCompletion } from "../../../search/explore/paths/interruptible.ts";
import { theoremIn } from "../../../systems/language/test/fixtures/client-symmetry.ts";
import { matchesAnySignature, type ViolationSignature } from "../signature.ts";
import { trailOfPlainStates } from "../trail.ts";
import { DistinctViolationCollector } from "../triage.ts";
import { BUY_UNGUARDED, type Edit, edited, ORDERS, RACE_FIXED, SHOP } from "./fixtures/programs.ts";

async function signaturesOf(source: string, options: CheckOptions = {}): Promise<ViolationSignature[]> {
  const { violations, limit, failure } = await check(theoremIn(source), { ...options, all: true });
  expect([limit, failure]).toEqual([null, null]);
  return violations!.map(({ signature }) => signature);
}

/** The signatures of a program that are new to someone who has accepted those of an earlier one. */
async function newSince(
  before: string,
  after: string,
  options?: CheckOptions,
): Promise<ViolationSignature[]> {
  const known = await signaturesOf(before);
  const found = await signaturesOf(after, options);
  expect(found).not.toEqual([]);
  return found.filter((signature) => !matchesAnySignature(signature, known));
}

const withProcedure = (name: string, body: string): Edit[] => [
  ["  proc buy", `  proc ${name}() { ${body} }\n  proc buy`],
  ["| buy(2)", `| buy(2) | ${name}()`],
];

describe("a race in one procedure of a program", () => {
  const race = { property: "always", reason: "stock.left does not hold", at: "gift", needs: [], cost: 2 };
  const signatures = [
    { ...race, procedures: ["buy", "gift"], methods: ["get", "take", "takeIfThere"] },
    { ...race, procedures: ["gift"], methods: ["get", "take"] },
  ];

  test("gets a separate signature for each other procedure that it races with", async () => {
    expect(await signaturesOf(SHOP)).toEqual(signatures);
  });

  test.for<CheckOptions>([
    { bounds: { calls: 2 } },
    { bounds: { clients: 3 }, reduce: "symmetry" },
    { faults: { crash: 1, lost: 1 } },
  ])("stays known with %j", async (options) => {
    expect(await newSince(SHOP, SHOP, options)).toEqual([]);
  });

  test.for<[string, Edit[]]>([
    ["more stock", [["int := 1", "int := 2"]]],
    ["a further read", [["stock.take(1)!;", "stock.get()!;\n\nstock.take(1)!;"]]],
    ["a procedure that only reads", withProcedure("look", "return stock.get()!;")],
  ])("stays known with %s", async ([, edits]) => {
    expect(await newSince(SHOP, edited(SHOP, ...edits))).toEqual([]);
  });

  test.for<[string, Edit[], Partial<ViolationSignature>]>([
    [
      "a bug that replaces it",
      [RACE_FIXED, BUY_UNGUARDED],
      { procedures: ["buy"], methods: ["takeIfThere"] },
    ],
    ["a wrong guard in another method", [["left < n", "left < n - 1"]], { methods: ["takeIfThere"] }],
    [
      "the same race in another procedure",
      withProcedure("sample", "if (stock.get()! >= 1) { stock.take(1)!; }"),
      { procedures: ["sample"] },
    ],
    [
      "a bug in its own method that takes only one call",
      [["this.left - n; }", "this.left - n - 1; }"]],
      { procedures: ["gift"], cost: 1 },
    ],
  ])("does not hide %s", async ([, edits, expected]) => {
    expect(await newSince(SHOP, edited(SHOP, ...edits))).toContainEqual(expect.objectContaining(expected));
  });

  test("gets the same signature from a recorded trace as from the search", async () => {
    const model = theoremIn(SHOP);
    const { violations } = await check(model, { all: true });
    const instance = instantiate(model);
    const signed = violations!.map(({ trace }) => {
      const states = [trace!.first, ...trace!.steps].map(({ state }) => state);
      const actions = trace!.steps.map(({ action }) => action);
      const triage = new DistinctViolationCollector(instance, ["always"], []);
      return runToCompletion(triage.addRun(trailOfPlainStates(instance, states, actions), "always"))
        ?.signature;
    });
    expect(signed).toEqual(signatures);
  });
});

describe("a bug that takes a late request", () => {
  const methods = ["cancel", "charge", "refund", "reserve"];

  test("has one signature, which names the method that arrives late", async () => {
    expect(await signaturesOf(ORDERS)).toMatchObject([
      { at: "order", procedures: ["order"], methods, late: ["charge"], needs: ["late"] },
    ]);
  });

  test("stays known with more faults", async () => {
    expect(await newSince(ORDERS, ORDERS, { faults: { late: 2, lost: 1, crash: 1 } })).toEqual([]);
  });

  test("does not hide another late request of its procedure", async () => {
    const planted = edited(ORDERS, ["book.cancel()!;", "book.refund()!; book.cancel()!!;"]);
    expect(await newSince(ORDERS, planted)).toMatchObject([{ methods, late: ["cancel"] }]);
  });
});

test("a violation over a protocol names its procedure and its method, and no step of the protocol", async () => {
  const source = edited(
    SHOP,
    BUY_UNGUARDED,
    [">= 0", ">= 0 over multi-paxos(nodes = 2, ballots = 1, entries = 1)"],
    ["clients = 2, each gift() | buy(1) |", "clients = 1, each"],
  );
  // Only a file is checked with the protocols of the catalog.
  const file = pathToFileURL(join(folder({ "shop.ado": source }), "shop.ado"));
  expect((await check(file, { all: true })).violations).toMatchObject([
    { signature: { procedures: ["buy"], methods: ["takeIfThere"], needs: [] } },
  ]);
});
