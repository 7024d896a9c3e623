import { expect, test } from "vitest";
import {
  array,
  check,
  flag,
  list,
  model,
  node,
  oneOf,
  range,
  record,
  system,
  withObserver,
} from "../../../index.ts";

/** One server after another leads, takes over the log that the other holds, and commits a value of its own on both. */
const handOver = (takesOver: boolean) =>
  model({
    name: "hand-over",
    about: "two servers that lead in turn",
    bounds: {},
    system() {
      const server = node(2);
      const fields = { phase: array(server, oneOf("waiting", "leading", "done")), hasAdopted: flag() };
      const servers = system(fields, ({ action }) => ({
        actions: {
          lead: action({ at: server }, (s, { at }) => {
            if (s.phase.get(at) !== "waiting" || (at === 1 && s.phase.get(0) !== "done")) return false;
            s.phase.set(at, "leading");
            s.hasAdopted = at === 1 && takesOver;
          }),
          commit: action({ at: server }, (s, { at }) => {
            if (s.phase.get(at) !== "leading") return false;
            s.phase.set(at, "done");
          }),
        },
      }));
      return withObserver(servers, {
        nodes: server,
        observe(s, at) {
          const terms = [1, 2].filter((term) => s.phase.get(term - 1) === "done");
          const leads = at === s.phase.values().findLastIndex((phase) => phase !== "waiting");
          const kept = terms.filter((term) => term === 2 || s.phase.get(1) === "waiting" || s.hasAdopted);
          const log = kept.map((term) => ({ term, value: `v${term}` }));
          return { term: at + 1, leads, log, committed: log.length };
        },
      });
    },
  });

test("an ordinary model refines the ADO by observations alone", async () => {
  expect(await check(handOver(true))).toMatchObject({
    holds: true,
    coverage: { events: { PullOk: 2, InvokeOk: 2, PushOk: 2 } },
    assumptions: [
      expect.stringMatching(/^the observations show every leadership and commit/),
      expect.stringMatching(/^if members change/),
    ],
  });
});

test("a list of the state may be observed as the log", async () => {
  const build = () =>
    withObserver(
      system({ log: list(record({ term: range(1, 1) }), 1) }, ({ action }) => ({
        actions: { append: action({}, (s) => s.log.length === 0 && void s.log.push({ term: 1 })) },
      })),
      {
        nodes: node(1),
        observe: ({ log }) => ({ term: 1, leads: true, log: log as never, committed: log.length }),
      },
    );
  const result = await check(model({ name: "listed", about: "", bounds: {}, system: build }));
  expect(result).toMatchObject({ holds: true, failure: null });
});

test("an observed model whose leader drops a committed entry does not refine the ADO", async () => {
  const { properties } = await check(handOver(false));
  expect(properties.find(({ name }) => name === "refines-ado")?.why).toMatch(
    /n2 leads term 2 with the log \[\], but it lacks the entry .* \(PullPre/,
  );
});

test("log entries without `value` that differ elsewhere are refused; an overridden property gets a warning", async () => {
  const build = () =>
    withObserver(
      system({ isDone: flag() }, ({ always }) => ({
        actions: {},
        properties: { agreement: always(() => true) },
      })),
      { nodes: node(2), observe: (_, at) => ({ log: [{ term: 1, command: at }] }) },
    );
  const { failure, warnings } = await check(
    model({ name: "commands", about: "", bounds: {}, system: build }),
  );
  expect(failure?.message).toContain("both are no-ops");
  expect(warnings).toEqual([expect.stringContaining("agreement is not checked")]);
});
