/** A token that is passed around by code in a language other than C: `token.as`, compiled by AssemblyScript. */

import { flag, type Model, messages, model, node, range } from "../../src/index.ts";
import { compiledSystem } from "../../src/systems/compiled/compiled-system.ts";

export const tokenModel = (code: Uint8Array): Model =>
  model({
    name: "token",
    about: "servers that pass a token around",
    theorem: "at most one server holds the token",
    bounds: {},
    system() {
      const server = node(3);
      const number = range(0, 4);
      return compiledSystem(
        {
          code,
          nodes: server,
          state: { holds: flag(), seen: number },
          fixed: { id: (at) => at },
          network: messages({ token: { to: server, number } }),
        },
        ({ always, called, receives }) => ({
          actions: { on_pass: called(), on_token: receives("token") },
          properties: {
            exclusive: always((s) => {
              const holders = server.values().filter((at) => s.nodes[at]!.holds);
              return holders.length <= 1 || `${holders.length} servers hold the token`;
            }),
          },
        }),
      );
    },
  });
