import { expect, test } from "vitest";
import { flag, model, system } from "../../../index.ts";
import { logOf } from "../../../verdicts/validate/test/fixtures/cluster.ts";
import { validate } from "../../../verdicts/validate/validate.ts";
import { logRejectionText } from "../../runs/validation.ts";

const stuck = model({
  name: "stuck",
  about: "nothing can happen",
  bounds: {},
  system: () =>
    system({ isOpen: flag() }, ({ action }) => ({ actions: { go: action({}, (s) => s.isOpen) } })),
});

test("the report on a log that is not explained says which ways were tried", () => {
  const validation = validate(stuck, logOf(["go"]), { event: (action) => ({ action }) });
  expect(logRejectionText(validation)).toContain("or other ways through the last event.");
  expect(logRejectionText({ ...validation, isExhaustive: false })).toContain("only some were tried");
});
