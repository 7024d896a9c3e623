import { expect, test } from "vitest";
import { firing } from "../../../test/process/fixtures/inputs.ts";
import { javaProgram } from "../java-program.ts";
import { lacksJava } from "./fixtures/java.ts";

test.skipIf(lacksJava)("a JVM node can report its Paxos state as a log or as slots", () => {
  const host = javaProgram({ folder: new URL("fixtures/paxos", import.meta.url), main: "Acceptor" });
  const reportAfter = (...timers: string[]) => Object(host.run(firing(...timers))).observed.paxos;
  const common = { promise: [2, 1], leads: false, compacted: 1, decided: 1 };
  expect(reportAfter()).toEqual({ ...common, accepted: [1, 3], log: ["a", null] });
  expect(reportAfter("slots")).toEqual({ ...common, slots: [null, { ballot: [1, 3], value: "a" }] });
});
