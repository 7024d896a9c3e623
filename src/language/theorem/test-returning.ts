/** For tests: whether the calls of a program return. */

import { expect } from "vitest";
import { explore } from "../../explore/explore.ts";
import { instantiate } from "../../model/instance.ts";
import { judge } from "../../verdict/judge.ts";
import { theoremsOf } from "../load.ts";

/** Why a call of the program is stuck, if one is. */
export function stuck(source: string): string | null {
  const read = theoremsOf("test.ado", source);
  if ("errors" in read) throw new Error(JSON.stringify(read.errors));
  const instance = instantiate(read.entries[0]!.model);
  const circumstances = { target: "t", workers: 1, seconds: 0, repeat: "" };
  const run = judge(instance, explore(instance), {
    ...circumstances,
    properties: instance.defaultProperties,
  });
  expect(run.failure).toBeNull();
  return run.properties[0]!.why;
}
