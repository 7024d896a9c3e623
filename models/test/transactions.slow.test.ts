/** Mistakes in transactions.ado, each made by editing its text, and the theorem that must catch it. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { explore, instantiate } from "../../src/index.ts";
import { formatError, theoremsOf } from "../../src/language/load.ts";

const source = readFileSync(
  new URL("../../../models/applications/transactions.ado", import.meta.url),
  "utf8",
);

/** Texts of the program, each with what replaces it. */
type Edits = Readonly<Record<string, string>>;

/** How the search of a theorem ends in the edited program. */
function endingOf(theorem: string, edits: Edits): string {
  let text = source;
  for (const [from, to] of Object.entries(edits)) {
    expect(text.split(from), `${from} stands once in the program`).toHaveLength(2);
    text = text.replace(from, to);
  }
  const read = theoremsOf("transactions.ado", text);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  return explore(instantiate(read.entries.find(({ name }) => name === theorem)!.model)).ending;
}

const decide = "decision := log.decide(tx, COMMIT)!!;";
const finishPayer = "payer.finish(tx, decision)!!;";
const finishPayee = "payee.finish(tx, decision)!!;";
const forget = "log.forget(tx)!!;";
const release = "payer.finish(tx, ABORT)!!;";
const recover = "return recover(account, the(reading.prepared).tx);";

test.each<[string, Edits]>([
  ["the manager ignores the payer's NO", { "if (!debit.isYes)": "if (false)" }],
  ["the manager ignores the payee's NO", { "if (!credit.isYes)": "if (false)" }],
  [
    "the manager never decides",
    { [decide]: "decision := COMMIT;", [finishPayer]: "", [finishPayee]: "", [forget]: "" },
  ],
  ["the manager does not record its decision", { [decide]: "decision := COMMIT;" }],
  ["the manager commits only at the payer", { [finishPayee]: "" }],
  ["the manager commits only at the payee", { [finishPayer]: "" }],
  ["the manager forgets its decision too early", { [forget]: "", [finishPayee]: `${forget} ${finishPayee}` }],
  ["a reader sees a prepared value", { [recover]: "return reading.balance + the(reading.prepared).change;" }],
  ["a reader ignores a lock", { [recover]: "return reading.balance;" }],
  ["a reader aborts without asking the log", { "log.decide(tx, ABORT)!!": "ABORT" }],
  ["an account applies an aborted write", { "if (decision == COMMIT)": "if (true)" }],
  ["a refused transaction commits at the payer", { [release]: "payer.finish(tx, COMMIT)!!;" }],
  [
    "a committed transaction claims to have aborted",
    { "if (decision == ABORT)": "if (decision == ABORT || me == 1)" },
  ],
  ["an account may be overdrawn", { "write.change >= 0": "write.change >= -1" }],
  ["a later decision replaces the first", { "if (this.decisions[tx] == None)": "if (true)" }],
])("TM_linearizable is violated if %s", (_, edits) => {
  expect(endingOf("TM_linearizable", edits)).toBe("violation");
});

test.each<[string, string, Edits]>([
  [
    "TM_in_sequence",
    "an account checks the wrong sum",
    { "this.balance + write.change": "this.balance - write.change" },
  ],
  ["TM_late_recovery", "a manager uses an id twice", { "this.begun := this.begun + 1;": "" }],
  ["TM_two_recoveries", "a reader proposes COMMIT", { "log.decide(tx, ABORT)": "log.decide(tx, COMMIT)" }],
  ["TM_conserves_money", "the payee gets too much", { "change: amount": "change: amount + 1" }],
  ["TM_releases_locks", "a refused transaction keeps its lock", { [release]: "" }],
  ["TM_forgets_commits", "a decision stays in the log", { [forget]: "" }],
])("%s is violated if %s", (theorem, _, edits) => {
  expect(endingOf(theorem, edits)).toBe("violation");
});
