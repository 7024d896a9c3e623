import { test } from "vitest";
import { scaled } from "../../../../test/fixtures/tiers.ts";
import { kindsOfStates } from "../fixtures/states.ts";
import { expectNoted } from "../fixtures/views.ts";

test.each(kindsOfStates)("a recording view notes every bit that matters in many states %s", (_, states) => {
  expectNoted(states, scaled(75));
});
