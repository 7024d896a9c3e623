import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { plainHost } from "../../../systems/nodes/test/fixtures/plain-host.ts";
import { modelOf } from "../../../systems/nodes/test/fixtures/two-nodes.ts";
import { documentsOf, pinging } from "../../../verdicts/trace/test/fixtures/documents.ts";
import { ExplorerBackend, NoSuchPath } from "../explorer.ts";
import { ring } from "./fixtures/ring.ts";

const origin = { tool: { name: "muchado", version: "0" }, target: "pinging", repeat: "" };
const explorer = new ExplorerBackend(instantiate(pinging), origin);
const labels = (moves: readonly { readonly label: string }[]): string[] => moves.map(({ label }) => label);

describe("the explorer", () => {
  test("begins at a first state with the steps enabled there", () => {
    const { steps, nodes, firstStates } = explorer.story([0], "");
    expect([steps, nodes, firstStates]).toEqual([[], ["n1", "n2"], 1]);
    expect(labels(explorer.moves([0], "").moves)).toEqual(["ping(from: n1)"]);
  });

  test("goes on with the step that was taken, and its messages", () => {
    expect(labels(explorer.moves([0, 0], "").moves)).toEqual(["hear(message: ping{from: n1})"]);
    const { steps } = explorer.story([0, 0, 0], "");
    expect(labels(steps)).toEqual(["ping(from: n1)", "hear(message: ping{from: n1})"]);
    expect(steps[1]!.transfers).toMatchObject([{ kind: "received", message: "ping{from: n1}" }]);
  });

  test("marks each state and each enabled step with whether the watched property holds there", () => {
    const way = [0, 0, 0, 0];
    expect(explorer.story(way, "endless").marks.map(({ tone }) => tone)).toEqual(Array(4).fill("good"));
    const [last] = explorer.moves(way, "endless").moves.filter(({ action }) => action === "end");
    expect(last?.mark).toEqual({ tone: "bad", text: "it is over" });
    expect(explorer.story([0], "nothing of that name").marks).toEqual([]);
  });

  test("watches all default properties of a library, and explains the one that is violated", () => {
    const host = plainHost({
      start: () => ({ leads: false }),
      step: (node) => void Object.assign(node, { leads: true }),
      observe: ({ leads }) => ({ term: 1, leads, log: [] }),
    });
    const library = new ExplorerBackend(instantiate(modelOf(host, { timers: { elect: 2 } })), origin);
    const watched = library.watchedByDefault;
    const second = library.moves([0, 0], watched).moves.findIndex(({ mark }) => mark?.tone === "bad");
    const { marks } = library.story([0, 0, second], watched);
    expect(marks.map(({ tone }) => tone)).toEqual(["good", "good", "bad"]);
    expect(marks[2]!.explanation).toEqual([
      "n1 and n2 both lead term 1.",
      "A term has only one leader (one-leader).",
    ]);
  });

  test("still lists the enabled steps if the watched property throws, and shows the exception", () => {
    const instance = instantiate(pinging);
    const properties = instance.properties.map(([name]) => [
      name,
      { kind: "always", parts: 1, isStable: false, test: () => JSON.parse("oh") },
    ]) as unknown as typeof instance.properties;
    const [name] = properties[0]!;
    const [move] = new ExplorerBackend({ ...instance, properties }, origin).moves([0], name).moves;
    expect(move?.mark?.text).toMatch(new RegExp(`^${name} threw SyntaxError: `));
  });

  test("still lists the other steps if an action throws, and shows the exception", () => {
    const instance = instantiate(pinging);
    const [first, ...others] = instance.transitions;
    const throwing = { ...first!, name: "burst", parameters: [], body: () => JSON.parse("oh") };
    const broken = new ExplorerBackend({ ...instance, transitions: [throwing, first!, ...others] }, origin);
    const { moves, fault } = broken.moves([0], "");
    expect(labels(moves)).toEqual(["ping(from: n1)"]);
    expect(fault).toMatch(/^burst\(\) threw SyntaxError: /);
    expect(broken.story([0, 0], "").steps).toHaveLength(1);
  });

  test("refuses a path that does not exist", () => {
    expect(() => explorer.story([1], "")).toThrow(NoSuchPath);
    expect(() => explorer.story([0, 7], "")).toThrow("after 0 steps, only one step can be taken");
  });

  test("follows a trace to its last state", () => {
    const document = documentsOf(pinging).get("endless")!;
    const { way, remark } = explorer.retrace(document);
    expect(remark).toBeNull();
    expect(explorer.story(way, "").steps).toEqual(
      document.trace.steps.map((step) => expect.objectContaining({ label: step.label, state: step.state })),
    );
  });

  test("follows a trace until a guard refuses a step, and names that step", () => {
    const document = documentsOf(pinging).get("endless")!;
    const [first, , ...others] = document.trace.steps;
    const shortened = { ...document, trace: { ...document.trace, steps: [first!, ...others] } };
    const { way, remark } = explorer.retrace(shortened);
    expect(way).toHaveLength(3);
    expect(remark).toMatch(
      /^The trace can be followed to step 2 of 3: end\(at: n1\) cannot be taken: its guard refuses/,
    );
  });

  test("names the step from which the model's states differ from those of a loaded trace", () => {
    const document = documentsOf(pinging).get("endless")!;
    const [first, second, ...others] = document.trace.steps;
    const steps = [first!, { ...second!, state: {} }, ...others];
    const { way, remark } = explorer.retrace({ ...document, trace: { ...document.trace, steps } });
    expect(way).toHaveLength(5);
    expect(remark).toBe("From step 2 on the states are not those of the trace.");
  });

  test("says so if a trace belongs to another model", () => {
    const { way, remark } = explorer.retrace(documentsOf(ring).get("endless")!);
    expect(way).toEqual([0]);
    expect(remark).toBe("The trace can be followed to step 0 of 5: begin: there is no such action or fault.");
  });
});
