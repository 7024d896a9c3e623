import { expect, test } from "vitest";
import { check, type Model, model, node, type System, withObserver } from "../../src/index.ts";
import { mutants } from "../mutants/raft.ts";
import raft from "../protocols/raft.ts";
import type { RaftState } from "../protocols/raft-core.ts";

/** The model without its own properties. The observer sees the servers, and what each leader knows to be on a majority. */
const observed = (inner: Model): Model =>
  model({
    ...inner,
    system(bounds) {
      const servers = bounds.servers!;
      const bare: System<RaftState> = { ...inner.system(bounds), properties: {}, extraProperties: {} };
      return withObserver(bare, {
        nodes: node(servers),
        observe(s, at) {
          const { term, role, log, stored } = s.servers[at]!;
          const held = stored
            .values()
            .with(at, log.length)
            .sort((a, b) => b - a)[Math.floor(servers / 2)]!;
          const leads = role === "leader";
          return {
            term,
            leads,
            log: log.map((term) => ({ term })),
            committed: leads && log[held - 1] === term ? held : 0,
          };
        },
      });
    },
  });

test("the model of Raft refines the ADO without a look at its history variables", async () => {
  expect((await check(observed(raft))).holds).toBe(true);
});

test.for(["raft/votes-for-any-log", "raft/forgets-vote"])("observed, %s fails refinement", async (name) => {
  const { model, at } = mutants.find(({ model }) => model.name === name)!;
  expect((await check(observed(model), { ...at, properties: ["refines-ado"] })).verdict).toBe("violated");
});
