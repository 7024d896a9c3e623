import { describe, expect, test } from "vitest";
import { instantiate } from "../../../modelling/model/instance.ts";
import { model } from "../../../modelling/model/model.ts";
import { system } from "../../../modelling/model/vocabulary.ts";
import { array, flag, majority, node, option, range, record } from "../../../modelling/schema/schema.ts";
import { randomsOfRuns } from "../../simulate/randoms.ts";
import { explore } from "../explore.ts";
import { observeStepIndependence } from "../order.ts";
import { ShortestPathBuilder } from "../paths/find-paths.ts";
import { runToCompletion } from "../paths/interruptible.ts";
import { counters, type Draft, run } from "./fixtures/counters.ts";

interface Quorums {
  readonly quorum: readonly number[];
  readonly kept: { readonly quorum: readonly number[] } | null;
}

/** A coin that comes up true in so many tosses of ten. The same seed gives the same tosses. */
function coin(seed: number, tenths: number): () => boolean {
  const random = randomsOfRuns(seed).next().value;
  return () => random.nextInt(0, 9) < tenths;
}

describe("the run ends with an error of the model", () => {
  test.each([
    [0, 1],
    [9000, 1],
    [0, 400],
    [9000, 400],
  ])("if an action writes and then returns false, after %i steps and beside %i flags", (from, flags) => {
    const eager = model({
      name: "eager",
      about: "writes too soon",
      bounds: {},
      system: () =>
        system({ x: range(0, 9999), y: range(0, 299), flags: array(flags, flag()) }, ({ action }) => ({
          actions: {
            up: action({}, (s) => {
              if (s.x === 9999) return false;
              s.x++;
            }),
            eager: action({}, (s) => {
              if (s.x < from) return false;
              s.y = 299;
              return false;
            }),
          },
        })),
    });
    const { ending, fault } = run(eager);
    expect(ending).toBe("fault");
    expect(fault?.message).toBe("action eager wrote to the state and then returned false (y: 0 → 299)");
    expect(fault?.depth).toBe(from);
  });

  test("if a body writes to a subset that is a parameter, a part of the state or inside a value", () => {
    const shown = (s: Quorums, given: unknown): unknown[] => [given, s.quorum, s.kept?.quorum];
    for (const at of [0, 1, 2]) {
      const spoiler = model({
        name: "spoiler",
        about: "takes from what it was shown",
        bounds: {},
        system() {
          const quorum = majority(node(3));
          const state = { n: range(0, 5), quorum, kept: option(record({ quorum })) };
          return system(state, ({ action }) => ({
            actions: {
              count: action({ given: quorum }, (s, { given }) => {
                if (s.n === 5) return false;
                s.n++;
                s.kept = { quorum: [0, 2] };
                if (s.n > 2) (shown(s, given)[at] as number[]).pop();
              }),
            },
          }));
        },
      });
      expect(run(spoiler).fault?.message).toMatch(
        /^count\(given: .*\) threw TypeError: a sequence or subset cannot be changed/,
      );
    }
  });

  test.each([
    ["where it answers true", (s: Draft) => s.x === 200 && ++s.y > 0],
    ["where it answers false", (s: Draft) => s.x === 200 && ++s.y < 0],
  ])("if the test of a parameter writes to the state, %s", (_, test) => {
    const forward = (s: Draft, { to }: { to: number }): void => {
      s.y = to;
    };
    const chooser = counters(({ action, where }) => ({
      actions: { reset: action({ to: where(range(0, 0), test) }, forward) },
    }));
    const drawer = counters(({ action, chosen }) => ({
      actions: { reset: action({ to: chosen((s) => (test(s) ? [0] : [])) }, forward) },
    }));
    for (const broken of [chooser, drawer]) {
      const message =
        "reset(to: …) threw TypeError: `where` and `chosen` only look: write to the state in the body";
      expect(run(broken)).toMatchObject({ ending: "fault", fault: { message } });
      const instance = instantiate(broken);
      const order = observeStepIndependence(instance);
      expect(explore(instance, { order, maxBytes: 2 ** 24 })).toMatchObject({
        ending: "fault",
        fault: { message },
      });
    }
  });

  test("if an action is not a function of the state", () => {
    let calls = 0;
    const moody = counters(({ action }) => ({
      actions: {
        moody: action({}, (s) => {
          s.x = calls++ % 2;
        }),
      },
    }));
    expect(run(moody).fault?.message).toMatch(/^action moody did something else when it was run again/);
  });

  test("if an action is only sometimes enabled in the same state", () => {
    let calls = 0;
    const shy = counters(({ action }) => ({
      actions: { shy: action({}, () => calls++ % 3 === 0) },
    }));
    expect(run(shy).fault?.message).toBe("action shy did something else when it was run again");
  });

  test("if an action is enabled by chance, even in the smallest model", async () => {
    for (let seed = 0; seed < 20; seed++) {
      const toss = await coin(seed, 5);
      const tossed = counters(({ action }) => ({
        actions: {
          toss: action({}, (s) => {
            if (s.x > 0 || toss()) return false;
            s.x = 1;
          }),
        },
      }));
      expect(explore(instantiate(tossed)).fault?.message).toMatch(/^action toss did something else/);
    }
  });

  test("if a property answers by chance without looking at the state", () => {
    // It is asked eight times at least, and more often where there is time.
    for (let seed = 0; seed < 20; seed++) {
      const tossed = counters(({ always }) => ({ properties: { luck: always(coin(seed, 3)) } }));
      const { ending, fault } = explore(instantiate(tossed));
      if (ending !== "violation")
        expect(fault?.message).toBe("property luck answered something else when it was asked again");
    }
  });

  test("if an action is enabled only from its second call on", () => {
    const tried = new Set<number>();
    const slow = counters(({ action }) => ({
      actions: {
        slow: action({}, (s) => {
          if (s.x === 9 || tried.size === tried.add(s.x).size) s.x = Math.min(9, s.x + 1);
          else return false;
        }),
      },
    }));
    expect(run(slow).fault?.message).toBe("action slow did something else when it was run again");
  });

  test("if an action counts its calls outside the state, and the state and trace are shown", () => {
    let crashes = 0;
    const bounded = counters(({ action }) => ({
      actions: {
        crash: action({}, (s) => {
          if (s.x < 2 || crashes++ >= 4) return false;
          s.x = 0;
        }),
      },
    }));
    const { ending, fault } = run(bounded);
    expect(ending).toBe("fault");
    expect(fault?.message).toBe("action crash did something else when it was run again");
    expect(fault?.depth).toBe(2);
  });

  test.each(["init", "stamp"])("if a body reads a clock that stands still for a while: %s", (at) => {
    let clock = 0;
    const dated = counters(({ action, always }) => ({
      init: action({}, (s) => {
        if (at === "init") s.x = clock;
      }),
      actions: {
        stamp: action({}, (s) => {
          if (at !== "stamp" || s.x !== 0) return false;
          s.x = clock;
        }),
      },
      properties: {
        later: always((s) => {
          if (s.x === 299 && s.y === 299) clock = 7;
          return true;
        }),
      },
    }));
    expect(run(dated).fault?.message).toBe(`action ${at} did something else when it was run again`);
  });

  test("if a body is a generator, which nobody would run", () => {
    const idle = counters(({ action }) => ({
      actions: {
        idle: action({}, function* (s: { x: number }) {
          yield s.x;
        } as never),
      },
    }));
    expect(run(idle).fault?.message).toBe("action idle answered a generator, which nobody runs");
  });

  test("if an action throws, and the action, its choice and the error are shown", () => {
    const rash = counters(({ action }) => ({
      actions: {
        rash: action({ by: range(1, 2) }, (s, { by }) => {
          if (s.x < 7) return false;
          s.y = 298 + by;
        }),
      },
    }));
    const { ending, fault } = run(rash);
    expect(ending).toBe("fault");
    expect(fault?.message).toBe("rash(by: 2) threw OutOfRange: y: 300 is not in 0..299");
    expect(fault?.depth).toBe(7);
  });

  test("if an action throws, but a violation that was found before is still reported", () => {
    const rash = counters(({ action, always }) => ({
      actions: {
        pick: action({ y: range(1, 299) }, (s, { y }) => {
          if (s.x > 0 || s.y > 0) return false;
          s.y = y;
        }),
        rash: action({}, (s) => {
          if (s.y === 299) throw new Error("far");
          if (s.y !== 5 || s.x > 0) return false;
          s.x = 100;
        }),
      },
      properties: { low: always(({ x }) => x < 100) },
    }));
    const instance = instantiate(rash);
    const found = explore(instance);
    expect(found.fault?.message).toBe("rash() threw Error: far");
    const { steps } = runToCompletion(
      new ShortestPathBuilder(instance, found, found.violations).to(found.violations[0]!),
    );
    expect(steps.map(({ label }) => label.text)).toEqual(["pick(y: 5)", "rash()"]);
  });

  test("if init is broken, before the search begins", () => {
    const stillborn = counters(({ action }) => ({
      init: action({ x: range(299, 300) }, (s, { x }) => {
        s.x = x;
      }),
    }));
    const { ending, fault } = run(stillborn);
    expect(ending).toBe("fault");
    expect(fault?.message).toBe("init(x: 300) threw OutOfRange: x: 300 is not in 0..299");
  });
});
