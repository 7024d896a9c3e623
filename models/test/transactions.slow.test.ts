/** Mistakes in transactions.ado, each made by editing its text, and the theorem that must catch it. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { explore, instantiate } from "../../src/index.ts";
import { formatError, theoremsOf } from "../../src/systems/language/load.ts";
import { calledProcedures, concurrentCallPredicate } from "../../src/systems/language/steps/workload-gaps.ts";
import { theoremOfInstance } from "../../src/systems/language/theorem/theorem-of.ts";
import { sampleOf, sampleOfEach } from "../../src/test/fixtures/tiers.ts";

const source = readFileSync(
  new URL("../../../models/applications/transactions.ado", import.meta.url),
  "utf8",
);

/** Texts of the program, each with what replaces it. */
type Edits = Readonly<Record<string, string>>;

function instanceOf(theorem: string, edits: Edits = {}, faults = {}) {
  let text = source;
  for (const [from, to] of Object.entries(edits)) {
    expect(text.split(from), `${from} stands once in the program`).toHaveLength(2);
    text = text.replace(from, to);
  }
  const read = theoremsOf("transactions.ado", text);
  if ("errors" in read) throw new Error(read.errors.map(formatError).join("\n"));
  return instantiate(read.entries.find(({ name }) => name === theorem)!.model, {}, faults);
}

/** How the search of a theorem ends in the edited program. */
const endingOf = (theorem: string, edits: Edits, faults = {}): string =>
  explore(instanceOf(theorem, edits, faults)).ending;

const decide = "decision := log.decide(tx, COMMIT)!!;";
const finishBoth = "finish(tx, first, second, decision);";
const finishFirst = "first.finish(tx, decision)!!;";
const finishSecond = "second.finish(tx, decision)!!;";
const forget = "log.forget(tx)!!;";
const release = "first.finish(tx, ABORT)!!;";
const recover = "return recover(account, the(reading[1]).tx);";
const refuseEnded = "if (tx.number <= this.ended[tx.manager]) { return None; }";
const prepareTransfer = "balances := prepare(tx, payer, -amount, payee, amount);";
const prepareSpending = "balances := prepare(tx, payer, -amount, other, 0);";
const prepareTotal = "balances := prepare(tx, checking, 0, savings, 0);";
const commitTotal = "commit(tx, checking, savings);";

test("in TM_any_two, every procedure overlaps with every other and with itself", () => {
  const theorem = theoremOfInstance(instanceOf("TM_any_two"))!.compiled;
  const procedures = calledProcedures(theorem);
  expect(
    theorem.claim.kind === "implements" && [...theorem.claim.specification.methods.keys()].sort(),
  ).toEqual(procedures.toSorted());
  const canOverlap = concurrentCallPredicate(theorem);
  expect(procedures.every((one) => procedures.every((other) => canOverlap(one, other)))).toBe(true);
});

const NOT_LINEARIZABLE: [string, Edits][] = [
  [
    "the manager ignores the first NO",
    { "if (firstVote == None) { abort; }": "if (firstVote == None) { firstVote := Some(0); }" },
  ],
  [
    "the manager ignores the second NO",
    { "if (secondVote == None) {": "if (secondVote == None) { secondVote := Some(0); } if (false) {" },
  ],
  ["the manager never decides", { [decide]: "decision := COMMIT;", [finishBoth]: "", [forget]: "" }],
  ["the manager does not record its decision", { [decide]: "decision := COMMIT;" }],
  ["the manager commits only at the payer", { [finishSecond]: "" }],
  ["the manager commits only at the payee", { [finishFirst]: "" }],
  [
    "the manager forgets its decision too early",
    { [forget]: "", [finishSecond]: `${forget} ${finishSecond}` },
  ],
  ["a reader sees a prepared value", { [recover]: "return reading[0] + the(reading[1]).change;" }],
  ["a reader ignores a lock", { [recover]: "return reading[0];" }],
  ["a reader aborts without asking the log", { "log.decide(tx, ABORT)!!": "ABORT" }],
  ["an account applies an aborted write", { "if (decision == COMMIT)": "if (true)" }],
  ["a refused transaction commits at the payer", { [release]: "first.finish(tx, COMMIT)!!;" }],
  [
    "a committed transaction claims to have aborted",
    { "if (decision == ABORT)": "if (decision == ABORT || me == 1)" },
  ],
  ["an account may be overdrawn", { "this.balance + change >= 0": "this.balance + change >= -1" }],
  ["a later decision replaces the first", { "if (this.decisions[tx] == None)": "if (true)" }],
];

test.each(sampleOf(NOT_LINEARIZABLE, 5))("TM_linearizable is violated if %s", (_, edits) => {
  expect(endingOf("TM_linearizable", edits)).toBe("violation");
});

test("an account that takes a late prepare violates TM_linearizable, but only with a late request", () => {
  const edits = { [refuseEnded]: "" };
  expect(endingOf("TM_linearizable", edits)).toBe("violation");
  expect(endingOf("TM_linearizable", edits, { late: 0, lost: 1 })).toBe("complete");
});

const OTHER_MISTAKES: [theorem: string, mistake: string, Edits][] = [
  [
    "TM_any_two",
    "the total is read without locks",
    { [prepareTotal]: "balances := (read(checking), read(savings));", [commitTotal]: "" },
  ],
  [
    "TM_any_two",
    "the manager checks the funds before it locks",
    {
      " && this.balance + change >= 0": "",
      [prepareTransfer]: `if (read(payer) < amount) { abort; } ${prepareTransfer}`,
      [prepareSpending]: `if (read(payer) < amount) { abort; } ${prepareSpending}`,
    },
  ],
  [
    "TM_any_two",
    "a payment reads the other account without a lock, which is write skew",
    {
      [prepareSpending]: `seen := read(other); vote := payer.prepare(tx, -amount)!!;
        if (vote == None) { abort; } balances := (the(vote), seen);`,
    },
  ],
  [
    "TM_any_two",
    "a payment ignores the minimum",
    { "if (balances[0] + balances[1] - amount < MINIMUM_TOTAL)": "if (false)" },
  ],
  [
    "TM_any_two",
    "an account says YES to whoever finds it locked",
    { "if (this.lock != None && the(this.lock).tx == tx) { return": "if (this.lock != None) { return" },
  ],
  [
    "TM_any_two",
    "a transaction takes the lock of another",
    { "if (this.lock == None && this.balance": "if (this.balance" },
  ],
  [
    "TM_broken_locks",
    "the total is not confirmed by the log",
    { [commitTotal]: "finish(tx, checking, savings, COMMIT);" },
  ],
  [
    "TM_broken_locks",
    "a payment is not confirmed by the log",
    { "commit(tx, payer, other);": "finish(tx, payer, other, COMMIT);" },
  ],
  [
    "TM_broken_locks",
    "a payment below the minimum commits",
    { "finish(tx, payer, other, ABORT);": "finish(tx, payer, other, COMMIT);" },
  ],
  [
    "TM_in_sequence",
    "an account checks the wrong sum",
    { "this.balance + change >= 0": "this.balance - change >= 0" },
  ],
  [
    "TM_late_recovery",
    "an account finishes whichever transaction has its lock",
    { "if (this.lock != None && the(this.lock).tx == tx) {\n": "if (this.lock != None) {\n" },
  ],
  [
    "TM_late_recovery",
    "an account does not remember what it has finished",
    { "this.lock := None;\n      this.ended[tx.manager] := tx.number;": "this.lock := None;" },
  ],
  [
    "TM_late_recovery",
    "the log records nothing after the first transaction of a manager",
    {
      "if (tx.number <= this.forgotten[tx.manager]) { return ABORT; }":
        "if (this.forgotten[tx.manager] > 0) { return proposal; }",
    },
  ],
  ["TM_two_recoveries", "a reader proposes COMMIT", { "log.decide(tx, ABORT)": "log.decide(tx, COMMIT)" }],
  [
    "TM_conserves_money",
    "the payee gets too much",
    { "payee, amount);\n    commit": "payee, amount + 1);\n    commit" },
  ],
  ["TM_releases_locks", "a refused transaction keeps its lock", { [release]: "" }],
  [
    "TM_releases_locks",
    "a NO leaves no mark",
    { "this.ended[tx.manager] := tx.number;\n    return None;": "return None;" },
  ],
  [
    "TM_releases_locks",
    "a payment below the minimum keeps its locks",
    { "finish(tx, payer, other, ABORT);": "" },
  ],
  [
    "TM_refusal_is_final",
    "a NO for lack of money leaves no mark",
    {
      "this.ended[tx.manager] := tx.number;\n    return None;":
        "if (this.lock != None) { this.ended[tx.manager] := tx.number; }\n    return None;",
    },
  ],
  ["TM_forgets_commits", "a decision stays in the log", { [forget]: "" }],
  [
    "TM_forgets_commits",
    "the log takes a late decision",
    { "if (tx.number <= this.forgotten[tx.manager]) { return ABORT; }": "" },
  ],
  [
    "TM_forgets_commits",
    "a late request lowers the log's mark",
    { "if (tx.number > this.forgotten[tx.manager])": "if (true)" },
  ],
];

test.each(sampleOfEach(OTHER_MISTAKES, ([theorem]) => theorem, 1))(
  "%s is violated if %s",
  (theorem, _, edits) => {
    expect(endingOf(theorem, edits)).toBe("violation");
  },
);

test.each<[string, Edits]>([
  ["a manager uses an id twice", { "this.begun := this.begun + 1;": "this.begun := 1;" }],
  [
    "the log aborts all transactions after a manager's first",
    { "tx.number <= this.forgotten[tx.manager]": "this.forgotten[tx.manager] > 0" },
  ],
])("TM_can_empty_account finds no witness if %s", (_, edits) => {
  expect(explore(instanceOf("TM_can_empty_account")).witnesses).toHaveLength(1);
  expect(explore(instanceOf("TM_can_empty_account", edits)).witnesses).toEqual([]);
});
