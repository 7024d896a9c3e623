// Programs that later versions search with other steps, locals or representatives.
ADO Count {
  shared n : int := 0;
  method add() { this.n := this.n + 1; return this.n; }
}

DApp Tickets(count: Count) {
  proc draw() { count.add()?; }
}

DApp Retrying(count: Count) {
  proc draw() {
    for i in 0..2 {
      if (count.pull() == FAIL) { continue; }
      count.add();
      ticket := count.push();
      if (ticket != FAIL) { break; }
    }
    if (i == 2) { return; }
    return ticket;
  }
}

theorem crowd: always Tickets count.n <= 3 given clients = 3, each draw(), times = 3;
theorem served: sometimes Tickets count.n == 1 given clients = 3, each draw(), times = 3;
counterexample sold_out: always Tickets count.n <= 2 given clients = 3, each draw(), times = 3;
theorem retries: always Retrying count.n <= 4 given clients = 2, each draw(), times = 3;
theorem faultless: Retrying returns given clients = 2, each draw(), times = 3, fails = 0;
theorem ends: Retrying returns given clients = 2, each draw(), times = 3;
