/**
 * The two-phase commit of `../applications/transactions.ado` as real code. Each client is the manager of its own transactions. It
 * prepares both accounts, records its decision in a log, tells both accounts, and removes the record. A reader that finds a lock
 * recovers the transaction: it proposes to abort, and applies whichever decision came first.
 */

import { ABORTED, client } from "muchado/clients";
import { untilAnswered } from "./until-answered.client.ts";

type Decision = "COMMIT" | "ABORT";

interface TransactionId {
  readonly manager: number;
  readonly number: number;
}

interface Account {
  /** The balance if the account votes yes and is now locked, or else `null`. */
  prepare(tx: TransactionId, change: number): Promise<number | null>;
  finish(tx: TransactionId, decision: Decision): Promise<number>;
  read(): Promise<[balance: number, lock: { readonly tx: TransactionId } | null]>;
}

interface DecisionLog {
  /** The first proposal wins, and everybody is told the winner. */
  decide(tx: TransactionId, proposal: Decision): Promise<Decision>;
  forget(tx: TransactionId): Promise<void>;
}

const checking = client.service<Account>("checking");
const savings = client.service<Account>("savings");
const log = client.service<DecisionLog>("log");

let begun = 0;

/** Moves money, and returns what the payer has left. */
async function transfer(payer: Account, payee: Account, amount: number): Promise<number | typeof ABORTED> {
  const tx = { manager: client.id, number: ++begun };
  const payerVote = await untilAnswered(() => payer.prepare(tx, -amount));
  if (payerVote === null) return ABORTED;
  const payeeVote = await untilAnswered(() => payee.prepare(tx, amount));
  if (payeeVote === null) {
    await untilAnswered(() => payer.finish(tx, "ABORT"));
    return ABORTED;
  }
  // A reader may have aborted the transaction by now, so the log has the last word.
  const decision = await untilAnswered(() => log.decide(tx, "COMMIT"));
  await untilAnswered(() => payer.finish(tx, decision));
  await untilAnswered(() => payee.finish(tx, decision));
  await untilAnswered(() => log.forget(tx));
  return decision === "COMMIT" ? payerVote - amount : ABORTED;
}

async function balanceOf(account: Account): Promise<number> {
  const [balance, lock] = await untilAnswered(() => account.read());
  if (lock === null) return balance;
  // The balance may be out of date: the locking transaction may have committed, and may already show at the other account.
  const outcome = await untilAnswered(() => log.decide(lock.tx, "ABORT"));
  return await untilAnswered(() => account.finish(lock.tx, outcome));
}

// The operations have the names of the methods of the ADO `Bank`.
export const save = (amount: number) => transfer(checking, savings, amount);
export const withdraw = (amount: number) => transfer(savings, checking, amount);
export const read_checking = () => balanceOf(checking);
export const read_savings = () => balanceOf(savings);
