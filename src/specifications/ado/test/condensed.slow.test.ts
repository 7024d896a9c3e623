import { it } from "vitest";
import { expectIndistinguishable } from "./fixtures/condensed.ts";

it.each([
  { clients: 1, times: 4, methods: 1 },
  { clients: 2, times: 3, methods: 1 },
  { clients: 3, times: 2, methods: 1 },
])(
  "a condensed object cannot be told from the whole one by $clients clients at $times times with $methods methods",
  expectIndistinguishable,
);
