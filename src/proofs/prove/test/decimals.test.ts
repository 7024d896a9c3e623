import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { literal, type Term } from "../logic/term.ts";
import { executeSymbolically, Unprovable } from "../values/execution.ts";
import { floorNumber, multiplyNumbers, negateNumber, numberValue, roundNumber } from "../values/numbers.ts";
import { checked } from "./fixtures/checked.ts";
import { sourceOf } from "./fixtures/false-models.ts";
import { modelFrom } from "./fixtures/random-program.ts";

/** `n * factor`, rounded down, up and to the nearest. */
function rounded(n: number, factor: number): unknown[] {
  const { result } = executeSymbolically(false, () => {
    const product = multiplyNumbers(literal(n), numberValue(factor));
    return [floorNumber(product), negateNumber(floorNumber(negateNumber(product))), roundNumber(product)];
  });
  return result.map((one) => (one as Term).literal);
}

test("a product with a percentage is rounded as JavaScript rounds it, or refused", () => {
  const read: number[] = [];
  for (let percent = 1; percent < 200; percent++) {
    const factor = percent / 100;
    try {
      const sizes = Array.from({ length: 200 }, (_, i) => 5 * i + (i % 7 === 0 ? 1 : 0));
      expect(sizes.map((n) => rounded(n, factor))).toEqual(
        sizes.map((n) => [Math.floor, Math.ceil, Math.round].map((how) => how(n * factor))),
      );
      read.push(factor);
    } catch (error) {
      if (!(error instanceof Unprovable)) throw error;
    }
  }
  expect(read).toEqual(expect.arrayContaining([0.5, 0.6, 0.75, 0.8, 1.5]));
});

test("a factor that JavaScript may round off is refused with a way to write it", () => {
  expect(() => rounded(90, 0.7)).toThrow("divide last, as in (n * 7) / 10");
  expect(() => rounded(1, Math.PI)).toThrow("is neither");
});

test("a quorum may have a decimal factor", async () => {
  const parts = `properties: { fine: always((s) => s.votes <= nodes) }, actions: {
    vote: action({}, (s) => s.votes < Math.ceil(nodes * 0.75) && s.votes < 0.6 * nodes && void s.votes++) }`;
  const model = modelFrom(sourceOf({ state: "votes: range(0, nodes)", parts }));
  expect((await checked(instantiate(model), { share: 0.1 })).summary.steps).toBeGreaterThan(0);
});
