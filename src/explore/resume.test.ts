import { describe, expect, test, vi } from "vitest";
import { crowd } from "./test-parallel.ts";
import { copyOf, resumeFrom, Subject, swapper } from "./test-resume.ts";

describe("a run that was cut and is gone on with", () => {
  test("comes to the same as one that was not", async () => {
    const subject = new Subject(crowd, { counters: 3 });
    expect(await subject.answerWithCuts([1, 500])).toEqual(await subject.answer());
  });

  test("reads its snapshot once, though a body then makes it begin again", async () => {
    const subject = new Subject(swapper);
    const [, { snapshot }] = await subject.run({ maxDepth: 50, workers: 1 });
    const resume = vi.fn(resumeFrom(copyOf(snapshot!)));
    expect(await subject.answer({ resume, workers: 1 })).toEqual(await subject.answer({ workers: 1 }));
    expect(resume).toHaveBeenCalledOnce();
  });

  test("does not begin again for what it knew of its bodies before", async () => {
    const subject = new Subject(swapper);
    const [, { snapshot }] = await subject.run({ maxDepth: 150, workers: 1 });
    // Only a search that goes on from the snapshot has this count.
    const resume = resumeFrom({ ...snapshot!, header: { ...snapshot!.header, fired: [1150] } });
    expect(await subject.answer({ resume, workers: 1 })).toMatchObject({ transitions: 1200 });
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
