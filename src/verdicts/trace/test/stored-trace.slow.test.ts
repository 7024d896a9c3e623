import { isDeepStrictEqual } from "node:util";
import { Packr } from "msgpackr";
import { describe, expect, test } from "vitest";
import { longWay } from "../../../search/explore/test/fixtures/long-way.ts";
import { type PatchedTraceDocument, toStoredTrace } from "../stored-trace.ts";
import { decodeTrace, encodeTrace } from "../trace-bytes.ts";
import { documentsOf } from "./fixtures/documents.ts";

const [short, long] = [1000, 1001].map((steps) => documentsOf(longWay, { steps }).get("short")!);

describe("the file of a trace", () => {
  test("has whole states up to 1,000 steps", () => {
    expect(toStoredTrace(short!)).toBe(short);
  });

  test.each(["msgpack", "json"] as const)("is small beyond 1,000 steps, and reads back as %s", (encoding) => {
    const bytes = encodeTrace(long!, encoding);
    expect(bytes.length).toBeLessThan(1_500_000);
    const read = decodeTrace(bytes);
    // Quicker than to look for differences where there are none.
    if (!isDeepStrictEqual(read, long)) expect(read).toEqual(long);
  });

  test("stores changes instead of whole states if it is long", () => {
    const { version, trace } = toStoredTrace(long!) as PatchedTraceDocument;
    expect(version).toBe(2);
    expect(trace.steps[1]).toEqual({
      action: "send",
      choice: {},
      label: "send()",
      changes: ["count: 1 → 2", "sent.app: + app{i: 2}"],
      events: [],
      isFault: false,
      nodes: [],
      transfers: [{ kind: "sent", network: "sent", message: "app{i: 2}", id: 2, node: null }],
      patch: [
        { op: "replace", path: "/state/count", value: 2 },
        { op: "add", path: "/state/sent/app/1", value: { type: "app", i: 2 } },
        { op: "replace", path: "/fields/0/text", value: "2" },
        { op: "add", path: "/fields/1/elements/1", value: "app{i: 2}" },
      ],
    });
  });

  test("is refused where a change does not fit", () => {
    const file = structuredClone(toStoredTrace(long!)) as PatchedTraceDocument;
    (file.trace.steps[7]!.patch[0] as { path: string }).path = "/state/counts";
    expect(() => decodeTrace(new Packr({ useRecords: false }).pack(file))).toThrow(
      "a damaged trace: there is no /state/counts",
    );
  });
});
