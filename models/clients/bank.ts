/** Checks `bank.client.ts`, and its mutants. The services and the specification are the ADOs of `../applications/transactions.ado`. */

import type { Mutant } from "../../src/index.ts";
import { adoObject, adoService, type ClientOptions, clientModel } from "../../src/systems/clients/clients.ts";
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
 * The first client makes a transfer. Each other one competes for the locks in the opposite direction, or reads both accounts in the order
 * in which the first finishes them, so that half a commit would show. `withdraw(3)` overdraws the account unless `save(1)` comes first.
 */
const workload: ClientOptions["workload"] = ({ client, call }) => {
  if (client === 1) return call === 1 ? [["save", 1]] : [];
  if (call === 1) return [["withdraw", 3], ["read_checking"]];
  return call % 2 === 0 ? [["read_savings"]] : [["read_checking"]];
};

const bankModel = (name: string, about: string, replace: NonNullable<ClientOptions["replace"]>) =>
  clientModel({
    name,
    about,
    code: new URL("./bank.client.ts", import.meta.url),
    replace,
    services: { checking: account, savings: account, log },
    workload,
    calls: 2,
    // A late request may arrive at once, which is much the same as a lost reply.
    faults: { lost: 0, late: 1, crash: 1 },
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
