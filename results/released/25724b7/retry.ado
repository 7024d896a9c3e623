// Whoever could not count tries once more, and then says that it was done.
ADO Count {
  shared n : int := 0;
  method add() { this.n := this.n + 1; return this.n; }
}

ADO Done {
  shared n : int := 0;
  method add() { this.n := this.n + 1; return true; }
  method get() { return this.n; }
}

DApp Retry(count: Count) {
  proc add() {
    for i in 0..2 {
      if (count.pull() == FAIL) { continue; }
      count.add();
      if (count.push() != FAIL) { break; }
    }
    return true;
  }
  proc get() {
    n := count.pull();
    if (n == FAIL) { return; }
    return n.n;
  }
}

theorem counts: Retry implements Done given clients = 1, each add() then get(), times = 4;
