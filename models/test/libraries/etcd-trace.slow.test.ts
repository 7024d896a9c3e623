import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { folder as emptyFolder, muchado } from "../../../src/app/cli/test/fixtures/command.ts";
import { type LoggedEvent, validate } from "../../../src/index.ts";
import { packageFolder } from "../../../src/modelling/model/stack.ts";
import { requireFolderPath } from "../../../src/systems/nodes/hosts/process/toolchain.ts";
import { lacksGo } from "../../../src/systems/nodes/test/process/fixtures/go.ts";
import { isLong } from "../../../src/test/fixtures/tiers.ts";
import { folder } from "../../libraries/etcd-raft/etcd-raft.ts";
import type { TraceEvent } from "../../logs/etcd-events.ts";
import mapping from "../../logs/etcd-trace.ts";
import raftEtcd from "../../protocols/raft-etcd.ts";
import { check, outcome } from "../fixtures/check.ts";

test("the model for etcd's traces refines the ADO", () => {
  expect(
    outcome(check(raftEtcd, { bounds: { servers: 2, entries: isLong ? 2 : 1 }, faults: { crash: 0 } })),
  ).toEqual(expect.any(Array));
});

describe.skipIf(lacksGo)("the state trace of etcd's raft", () => {
  const tracer = join(emptyFolder(), "tracer");
  beforeAll(() => {
    execFileSync("go", ["build", "-buildvcs=false", "-tags", "with_tla", "-o", tracer, "./tracer"], {
      cwd: requireFolderPath(folder),
    });
  }, 600_000);
  const textOf = (seed: number, steps: number): string =>
    execFileSync(tracer, ["-seed", `${seed}`, "-steps", `${steps}`], {
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    });
  const logOf = (text: string): LoggedEvent[] =>
    text
      .trim()
      .split("\n")
      .map((line, i) => ({ value: JSON.parse(line), place: `${i + 1}` }));

  test("is explained with elections, restarts, snapshots and changes of servers, under each set of options", () => {
    const texts = [0, 1, 2, 3, 4, 5, 6, 7].map((seed) => textOf(seed, 700));
    for (const text of texts)
      expect(validate(raftEtcd, logOf(text), mapping)).toMatchObject({
        verdict: "explained",
        filled: 0,
        violations: [],
      });
    for (const word of ["MsgSnap", "AddNewServer", "RemoveServer", "StatePreCandidate", '"reject":true'])
      expect(texts.join()).toContain(word);
  });

  test("is explained by muchado validate", async () => {
    const cwd = emptyFolder({ "trace.ndjson": textOf(1, 300) });
    const words = [
      "trace.ndjson",
      "--target",
      "raft-etcd",
      "--mapping",
      join(packageFolder, "models/logs/etcd-trace.ts"),
    ];
    expect((await muchado(["validate", ...words], { cwd })).stdout).toMatch(
      /^explained trace\.ndjson by raft-etcd \(servers=5/,
    );
  });

  const isStoring = ({ name, role, msg }: TraceEvent) =>
    name === "SendAppendEntriesResponse" &&
    role === "StateFollower" &&
    msg!.type === "MsgAppResp" &&
    !msg!.reject;
  test.each<[string, (event: TraceEvent) => boolean, (event: TraceEvent) => object]>([
    [
      "a commit without a quorum",
      ({ name, state, log }) => name === "Commit" && state.commit < log,
      ({ state, log }) => ({ state: { ...state, commit: log } }),
    ],
    ["entries that no leader has", isStoring, ({ msg }) => ({ log: 99, msg: { ...msg, index: 99 } })],
    [
      "a follower that commits by itself",
      (event) => isStoring(event) && event.state.commit < event.log,
      ({ state, log }) => ({ state: { ...state, commit: log + 1 } }),
    ],
    [
      "a leader that nobody elected",
      ({ name }) => name === "BecomeLeader",
      ({ nid }) => ({ nid: nid === "1" ? "2" : "1" }),
    ],
    [
      "a term that goes back",
      ({ name, state }) => name === "Ready" && state.term > 1,
      ({ state }) => ({ state: { ...state, term: state.term - 1 } }),
    ],
  ])("is refused at the line of a planted error: %s", (_, isVictim, changed) => {
    const log = logOf(textOf(3, 500));
    const victim = log.findLast(({ value }) => isVictim(value.event))!;
    Object.assign(victim.value.event, changed(victim.value.event));
    const { verdict, refusals } = validate(raftEtcd, log, mapping);
    expect([verdict, refusals.map(({ event }) => event.place)]).toEqual(["not explained", [victim.place]]);
  });
});
