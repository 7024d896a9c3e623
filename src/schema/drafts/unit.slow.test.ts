import { test } from "vitest";
import { kindsOfStates } from "../test-states.ts";
import { expectNoted } from "../test-views.ts";

test.each(kindsOfStates)(
  "a recording view of %s notes every bit that matters in many states",
  (_, states) => {
    expectNoted(states, 300);
  },
);
