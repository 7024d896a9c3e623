import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folder, muchado } from "../../../../app/cli/test/fixtures/command.ts";
import { sampleOf } from "../../../../test/fixtures/tiers.ts";

/** Of two replicas with whole logs, one is chosen by its id, and not by how much it has flushed. */
const backups = (winner: string) => `
import { array, model, node, option, range, record, system } from "muchado";

export default model({
  name: "backups",
  about: "replicas copy and flush a log; one that lags far behind is rebuilt from the newest",
  bounds: {},
  system() {
    const [id, writes, length] = [node(3), 6, range(0, 6)];
    const state = { nodes: array(id, record({ held: length, flushed: length })), written: length, source: option(length) };
    return system(state, ({ action, always }) => ({
      actions: {
        write: action({}, (s) => s.written < writes && void s.written++),
        flush: action({ at: id }, (s, { at }) => s.nodes[at].flushed < s.nodes[at].held && void s.nodes[at].flushed++),
        copy: action({ at: id }, (s, { at }) => {
          const self = s.nodes[at];
          if (self.held === s.written || s.source !== null) return false;
          const newest = s.nodes.filter(({ held }) => held === writes);
          if (self.held > 0 || newest.length < 2 || newest.every(({ flushed }) => flushed === 0)) return void self.held++;
          s.source = ${winner};
        }),
      },
      properties: { "keeps-acknowledged": always((s) => s.source !== 0 || "the snapshot is empty") },
    }));
  },
});
`;

/** Its code reads everything, in more states than are tested. In one orbit of 180,000, a branch tells the ids apart. */
const needle = (place: "action" | "property") => `
import { array, flag, model, node, range, system } from "muchado";

export default model({
  name: "needle",
  about: "three counters",
  bounds: {},
  system() {
    const id = node(3);
    const isOdd = (s, place) => {
      const [a, b, c] = [s.counts.get(0), s.counts.get(1), s.counts.get(2)];
      if (place !== "${place}" || a * b * c !== 97 * 89 * 83) return false;
      return a === 89 && b === 97;
    };
    return system({ counts: array(id, range(0, 100)), isSpoilt: flag() }, ({ action, always }) => ({
      actions: {
        count: action({ at: id }, (s, { at }) => {
          if (s.counts.get(at) === 100) return false;
          s.isSpoilt = isOdd(s, "action");
          s.counts.set(at, s.counts.get(at) + 1);
        }),
      },
      properties: { whole: always((s) => !s.isSpoilt && !isOdd(s, "property")) },
    }));
  },
});
`;

const cwd = folder({
  "highest.ts": backups("newest[1].flushed"),
  "lowest.ts": backups("newest[0].flushed"),
  "right.ts": backups("Math.max(...newest.map(({ flushed }) => flushed))"),
  "action.ts": needle("action"),
  "property.ts": needle("property"),
  "muchado.config.json": JSON.stringify({
    certificates: "certificates",
    runs: [{ target: "right.ts", reduce: "symmetry" }],
  }),
});
const run = (line: string) => muchado(`${line} --workers 1 --quiet`.split(" "), { cwd });

describe("a tie that is broken by id", () => {
  const ways = ["symmetry", "roles", "roles,dead", "symmetry,order"];
  const cases = ways.flatMap((how) => ["highest.ts", "lowest.ts"].map((file) => [file, how]));

  test.each(sampleOf(cases, 1))("is a violation in %s under --reduce %s", async (file, how) => {
    const { stdout, exitCode } = await run(`check ${file} --reduce ${how}`);
    expect(stdout).toContain("keeps-acknowledged: the snapshot is empty");
    expect(stdout).toContain("without symmetry: some ids are not interchangeable, since copy treats them");
    expect(exitCode).toBe(1);
  });

  test("fails a run that has checkpoints, and is named", async () => {
    const { stdout, exitCode } = await run("check lowest.ts --reduce symmetry --checkpoint saved");
    expect(stdout).toContain("some ids are not interchangeable: copy treats them differently");
    expect(exitCode).toBe(70);
  });
});

test.each(sampleOf(["action", "property"], 1))(
  "symmetry is tested in a rare branch of some %s when that branch runs",
  async (place) => {
    const { stdout } = await run(`check ${place}.ts --reduce symmetry --max-states 200000`);
    expect(stdout).toContain("searched again without symmetry");
  },
);

test("a symmetry that passes its tests is listed as assumed in the text, JSON and certificate", async () => {
  const assumption = /n1, n2, n3 are interchangeable: no action or property .* breaks a tie by their order/;
  const certified = JSON.parse((await run("ci --certify --json")).stdout);
  expect(JSON.stringify(certified)).toMatch(assumption);
  const [file] = readdirSync(join(cwd, "certificates"));
  const { assumptions } = JSON.parse(readFileSync(join(cwd, "certificates", file!), "utf8"));
  expect(assumptions).toEqual([expect.stringMatching(assumption)]);
  expect((await run("ci")).stdout).toContain("assumes symmetry");
});
