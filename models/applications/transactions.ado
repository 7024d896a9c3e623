// Two-phase commit with presumed abort, for transactions over accounts that live on different replicated resource managers.
//
// Each client is the manager of its own transactions. It prepares both accounts, records its decision in a replicated log,
// tells both accounts, and removes the record. The transaction commits at the moment when the log takes its COMMIT. Preparing
// locks an account, even one that is only read, so transactions are serializable.
//
// A manager may crash at any point and leave accounts locked. A reader that finds a lock recovers the transaction at that
// account: it proposes ABORT to the log, and applies whichever decision came first. A real reader would wait for a timeout
// before it does so. This one never waits, so the theorems also cover a manager that was only slow.
//
// Every call uses `!!`, which repeats a request until an answer arrives. A method may therefore run several times, and a copy
// may arrive long after its transaction has ended. So every object remembers the last transaction of each manager that it is
// done with, and refuses that one and all before it. One number for each manager is enough, since a manager runs one
// transaction at a time.

const OPENING_BALANCE = 2;
// Money may leave the bank only if the two accounts keep this much together.
const MINIMUM_TOTAL = 2;

// The specification: one store that applies each transaction at once. A payment answers what the payer has left, or None if it
// is refused. The program aborts such a payment, as it may any transaction, and then the store must never see it.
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
  method spend_checking(amount) {
    if (this.checking < amount || this.checking + this.savings - amount < MINIMUM_TOTAL) { return None; }
    this.checking := this.checking - amount;
    return Some(this.checking);
  }
  method spend_savings(amount) {
    if (this.savings < amount || this.checking + this.savings - amount < MINIMUM_TOTAL) { return None; }
    this.savings := this.savings - amount;
    return Some(this.savings);
  }
  method total() { return this.checking + this.savings; }
  method read_checking() { return this.checking; }
  method read_savings() { return this.savings; }
}

enum Decision { COMMIT, ABORT }
// A transaction's id is its manager, and how many transactions that manager has begun.
record Id { manager : int; number : int; }
record Lock { tx : Id; change : int; }

// A resource manager with one account. The balance stays as it is while a transaction has the lock.
ADO Account {
  shared balance : int := OPENING_BALANCE;
  shared lock : option Lock := None;
  // By manager: the number of its last transaction that was refused or finished here.
  shared ended : [int] := [];
  // Votes YES with the balance, or NO with None: if another transaction has the lock, or if the account would be overdrawn. It never
  // waits, so there is no deadlock. A NO is final, or a late copy of the request would take a lock that nobody releases.
  method prepare(tx, change) {
    if (tx.number <= this.ended[tx.manager]) { return None; }
    if (this.lock == None && this.balance + change >= 0) { this.lock := Some(Lock { tx: tx, change: change }); }
    if (this.lock != None && the(this.lock).tx == tx) { return Some(this.balance); }
    this.ended[tx.manager] := tx.number;
    return None;
  }
  // Does nothing if the transaction is already finished here. Answers the balance.
  method finish(tx, decision) {
    if (this.lock != None && the(this.lock).tx == tx) {
      if (decision == COMMIT) { this.balance := this.balance + the(this.lock).change; }
      this.lock := None;
      this.ended[tx.manager] := tx.number;
    }
    return this.balance;
  }
  method read() { return (this.balance, this.lock); }
}

// The decisions outlive the managers that made them.
ADO DecisionLog {
  shared decisions : [option Decision] := [];
  // By manager: the number of its last transaction whose record was removed.
  shared forgotten : [int] := [];
  // The first proposal wins, and everybody is told the winner. Whoever asks about a forgotten transaction is told ABORT. That does
  // no harm only because both accounts have finished it.
  method decide(tx, proposal) {
    if (tx.number <= this.forgotten[tx.manager]) { return ABORT; }
    if (this.decisions[tx] == None) { this.decisions[tx] := Some(proposal); }
    return the(this.decisions[tx]);
  }
  method forget(tx) {
    this.decisions[tx] := None;
    if (tx.number > this.forgotten[tx.manager]) { this.forgotten[tx.manager] := tx.number; }
  }
}

DApp Transactions(checking: Account, savings: Account, log: DecisionLog) {
  var begun : int := 0;

  proc save(amount) { return transfer(checking, savings, amount); }
  proc withdraw(amount) { return transfer(savings, checking, amount); }
  proc spend_checking(amount) { return spend(checking, savings, amount); }
  proc spend_savings(amount) { return spend(savings, checking, amount); }
  proc read_checking() { return read(checking); }
  proc read_savings() { return read(savings); }

  // Writes both accounts.
  proc transfer(payer : Account, payee : Account, amount) {
    tx := begin();
    balances := prepare(tx, payer, -amount, payee, amount);
    commit(tx, payer, payee);
    return Some(balances[0] - amount);
  }

  // Writes one account and only reads the other. Without a lock on that one, two payments could each count on the other's money.
  proc spend(payer : Account, other : Account, amount) {
    tx := begin();
    balances := prepare(tx, payer, -amount, other, 0);
    if (balances[0] + balances[1] - amount < MINIMUM_TOTAL) {
      finish(tx, payer, other, ABORT);
      abort;
    }
    commit(tx, payer, other);
    return Some(balances[0] - amount);
  }

  // Reads both accounts. It must commit like any transaction, to learn that no reader took its first lock away too early.
  proc total() {
    tx := begin();
    balances := prepare(tx, checking, 0, savings, 0);
    commit(tx, checking, savings);
    return balances[0] + balances[1];
  }

  proc begin() {
    this.begun := this.begun + 1;
    return Id { manager: me, number: this.begun };
  }

  // Phase one answers both balances. A NO needs no record, because a transaction without one is presumed to have aborted.
  proc prepare(tx, first : Account, firstChange, second : Account, secondChange) {
    firstVote := first.prepare(tx, firstChange)!!;
    if (firstVote == None) { abort; }
    secondVote := second.prepare(tx, secondChange)!!;
    if (secondVote == None) {
      first.finish(tx, ABORT)!!;
      abort;
    }
    return (the(firstVote), the(secondVote));
  }

  // Phase two. A reader may have aborted the transaction by now, so the log has the last word.
  proc commit(tx, first : Account, second : Account) {
    decision := log.decide(tx, COMMIT)!!;
    finish(tx, first, second, decision);
    log.forget(tx)!!;
    if (decision == ABORT) { abort; }
  }

  proc finish(tx, first : Account, second : Account, decision) {
    first.finish(tx, decision)!!;
    second.finish(tx, decision)!!;
  }

  proc read(account : Account) {
    reading := account.read()!!;
    if (reading[1] == None) { return reading[0]; }
    // The balance may be out of date: the locking transaction may have committed, and may already show at the other account.
    return recover(account, the(reading[1]).tx);
  }

  // Finishes another manager's transaction at one account, and answers the balance. If the account has been locked again since,
  // that transaction was decided after this call began, if at all, so the reader can be ordered before it.
  proc recover(account : Account, tx) {
    outcome := log.decide(tx, ABORT)!!;
    return account.finish(tx, outcome)!!;
  }
}

// A late request may arrive at once, which is the same as a lost answer. So the theorems with `late` need no `lost`.

// Two transfers in opposite directions compete for the locks, and each manager then reads both accounts, while the other may
// still be at work or have crashed. It reads them in the order in which the other finishes them, so that half a commit would show.
// `withdraw(3)` overdraws the account by one, unless `save(1)` comes first.
theorem TM_linearizable: Transactions implements Bank
  given clients = 2, crashes = 1, late = 1,
    client 1 save(1) then read_savings() then read_checking(),
    client 2 withdraw(2) | withdraw(3) then read_checking() then read_savings();

// Every procedure overlaps with every other, and with itself. Each payment takes all that its account has, so of two from one
// account only one may succeed, and likewise of two that leave the bank.
theorem TM_any_two: Transactions implements Bank
  given clients = 2, late = 1,
    each save(2) | withdraw(2) | spend_checking(2) | spend_savings(2) | total() | read_checking() | read_savings();

// One client makes any four calls, so that an account runs empty, refuses a transfer, and is filled again.
theorem TM_in_sequence: Transactions implements Bank
  given clients = 1, each save(1) | save(2) | withdraw(2) | read_checking() | read_savings(), calls = 4, lost = 1;

// A slow reader brings the decision about one transaction to an account that the manager's next one has locked.
theorem TM_late_recovery: Transactions implements Bank
  given clients = 2, client 1 save(1) then save(1), client 2 read_checking() then read_savings(), crashes = 1, late = 1;

// Two readers recover the same transaction at once, each at its own account.
theorem TM_two_recoveries: Transactions implements Bank
  given clients = 3, client 1 save(1), client 2 read_checking(), client 3 read_savings(), crashes = 1;

// A reader takes a lock away from a transaction that only reads that account, and then writes it.
theorem TM_broken_locks: Transactions implements Bank
  given clients = 2, client 1 total() | spend_checking(2),
    client 2 read_checking() | read_savings() then save(1) | spend_savings(2) then total();

// A transfer that is finished at both accounts has changed both or neither, even if nobody reads them.
theorem TM_conserves_money: always Transactions
    checking.lock == None && savings.lock == None ==> checking.balance + savings.balance == 2 * OPENING_BALANCE
  given clients = 2, client 1 save(1), client 2 withdraw(2) | read_savings(), crashes = 1, late = 1;

// A program that aborts too much, or does not clean up, is still linearizable. The remaining theorems are about that.

theorem TM_releases_locks: always Transactions
    forall c, account in [checking, savings]: c.idle && account.lock != None ==> the(account.lock).tx.manager != c
  given clients = 2, client 1 save(1) | spend_checking(2), client 2 spend_savings(2) | total() | read_savings(), late = 1;

// The late copy of a refused `prepare` may find enough money, which another manager has brought since.
theorem TM_refusal_is_final: always Transactions
    forall c: c.idle && savings.lock != None ==> the(savings.lock).tx.manager != c
  given clients = 2, client 1 withdraw(3), client 2 save(1), late = 1;

// An ABORT may stay, since a reader can propose it for a transaction that its manager gives up in phase one.
theorem TM_forgets_commits: always Transactions
    forall c, number in 1..3: c.idle ==> log.decisions[Id { manager: c, number: number }] != Some(COMMIT)
  given clients = 2, client 1 save(1) then save(1), client 2 read_savings(), late = 2;

theorem TM_can_empty_account: sometimes Transactions checking.balance == 0 && savings.balance == 2 * OPENING_BALANCE
  given clients = 1, each save(1) then save(1);

// The manager finishes the payer first, so it is the reader that has completed this commit.
theorem TM_recovers_commit: sometimes Transactions
    exists c: c.crashed && checking.lock != None && savings.balance > OPENING_BALANCE
  given clients = 2, client 1 save(1), client 2 read_savings(), crashes = 1;

// The same for an abort: the reader has proposed it for the payee's lock, and released that lock.
theorem TM_recovers_abort: sometimes Transactions
    exists c: c.crashed && log.decisions[Id { manager: c, number: c.begun }] == Some(ABORT)
      && checking.lock != None && savings.lock == None
  given clients = 2, client 1 save(1), client 2 read_savings(), crashes = 1;
