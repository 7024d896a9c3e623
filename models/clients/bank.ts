/** Checks `bank.client.ts`, and its mutants. The services and the specification are the ADOs of `../applications/transactions.ado`. */

import type { Mutant } from "../../src/index.ts";
import {
  adoObject,
  adoService,
  type ClientOptions,
  clientModel,
  type WorkloadCall,
} from "../../src/systems/clients/clients.ts";
import { mutantsOf } from "../mutants/mutants-of.ts";

const program = new URL("../applications/transactions.ado", import.meta.url);
const account = adoService<{
  readonly balance: number;
  readonly lock: { readonly tx: { readonly manager: number } } | null;
}>(program, "Account");
const log = adoService(program, "DecisionLog");
const object = adoObject(program, "Bank");

/** What both accounts have together as they open. */
const TOTAL = 4;

/**
 * By client and call. Two transfers in opposite directions compete for the locks. Each manager then reads both accounts, in the order
 * in which the other finishes them, so that half a commit would show. `withdraw(3)` overdraws the account unless `save(1)` comes first.
 */
const CALLS: readonly (readonly (readonly WorkloadCall[])[])[] = [
  [[["save", 1]], [["read_savings"]], [["read_checking"]]],
  [
    [
      ["withdraw", 2],
      ["withdraw", 3],
    ],
    [["read_checking"]],
    [["read_savings"]],
  ],
];

const bankModel = (name: string, about: string, replace: NonNullable<ClientOptions["replace"]>) =>
  clientModel({
    name,
    about,
    code: new URL("./bank.client.ts", import.meta.url),
    replace,
    services: { checking: account, savings: account, log },
    workload: ({ client, call }) => CALLS[(client - 1) % 2]![(call - 1) % 3]!,
    calls: 3,
    faults: { lost: 1, late: 1, crash: 1 },
    object,
    invariants: {
      "conserves-money": ({ services: { checking, savings } }) => {
        const total = checking.balance + savings.balance;
        const isSettled = checking.lock === null && savings.lock === null;
        return !isSettled || total === TOTAL || `the accounts have ${total} together`;
      },
    },
    atEnd: {
      unlocks: ({ services: { checking, savings }, clients }) =>
        [checking, savings].every(({ lock }) => lock === null || clients[lock.tx.manager - 1]!.isDown) ||
        "a manager has kept a lock",
    },
  });

export default bankModel("bank", "two-phase commit over two accounts and a log, in async TypeScript", []);

const mutant = mutantsOf("bank", bankModel);
const NO_FAULTS = { lost: 0, late: 0, crash: 0 };

export const mutants: readonly Mutant[] = [
  mutant(
    "ignores-no",
    "the payer's refusal is not looked at",
    [{ text: "if (payerVote === null) return ABORTED;", by: "" }],
    {
      at: { faults: NO_FAULTS },
    },
  ),
  mutant(
    "commit-on-fail",
    "an account that could not be asked counts as one that agrees",
    [
      {
        text: "untilAnswered(() => payee.prepare(tx, amount))",
        by: "payee.prepare(tx, amount).catch(() => 0)",
      },
    ],
    { at: { faults: { ...NO_FAULTS, late: 1 } }, survivesAt: [{ faults: NO_FAULTS }] },
  ),
  mutant(
    "decision-not-recorded",
    "the manager commits without asking the log",
    [{ text: 'await untilAnswered(() => log.decide(tx, "COMMIT"))', by: '"COMMIT"' }],
    { at: { faults: NO_FAULTS } },
  ),
  mutant(
    "early-forget",
    "the manager removes its record before it has told the accounts",
    [
      {
        text: "await untilAnswered(() => payer.finish(tx, decision));",
        by: "await untilAnswered(() => log.forget(tx)); await untilAnswered(() => payer.finish(tx, decision));",
      },
    ],
    { at: { faults: NO_FAULTS } },
  ),
  mutant(
    "reads-past-lock",
    "a reader takes the balance of a locked account",
    [{ text: "if (lock === null) return balance;", by: "return balance;" }],
    {
      at: { faults: NO_FAULTS },
    },
  ),
];
