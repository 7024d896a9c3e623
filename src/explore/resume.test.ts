import { describe, expect, test } from "vitest";
import { copyOf, crowd, resumeFrom, Subject } from "./test-resume.ts";

describe("a run that was cut and is gone on with", () => {
  test("comes to the same as one that was not", async () => {
    const subject = new Subject(crowd, { counters: 3 });
    expect(await subject.answerWithCuts([1, 500])).toEqual(await subject.answer());
  });

  test("stops again at a limit of depth that it has reached", async () => {
    const subject = new Subject(crowd);
    const [, cut] = await subject.run({ maxDepth: 9 });
    const [, again] = await subject.run({ maxDepth: 9, resume: resumeFrom(copyOf(cut.snapshot!)) });
    expect([again.ending, again.states, again.depth]).toEqual(["depth", cut.states, 9]);
  });

  test("needs the memory that its states take", async () => {
    const subject = new Subject(crowd);
    const [, { snapshot }] = await subject.run({ maxStates: 9000 });
    const resume = resumeFrom(copyOf(snapshot!));
    await expect(subject.run({ resume, maxBytes: 2 ** 16 })).rejects.toThrow(/its states take \d+ MiB/);
  });
});
