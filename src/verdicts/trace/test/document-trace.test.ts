import { describe, expect, test } from "vitest";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, flag, messages, node, range, record } from "../../../modelling/schema/schema.ts";
import type { Elements } from "../../../modelling/schema/types/set-drafts.ts";
import { nodeNamesInStateType } from "../acting-nodes.ts";
import { documentsOf, motley, pinging, stepTexts, unreliable } from "./fixtures/documents.ts";

describe("the document of a trace", () => {
  test("records the sender and each receipt of a message, under the message's number", () => {
    const document = documentsOf(pinging).get("endless")!;
    expect(stepTexts(document)).toEqual([
      ["ping(from: n1)", "n1 sent ping{from: n1} #1"],
      ["hear(message: ping{from: n1})", "n2 received ping{from: n1} #1"],
      ["hear(message: ping{from: n1})", "n2 received ping{from: n1} #1", "n2 sent pong{to: n1} #2"],
      ["end(at: n1)", "n1 received pong{to: n1} #2"],
    ]);
    expect(document.nodes).toEqual(["n1", "n2"]);
    expect(document.property).toEqual({
      name: "endless",
      kind: "always",
      verdict: "violated",
      why: "it is over",
    });
  });

  test("records lost and duplicated messages, and the sender and receiver on a channel", () => {
    const document = documentsOf(unreliable).get("in/order")!;
    expect(stepTexts(document)).toEqual([
      ["write(at: p1, text: a)", "p1 sent letter{text: a} #1"],
      ["copy(letter: letter{text: a})", "null duplicated letter{text: a} #1"],
      ["read(letter: letter{text: a}, at: p2)", "p2 received letter{text: a} #1"],
      ["read(letter: letter{text: a}, at: p2)", "p2 received letter{text: a} #1"],
      ["call(number: 1)", "p1 sent frame{number: 1} #2"],
      ["call(number: 2)", "p1 sent frame{number: 2} #3"],
      ["drop()", "p2 lost frame{number: 1} #2"],
      ["answer(link: p1→p2 frame{number: 2})", "p2 received frame{number: 2} #3"],
    ]);
    expect(document.trace.steps.map(({ isFault }) => isFault)).toEqual([
      ...[false, true, false, false, false, false, true, false],
    ]);
    expect(document.trace.steps[0]!.transfers[0]!.network).toBe("mail");
    expect(document.trace.steps[7]!.nodes).toEqual(["p2"]);
  });

  test("is plain data, with a violation and a witness once each", () => {
    const documents = documentsOf(motley);
    expect([...documents].map(([name, { property }]) => [name, property.verdict])).toEqual([
      ["small", "violated"],
      ["some", "holds"],
    ]);
    for (const document of documents.values()) expect(JSON.parse(JSON.stringify(document))).toEqual(document);
  });
});

test("a trace's nodes are the node types that index arrays of the state, even in nested records", () => {
  const peer = node(2);
  const client = node(2, "c");
  const state = record({
    inner: record({ logs: array(peer, record({ at: array(client, peer) })) }),
    sent: messages({ ping: { from: client } }),
    clients: array(client, peer),
  });
  expect(nodeNamesInStateType(state)).toEqual(["n1", "n2", "c1", "c2"]);
});

describe("a message that a step counts", () => {
  const quorums: { [method: string]: [(votes: Elements<{ from: number }>) => boolean, string[]] } = {
    count: [(votes) => votes.count(({ from }) => from > 0) === 2, ["n2", "n3"]],
    some: [(votes) => votes.some(({ from }) => from === 2), ["n3"]],
    has: [(votes) => votes.has({ from: 1 }), ["n2"]],
    size: [(votes) => votes.size === 3, ["n1", "n2", "n3"]],
  };

  test.for(Object.entries(quorums))("is shown as received in the trace: %s", ([, [isQuorum, voters]]) => {
    const voting = model({
      name: "voting",
      about: "votes that stay in the network",
      bounds: {},
      system() {
        const peer = node(3);
        const isOver = flag();
        const sent = messages({ vote: { from: peer } });
        return system({ isOver, sent }, ({ action, always }) => ({
          actions: {
            vote: action({}, (s) => {
              for (const from of peer.values()) s.sent.vote.send({ from });
            }),
            decide: action({}, (s) => {
              if (!isQuorum(s.sent.vote)) return false;
              s.isOver = true;
            }),
          },
          properties: { endless: always((s) => !s.isOver) },
        }));
      },
    });
    const { transfers } = documentsOf(voting).get("endless")!.trace.steps.at(-1)!;
    expect(transfers.map(({ kind, message }) => `${kind} ${message}`)).toEqual(
      voters.map((from) => `received vote{from: ${from}}`),
    );
  });
});

test("A trace shows a parameter from `chosen` with its value before the step, even if the step changes it", () => {
  const fields = { rows: array(2, record({ n: range(0, 3) })), mail: messages({ done: {} }) };
  const build = () =>
    system(fields, ({ action, always, chosen }) => ({
      actions: {
        bump: action({ row: chosen((s) => [s.rows[0]!]) }, (_, { row }) => row.n < 3 && void row.n++),
      },
      properties: { small: always((s) => s.rows[0]!.n < 3) },
    }));
  const { trace } = documentsOf(model({ name: "rows", about: "counts", bounds: {}, system: build })).get(
    "small",
  )!;
  expect(trace.steps.map(({ choice }) => choice)).toEqual([0, 1, 2].map((n) => ({ row: { n } })));
});
