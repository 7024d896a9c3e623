/**
 * The alternating bit protocol (Bartlett, Scantlebury and Wilkinson, 1969) over channels that may lose anything, any number of
 * times. What is sent again and again arrives in the end only if receipts are strongly fair: one is enabled as long as a message is
 * there, and each loss puts an end to that.
 */

import { type Action, model, option, range, system } from "../../src/index.ts";

/** What a defect changes. */
export interface AlternatingBitRules {
  /** What runs owe to receipts. */
  readonly receipts: NonNullable<Action<unknown>["fair"]>;
  /** Whether the sender sends a message again, and the receiver its acknowledgement. */
  readonly sendsAgain: boolean;
  readonly acknowledgesAgain: boolean;
}

const RULES: AlternatingBitRules = { receipts: "strong", sendsAgain: true, acknowledgesAgain: true };

export const alternatingBit = (name: string, about: string, changed: Partial<AlternatingBitRules> = {}) => {
  const { receipts, sendsAgain, acknowledgesAgain } = { ...RULES, ...changed };
  return model({
    name,
    about,
    theorem: "each message is delivered, and then the next one is sent",
    bounds: {},
    system() {
      const bit = range(0, 1);
      const state = {
        /** The bits of the message in hand, and of the one that the receiver waits for. */
        sending: bit,
        awaited: bit,
        message: option(bit),
        acknowledgement: option(bit),
        /** What may not be sent again: 1 for the message, 1 for the acknowledgement. */
        isSent: bit,
        isAcknowledged: bit,
      };
      return system(state, ({ action, leadsTo }) => ({
        actions: {
          send: action(
            {},
            (s) => {
              if (s.message !== null || s.isSent === 1) return false;
              s.message = s.sending;
              if (!sendsAgain) s.isSent = 1;
            },
            { fair: "weak" },
          ),
          receive: action(
            {},
            (s) => {
              if (s.message === null) return false;
              if (s.message === s.awaited) {
                s.awaited = 1 - s.awaited;
                s.isAcknowledged = 0;
              }
              s.message = null;
            },
            { fair: receipts },
          ),
          acknowledge: action(
            {},
            (s) => {
              if (s.acknowledgement !== null || s.isAcknowledged === 1) return false;
              s.acknowledgement = 1 - s.awaited;
              if (!acknowledgesAgain) s.isAcknowledged = 1;
            },
            { fair: "weak" },
          ),
          receiveAcknowledgement: action(
            {},
            (s) => {
              if (s.acknowledgement === null) return false;
              if (s.acknowledgement === s.sending) {
                s.sending = 1 - s.sending;
                s.isSent = 0;
              }
              s.acknowledgement = null;
            },
            { fair: receipts },
          ),
          loseMessage: action({}, (s) => {
            if (s.message === null) return false;
            s.message = null;
          }),
          loseAcknowledgement: action({}, (s) => {
            if (s.acknowledgement === null) return false;
            s.acknowledgement = null;
          }),
        },
        properties: {
          delivers: leadsTo(
            (s) => s.sending === s.awaited,
            (s) => s.sending !== s.awaited || "a message is never delivered",
          ),
          goesOn: leadsTo(
            (s) => s.sending !== s.awaited,
            (s) => s.sending === s.awaited || "the next message is never sent",
          ),
        },
      }));
    },
  });
};

export default alternatingBit(
  "alternating-bit",
  "the alternating bit protocol over channels that lose messages",
);
