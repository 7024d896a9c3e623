import { describe, it } from "vitest";
import { claims, expectToEnd, mistakes, onAdo, onProtocol } from "./fixtures/broken-programs.ts";

describe.each(Object.keys(mistakes) as (keyof typeof mistakes)[])("%s", (mistake) => {
  it.each(claims)("stops a check of `%s` with an error, wherever the mistake is in the program", (claim) => {
    expectToEnd(mistake, claim, onAdo);
    if (claim !== "L returns") expectToEnd(mistake, claim, onProtocol);
  });
});
