// A counter that remembers what it answered to each request, so that clients can retry.

ADO Counter {
  shared n : int := 0;
  method inc() {
    this.n := this.n + 1;
    return this.n;
  }
}

ADO Remembering {
  shared n : int := 0;
  shared seen : [option int] := [];
  method inc() {
    if (this.seen[request] == None) {
      this.n := this.n + 1;
      this.seen[request] := Some(this.n);
    }
    return the(this.seen[request]);
  }
}

DApp Retrying(o: Remembering) {
  proc inc() { return o.inc()!!; }
}

theorem three_clients: Retrying implements Counter
  given clients = 3, each inc(), calls = 2, times = 7, lost = 1, fails = 0;

theorem four_clients: Retrying implements Counter
  given clients = 4, each inc(), times = 5, lost = 1, fails = 0;
