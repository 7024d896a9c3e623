import { describe, expect, test } from "vitest";
import { check } from "../../../../app/embed/check.ts";
import { type GoProgramOptions, goProgram } from "../../hosts/go/go-program.ts";
import type { Input } from "../../hosts/host.ts";
import { requireFolderPath } from "../../hosts/process/toolchain.ts";
import { nodeModel } from "../../node-model.ts";
import { lacksGo } from "./fixtures/go.ts";
import { START } from "./fixtures/inputs.ts";

const folder = requireFolderPath(new URL("fixtures/go-goroutines", import.meta.url));
const hostWith = (replace: GoProgramOptions["replace"] = []) =>
  goProgram({ folder, goroutines: true, replace });

const verdictOf = async (replace: GoProgramOptions["replace"], pause: number) => {
  const host = hostWith(replace);
  const model = nodeModel({
    name: "voter",
    about: "",
    host,
    timers: { election: 2 },
    without: ["refines-ado"],
  });
  return (await check(model, { faults: { pause } })).verdict;
};

describe.skipIf(lacksGo)("a paused goroutine", () => {
  const start = { ...START, points: ["pause"] } as Input;
  const election: Input = { kind: "timer", name: "election" };
  const point = "start.func1 < voter.vote < voter.run";
  const paused: Input = { ...election, fault: { kind: "pause", point } };
  const resume: Input = { kind: "job", queue: "resume", job: point };

  test("stops at a pause point, and has the same effects as an unpaused call once resumed", () => {
    const host = hostWith();
    const whole = host.run([start, election]);
    expect(whole).toMatchObject({ points: { pause: [point] } });
    expect(host.run([start, paused])).toMatchObject({ effects: [] });
    expect(host.run([start, paused, resume])).toMatchObject({ effects: Object(whole).effects });
  });

  test("may keep an input waiting for its lock, which is no deadlock", () => {
    const vote: Input = { kind: "request", id: 1, request: "vote" };
    const host = hostWith();
    expect(host.run([start, paused, vote])).toMatchObject({ effects: [] });
    expect(Object(host.run([start, paused, vote, resume])).effects).toContainEqual({
      kind: "answer",
      id: 1,
      result: false,
    });
  });

  test("pauses again at PauseIfResuming, which an unpaused call passes without stopping", () => {
    const host = hostWith([{ text: "host.Point()", by: "host.Point(); host.PauseIfResuming()" }]);
    const { effects } = Object(host.run([start, election]));
    expect(effects).toContainEqual({ kind: "store", values: { voted: true } });
    expect(host.run([start, paused, resume])).toMatchObject({ effects: [resume] });
    expect(host.run([start, paused, resume, resume])).toMatchObject({ effects });
  });

  test("causes no violation while it holds the lock, but a double vote if it releases the lock", async () => {
    const unlocked = [
      {
        text: "v.hasVoted = true\n\tv.save()",
        by: "v.mutex.Unlock()\n\tv.save()\n\tv.mutex.Lock()\n\tv.hasVoted = true",
      },
    ];
    expect([await verdictOf([], 1), await verdictOf(unlocked, 0), await verdictOf(unlocked, 1)]).toEqual([
      "holds",
      "holds",
      "violated",
    ]);
  });
});
