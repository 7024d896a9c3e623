import { expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { flag, option, range, record } from "../../../modelling/schema/schema.ts";
import { explore } from "../explore.ts";

const cases = [3, 524_287, 524_288].flatMap((ballots) => [1, 2].map((types) => ({ ballots, types })));

test.each(cases)(
  "equal values are === in guards and properties: $ballots ballots, $types types",
  ({ ballots, types }) => {
    const voting = model({
      name: "voting",
      about: "two votes are compared with ===",
      bounds: {},
      system() {
        const vote = () => option(record({ ballot: range(0, ballots), from: range(0, 1) }));
        const mine = vote();
        return system(
          { mine, yours: types === 1 ? mine : vote(), isAgreed: flag() },
          ({ action, always }) => ({
            actions: {
              vote: action({}, (s) => {
                s.mine = { ballot: 1, from: 0 };
                s.yours = { ballot: 1, from: 0 };
              }),
              agree: action({}, (s) => {
                if (s.mine === null || s.mine !== s.yours) return false;
                s.isAgreed = true;
              }),
            },
            properties: { differ: always((s) => !s.isAgreed || s.mine !== s.yours) },
          }),
        );
      },
    });
    expect(explore(instantiate(voting))).toMatchObject({ states: 3, violations: [{ depth: 2 }] });
  },
);
