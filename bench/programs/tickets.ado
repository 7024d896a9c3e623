// Clients draw tickets from a counter. tickets.ts is the same application, written by hand.

ADO Counter {
  shared n : int := 0;
  method inc() {
    this.n := this.n + 1;
    return this.n;
  }
}

DApp Tickets(counter: Counter) {
  var ticket : int := 0;
  proc draw() {
    drawn := counter.inc()?;
    if (drawn == FAIL) { return; }
    this.ticket := drawn;
  }
}

theorem distinct: never Tickets exists c, d: c != d && c.ticket > 0 && c.ticket == d.ticket
  given clients = 3, each draw(), calls = 3, times = 7, lost = 1;
