/** The application of tickets.ado, written by hand. The counter only counts up, so its tree of caches is one number. */

import { array, model, node, oneOf, option, range, record, type State, system } from "../../src/index.ts";

export default model({
  name: "tickets",
  about: "clients draw distinct tickets from a replicated counter",
  bounds: {
    clients: { default: 3, min: 2, max: 4, about: "clients" },
    calls: { default: 3, min: 1, max: 4, about: "calls of a client" },
    times: { default: 7, min: 1, max: 16, about: "pulls that can succeed" },
  },
  system({ clients, calls, times }) {
    const by = node(clients, "c");
    const number = range(0, times);
    const fields = {
      committed: number,
      /** The greatest value of any cache. */
      top: number,
      pulls: number,
      owner: option(by),
      /** The value of the owner's cache. */
      held: number,
      clients: array(
        by,
        record({ next: oneOf("call", "pull", "invoke", "push"), done: range(0, calls), ticket: number }),
      ),
    };
    type Draft = State<typeof fields>;
    const finish = (s: Draft, by: number): void => {
      s.clients[by]!.next = "call";
      s.clients[by]!.done++;
      if (s.owner === by) [s.owner, s.held] = [null, 0];
    };
    const push = (s: Draft, by: number, isAnswered: boolean): boolean => {
      if (s.clients[by]!.next !== "push" || s.owner !== by) return false;
      s.committed = s.top = s.held;
      if (isAnswered) s.clients[by]!.ticket = s.held;
      finish(s, by);
      return true;
    };
    return system(fields, ({ action, fault, always }) => ({
      actions: {
        call: action({ by }, (s, { by }) => {
          if (s.clients[by]!.next !== "call" || s.clients[by]!.done === calls) return false;
          s.clients[by]!.next = "pull";
        }),
        pull: action({ by, at: number }, (s, { by, at }) => {
          if (s.clients[by]!.next !== "pull" || s.pulls === times || at < s.committed || at > s.top)
            return false;
          s.pulls++;
          [s.owner, s.held] = [by, at];
          s.clients[by]!.next = "invoke";
        }),
        invoke: action({ by }, (s, { by }) => {
          if (s.clients[by]!.next !== "invoke") return false;
          if (s.owner === by) s.top = Math.max(s.top, ++s.held);
          s.clients[by]!.next = "push";
        }),
        push: action({ by }, (s, { by }) => push(s, by, true)),
        fail: action({ by }, (s, { by }) => {
          if (s.clients[by]!.next !== "pull" && s.clients[by]!.next !== "push") return false;
          finish(s, by);
        }),
      },
      faults: { lost: fault({ by }, (s, { by }) => push(s, by, false)) },
      properties: {
        distinct: always((s) => {
          const tickets = s.clients.map(({ ticket }) => ticket).filter((ticket) => ticket > 0);
          return new Set(tickets).size === tickets.length;
        }),
      },
    }));
  },
});
