import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseHistory } from "../../formats/history-file.ts";
import { builtInSpecifications } from "../../objects/specifications.ts";
import { canonicalText } from "../../operations/value.ts";

const ofRegister = { file: "h.jsonl", recording: builtInSpecifications[0]!.recording };

describe("a recorded value", () => {
  const values = fc.jsonValue();

  test("keeps apart numbers that a double cannot, and equates two spellings of one number", () => {
    const read = (text: string): string => {
      const event = `{"process":0,"type":"invoke","f":"write","value":${text},"took":0.10000000000000000001}`;
      return canonicalText(parseHistory(event, ofRegister).history[0]!.args[0]!);
    };
    const apart = [
      "0.1",
      "0.10000000000000000001",
      "1e400",
      "1e401",
      "-1e400",
      "1e-400",
      "0",
      "1e99999999999999999999",
    ];
    expect(new Set(apart.map(read)).size).toBe(apart.length);
    expect(read("1.50")).toBe(read("15e-1"));
    expect(read("10e399")).toBe(read("1.0E+400"));
    expect(read("0.30000000000000004")).toBe("0.30000000000000004");
    expect(read("-0.0e7")).toBe("0");
  });

  test("is read from JSON as JSON.parse reads it", async () => {
    await fc.assert(
      fc.property(values, (value) => {
        const line = JSON.stringify({ process: 0, type: "invoke", f: "write", value });
        const [operation] = parseHistory(line, ofRegister).history;
        expect(canonicalText(operation!.args[0]!)).toBe(canonicalText(JSON.parse(JSON.stringify(value))));
      }),
    );
  });

  test("is read from EDN as it was written there", async () => {
    const edn = (value: unknown): string => {
      if (value === null) return "nil";
      if (Array.isArray(value)) return `[${value.map(edn).join(" ")}]`;
      if (typeof value !== "object") return JSON.stringify(value);
      return `{${Object.entries(value)
        .map(([name, field]) => `${JSON.stringify(name)} ${edn(field)}`)
        .join(", ")}}`;
    };
    const unmistakable = fc.jsonValue({ stringUnit: fc.constantFrom("a", "é", "\n", '"', "\\", "/") });
    await fc.assert(
      fc.property(unmistakable, (value) => {
        const text = `{:process 0 :type :invoke :f :write :value ${edn(value)}}`;
        const [operation] = parseHistory(text, { ...ofRegister, hasKeyPairs: false }).history;
        expect(canonicalText(operation!.args[0]!)).toBe(canonicalText(JSON.parse(JSON.stringify(value))));
      }),
    );
  });
});
