// Two-phase commit with presumed abort, for transfers between accounts that live on different replicated resource managers.
//
// Each client is the manager of its own transactions. It prepares both accounts, records its decision in a replicated log,
// tells both accounts, and removes the record. The transaction commits at the moment when the log takes its COMMIT.
//
// A manager may crash at any point and leave accounts locked. A reader that finds a lock recovers the transaction at that
// account: it proposes ABORT to the log, and applies whichever decision came first. A real reader would wait for a timeout
// before it does so. This one never waits, so the theorems also cover a manager that was only slow.
//
// Every call uses `!!`, which repeats a method until an answer arrives. A method may therefore run several times, with those of
// other clients in between. The transaction's id makes that harmless.

const OPENING_BALANCE = 2;

// The specification: one store that applies each transfer at once. A transfer answers what the payer has left, or None if the
// payer has too little. The program aborts such a transfer, as it may any other, and then the store must never see it.
ADO Bank {
  shared checking : int := OPENING_BALANCE;
  shared savings : int := OPENING_BALANCE;
  method save(amount) {
    if (this.checking < amount) { return None; }
    this.checking := this.checking - amount;
    this.savings := this.savings + amount;
    return Some(this.checking);
  }
  method withdraw(amount) {
    if (this.savings < amount) { return None; }
    this.savings := this.savings - amount;
    this.checking := this.checking + amount;
    return Some(this.savings);
  }
  method read_checking() { return this.checking; }
  method read_savings() { return this.savings; }
}

enum Decision { COMMIT, ABORT }
// A transaction's id is its manager, and how many transactions that manager has begun.
record Id { manager : int; number : int; }
record Write { tx : Id; change : int; }
record Vote { isYes : bool; balance : int; }
record Reading { balance : int; prepared : option Write; }

// A resource manager with one account. A prepared write is also the lock: the balance stays as it is until that write is finished.
ADO Account {
  shared balance : int := OPENING_BALANCE;
  shared prepared : option Write := None;
  // Votes NO if another transaction has the lock, or if the account would be overdrawn. It never waits, so there is no deadlock.
  method prepare(write) {
    if (this.prepared == None && this.balance + write.change >= 0) { this.prepared := Some(write); }
    return Vote { isYes: this.prepared == Some(write), balance: this.balance };
  }
  // Does nothing if the transaction is already finished here. Answers the balance.
  method finish(tx, decision) {
    if (this.prepared != None && the(this.prepared).tx == tx) {
      if (decision == COMMIT) { this.balance := this.balance + the(this.prepared).change; }
      this.prepared := None;
    }
    return this.balance;
  }
  method read() { return Reading { balance: this.balance, prepared: this.prepared }; }
}

// The decisions outlive the managers that made them.
ADO DecisionLog {
  shared decisions : [option Decision] := [];
  // The first proposal wins, and everybody is told the winner.
  method decide(tx, proposal) {
    if (this.decisions[tx] == None) { this.decisions[tx] := Some(proposal); }
    return the(this.decisions[tx]);
  }
  method forget(tx) { this.decisions[tx] := None; }
}

DApp Transactions(checking: Account, savings: Account, log: DecisionLog) {
  var begun : int := 0;

  proc save(amount) { return transfer(checking, savings, amount); }
  proc withdraw(amount) { return transfer(savings, checking, amount); }
  proc read_checking() { return read(checking); }
  proc read_savings() { return read(savings); }

  proc transfer(payer : Account, payee : Account, amount) {
    this.begun := this.begun + 1;
    tx := Id { manager: me, number: this.begun };

    // Phase one. A NO needs no record, because a transaction without one is presumed to have aborted.
    debit := payer.prepare(Write { tx: tx, change: -amount })!!;
    if (!debit.isYes) { abort; }
    credit := payee.prepare(Write { tx: tx, change: amount })!!;
    if (!credit.isYes) {
      payer.finish(tx, ABORT)!!;
      abort;
    }

    // Phase two. A reader may have aborted the transaction by now, so the log has the last word.
    decision := log.decide(tx, COMMIT)!!;
    payer.finish(tx, decision)!!;
    payee.finish(tx, decision)!!;
    // A reader that asks after this is told ABORT. That does no harm only because both accounts have finished.
    log.forget(tx)!!;
    if (decision == ABORT) { abort; }
    return Some(debit.balance - amount);
  }

  proc read(account : Account) {
    reading := account.read()!!;
    if (reading.prepared == None) { return reading.balance; }
    // The balance may be out of date: the prepared write may have committed, and may already show at the other account.
    return recover(account, the(reading.prepared).tx);
  }

  // Finishes another manager's transaction at one account, and answers the balance. If the account has been locked again since,
  // that transaction was decided after this call began, if at all, so the reader can be ordered before it.
  proc recover(account : Account, tx) {
    decision := log.decide(tx, ABORT)!!;
    return account.finish(tx, decision)!!;
  }
}

// Two transfers in opposite directions compete for the locks, and each manager then reads both accounts, while the other may
// still be at work or have crashed. It reads them in the order in which the other finishes them, so that half a commit would show.
// `withdraw(3)` overdraws the account by one, unless `save(1)` comes first.
theorem TM_linearizable: Transactions implements Bank
  given clients = 2, crashes = 1, lost = 1,
    client 1 save(1) then read_savings() then read_checking(),
    client 2 withdraw(2) | withdraw(3) then read_checking() then read_savings();

// One client makes any four calls, so that an account runs empty, refuses a transfer, and is filled again.
theorem TM_in_sequence: Transactions implements Bank
  given clients = 1, each save(1) | save(2) | withdraw(2) | read_checking() | read_savings(), calls = 4, lost = 1;

// A slow reader brings the decision about one transaction to an account that the manager's next one has locked.
theorem TM_late_recovery: Transactions implements Bank
  given clients = 2, client 1 save(1) then save(1), client 2 read_checking() then read_savings(), crashes = 1, lost = 1;

// Two readers recover the same transaction at once, each at its own account.
theorem TM_two_recoveries: Transactions implements Bank
  given clients = 3, client 1 save(1), client 2 read_checking(), client 3 read_savings(), crashes = 1;

// A transaction that is finished at both accounts has changed both or neither, even if nobody reads them.
theorem TM_conserves_money: always Transactions
    checking.prepared == None && savings.prepared == None ==> checking.balance + savings.balance == 2 * OPENING_BALANCE
  given clients = 2, client 1 save(1), client 2 withdraw(2) | read_savings(), crashes = 1, lost = 1;

// A program that aborts too much, or does not clean up, is still linearizable. The remaining theorems are about that.

theorem TM_releases_locks: always Transactions
    forall c, account in [checking, savings]: c.idle && account.prepared != None ==> the(account.prepared).tx.manager != c
  given clients = 2, client 1 save(1), client 2 withdraw(2) | read_savings(), lost = 1;

// An ABORT may stay, since a reader can propose it after the manager has left.
theorem TM_forgets_commits: always Transactions
    forall c: c.idle ==> log.decisions[Id { manager: c, number: c.begun }] != Some(COMMIT)
  given clients = 2, client 1 save(1), client 2 read_savings(), lost = 1;

theorem TM_can_empty_account: sometimes Transactions checking.balance == 0 && savings.balance == 2 * OPENING_BALANCE
  given clients = 1, each save(2);

// The manager finishes the payer first, so it is the reader that has completed this commit.
theorem TM_recovers_commit: sometimes Transactions
    exists c: c.crashed && checking.prepared != None && savings.balance > OPENING_BALANCE
  given clients = 2, client 1 save(1), client 2 read_savings(), crashes = 1;

// The same for an abort: the reader has proposed it for the payee's lock, and released that lock.
theorem TM_recovers_abort: sometimes Transactions
    exists c: c.crashed && log.decisions[Id { manager: c, number: c.begun }] == Some(ABORT)
      && checking.prepared != None && savings.prepared == None
  given clients = 2, client 1 save(1), client 2 read_savings(), crashes = 1;
