import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Effect, type Host, type Input, type Json, javascript } from "../../nodes.ts";
import { message, start, timer } from "./fixtures/inputs.ts";

const file = new URL("./fixtures/deeds.js", import.meta.url);
const host = javascript(file, { callSeconds: 0.5 });
const lines = readFileSync(
  new URL("../../../../../../src/systems/nodes/test/javascript/fixtures/deeds.ts", import.meta.url),
  "utf8",
).split("\n");
const placeOf = (text: string): string =>
  `fixtures/deeds.ts:${lines.findIndex((line) => line.includes(text)) + 1}`;

const run = (...timers: string[]) => host.run([start(), ...timers.map(timer)]);
const sent = (...timers: string[]): Json[] => sentOn(host, start(), ...timers.map(timer));

function sentOn(host: Host, ...inputs: Input[]): Json[] {
  const outcome = host.run(inputs);
  expect(outcome).toMatchObject({ observed: { term: 1 } });
  return (outcome as { effects: readonly Effect[] }).effects.flatMap((one) =>
    one.kind === "send" ? [one.message] : [],
  );
}

describe("a call of a JavaScript node", () => {
  test("reports fields kept in WeakMaps as lost when it answers with such an object", () => {
    expect(run("answerPut")).toMatchObject({ lost: ["Put.(fields in weak maps)"] });
  });

  test("ends when nothing is ready to run, even if its promise is pending", () => {
    expect(sent("defer")).toEqual(["stream", "timeout", "tick"]);
  });

  test("sees the usual constructors on dates and weak maps", () => {
    expect(sent("compareClasses")).toEqual([[true, true]]);
  });

  test("can dispose of a timer", () => expect(sent("dispose")).toEqual([false]));

  test("can print", () => expect(sent("print")).toEqual(["printed"]));

  test("does not see changes that another node made to module-level variables", () => {
    expect([sent("count", "count"), sent("count")]).toEqual([[2], [1]]);
  });

  test("reads what the node has stored, also before a crash", () => {
    const values = { votes: { $Set: [{ $BigInt: "1" }] }, gone: null };
    expect(run("remember")).toMatchObject({ effects: [{ kind: "store", values }] });
    expect(sent("remember", "recall")).toEqual([["1"]]);
    expect(sentOn(host, start(0, { votes: values.votes }), timer("recall"))).toEqual([["1"]]);
  });

  test("gets the reply to env.call, and none to a call before a crash", () => {
    const [request] = sent("call");
    const [reply] = sentOn(host, start(2), message(request!, 0));
    expect(sentOn(host, start(), timer("call"), message(reply!, 2))).toEqual(["a vote"]);
    expect(sentOn(host, start(0, { $starts: 1 }), timer("call"), message(reply!, 2))).toEqual([]);
  });
});

describe("the time of a JavaScript node", () => {
  test("stands still until a timer is fired, the earliest first", () => {
    expect(sent("arm")).toEqual([]);
    expect(sent("arm", "fire")).toEqual(["interval 10"]);
    expect(sent("arm", "fire", "fire", "fire")).toEqual(["sleep 30"]);
  });

  test("skips to a timer that is chosen by its delay", () => {
    expect(sent("arm", "fireLong")).toEqual(["sleep 30"]);
    expect(sent("arm", "fireLong", "fire")).toEqual(["interval 30"]);
  });

  test("ends a delay beyond 31 bits after one millisecond, as Node does", () => {
    expect(sent("arm", "armOverlong", "fire")).toEqual(["overlong"]);
  });

  test("drops the fraction of a delay, as Node does", () => {
    expect(sent("armFractions", "advance")).toEqual([0.5, 10.5, 10]);
    expect(sent("armFractions", "fireFraction")).toEqual([10.5]);
  });

  test("fires all timers that become due when it is advanced", () => {
    expect(sent("arm", "advance")).toEqual(["interval 10", "interval 20"]);
    expect(sent("arm", "advance", "advance")).toEqual([
      "sleep 30",
      "interval 30",
      "interval 40",
      "interval 50",
    ]);
  });

  test("is not taken for endless when it is advanced far", () => {
    expect(sentOn(javascript(file), start(), timer("advanceAnHour"))).toEqual([21_000]);
  });
});

describe("after a restart", () => {
  const counted = (starts: number) => ({ kind: "store", values: { $starts: starts } });
  const restart = start(0, { $starts: 1 });

  test("random numbers differ, and the clock is later", () => {
    const [before, after] = [sent("draw"), sentOn(host, restart, timer("draw"))].flat() as Json[][];
    for (const [i, value] of before!.entries()) expect(after![i]).not.toEqual(value);
    const timeIn = (drawn: Json[]): number => (drawn.at(-1) as { $Date: number }).$Date;
    expect(timeIn(after!)).toBeGreaterThan(timeIn(before!));
  });

  test("the stored count of starts is raised once, and only before an effect that depends on it", () => {
    const send = { kind: "send" };
    expect(host.run([restart, timer("draw")])).toMatchObject({ effects: [counted(2), send] });
    expect(run("arm")).toMatchObject({ effects: [counted(1)] });
    expect(run("draw", "draw")).toMatchObject({ effects: [send] });
    expect(host.run([restart])).toMatchObject({ effects: [] });
    expect(run("print")).toMatchObject({ effects: [send] });
  });
});

describe("random numbers", () => {
  test("are the same in each replay, and differ between calls and between nodes", () => {
    const first = sent("draw");
    expect(sent("draw", "draw")).not.toEqual(first);
    expect(sentOn(host, start(1), timer("draw"))).not.toEqual(first);
    expect(sent("draw")).toEqual(first);
  });

  test("can be fixed for Math.random", () => {
    const [drawn] = sentOn(javascript(file, { random: 0.25 }), start(), timer("draw"));
    expect((drawn as Json[])[0]).toBe(0.25);
  });
});

test.for([
  ["reject", "RangeError: nobody waits at $", "nobody"],
  ["throwLater", "Error: later at $", '"later"'],
  ["exit", "Error: process.exit(3) was called at $", "process.exit"],
  ["poll", "immediates or timers follow one another without end at $", "setImmediate(poll)"],
  ["spin", "the function at $ did not return within 0.5 s", "function spin"],
  ["spinAwaiting", "the function at $ did not return within 0.5 s", "async spinAwaiting"],
] as const)("%s is a failure with its place", ([name, text, line]) => {
  const { failure } = run(name) as { failure: string };
  expect(failure.replace(/\S*(?=fixtures\/)/, "")).toBe(text.replace("$", placeOf(line)));
  expect(sent("print")).toEqual(["printed"]);
});

test.for(["drawFromNone", "abortAtFraction"])("%s fails as it does in Node", (name) => {
  expect(run(name)).toEqual({ failure: expect.stringContaining("RangeError") });
});

test.for([
  ["sendFunction", /^message\.done\[0\] is a function, which is no data at .*deeds\.ts:\d+$/],
  ["swallowError", /^env\.send fails with .*no size at .*deeds\.ts:\d+$/],
  ["sendNowhere", /^a message goes to 3, but nodes are the numbers from 0 to 2/],
  ["makeServer", /^the node does real I\/O.* a server's listen at .*deeds\.ts:\d+/],
  ["write", /real I\/O.* fs\.writeFileSync at/],
  ["read", /real I\/O.* fs\.promises\.readFile at/],
  ["hash", /real I\/O.* crypto\.subtle\.digest at .*deeds\.ts:\d+/],
  ["compress", /real I\/O.* \(ZLIB\) at .*deeds\.ts:\d+/],
  ["keep", /^the env of an earlier node is used/],
  ["drew", /timer `drew`, which the harness's `timers` lack; did you mean `draw`\?$/],
] as const)("%s is a mistake of the harness", ([name, message]) => {
  expect(() => {
    for (let replays = 0; replays < 40; replays++) run(name);
  }).toThrow(message);
});
