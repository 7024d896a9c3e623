import { test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { kindsOfStates } from "../fixtures/states.ts";
import { expectNoted } from "../fixtures/views.ts";

test.each(kindsOfStates)(
  "a recording view marks every bit that its reads depend on, in many states %s",
  async (_, states) => {
    await expectNoted(states, scaled(75));
  },
);
