import { join } from "node:path";
import { expect, test } from "vitest";
import { folder } from "../../../../../app/cli/test/fixtures/command.ts";
import { executableDigestsByCode, legacyDigestsOf } from "../../../../../modelling/model/foreign-code.ts";
import { isLong } from "../../../../../test/fixtures/tiers.ts";
import { loadWasmCode } from "../load-code.ts";

// The releases hashed the texts in harness/c. Whoever changes those must keep the released ones for the former digest.
test.runIf(isLong)("a C harness is still recognised by the digest that released checkpoints record", () => {
  const { digest } = loadWasmCode({
    files: [join(folder({ "a.c": '#include "muchado-later.h"\n' }), "a.c")],
  });
  const released = "65a928d5ae88ebcfbbc5268deff11fad887a54cb950836c9b15cc053fe2c8d62";
  expect([legacyDigestsOf(digest), executableDigestsByCode.get(digest)]).toEqual([[released], released]);
});
