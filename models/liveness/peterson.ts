/** Peterson's lock for two processes (1981): no process enters beside another, and each that wants to enter does. */

import { array, flag, model, node, oneOf, system } from "../../src/index.ts";

/** What a process knows that waits. */
interface Outlook {
  readonly me: number;
  /** Whether the other one wants to enter, or has. */
  readonly isOpposed: boolean;
  readonly isMyTurn: boolean;
  readonly isOccupied: boolean;
}

/** Whether a process that waits may enter; a defect changes that. */
export type MayEnter = (outlook: Outlook) => boolean;

const mayEnterInTurn: MayEnter = ({ isOpposed, isMyTurn }) => !isOpposed || isMyTurn;

export const peterson = (name: string, about: string, mayEnter: MayEnter = mayEnterInTurn) =>
  model({
    name,
    about,
    theorem: "the processes are never inside together, and each that waits gets its turn",
    bounds: {},
    system() {
      const process = node(2, "p");
      const state = {
        wants: array(process, flag()),
        turn: process,
        at: array(process, oneOf("outside", "asking", "waiting", "inside")),
      };
      const fairToEach = { fair: "weak", per: ["by"] } as const;
      return system(state, ({ action, always, leadsTo }) => ({
        actions: {
          // Nobody has to want to enter.
          ask: action({ by: process }, (s, { by }) => {
            if (s.at[by] !== "outside") return false;
            s.at[by] = "asking";
            s.wants[by] = true;
          }),
          yieldTurn: action(
            { by: process },
            (s, { by }) => {
              if (s.at[by] !== "asking") return false;
              s.at[by] = "waiting";
              s.turn = 1 - by;
            },
            fairToEach,
          ),
          enter: action(
            { by: process },
            (s, { by }) => {
              if (s.at[by] !== "waiting") return false;
              const other = { isOpposed: s.wants[1 - by]!, isOccupied: s.at[1 - by] === "inside" };
              if (!mayEnter({ me: by, isMyTurn: s.turn === by, ...other })) return false;
              s.at[by] = "inside";
            },
            fairToEach,
          ),
          leave: action(
            { by: process },
            (s, { by }) => {
              if (s.at[by] !== "inside") return false;
              s.at[by] = "outside";
              s.wants[by] = false;
            },
            fairToEach,
          ),
        },
        properties: {
          exclusive: always((s) => !(s.at[0] === "inside" && s.at[1] === "inside")),
          ...Object.fromEntries(
            [0, 1].map((me) => [
              `p${me + 1} gets its turn`,
              leadsTo(
                (s) => s.at[me] === "asking",
                (s) => s.at[me] === "inside" || `p${me + 1} never enters`,
              ),
            ]),
          ),
        },
      }));
    },
  });

export default peterson("peterson", "Peterson's lock for two processes");
