ADO Counter {
  shared count : int := 0;
  method add() { this.count := this.count + 1; }
  method read() { return this.count; }
}

// It remembers its requests, so a repeated one counts once.
ADO Ledger {
  shared count : int := 0;
  shared served : [bool] := [];
  method add() { if (!this.served[request]) { this.served[request] := true; this.count := this.count + 1; } }
  method read() { return this.count; }
}

DApp Till(ledger: Ledger) {
  proc add() { ledger.add()!!; }
  proc read() { return ledger.read()+; }
  proc peek() { return ledger.read()?; }
}

// Each repetition of `+` is a fresh request.
DApp Eager(ledger: Ledger) {
  proc add() { ledger.add()+; }
  proc read() { return ledger.read()?; }
}

DApp Careful(ledger: Ledger) {
  proc add() { ledger.add()!!; }
  proc read() { return ledger.read()?; }
}

theorem never_negative: always Till ledger.count >= 0
  given clients = 2, lost = 1, each add() then read() | peek();

theorem once: Careful implements Counter
  given clients = 2, lost = 1, crashes = 1, each add() then read();

theorem twice: Eager implements Counter
  given clients = 1, lost = 1, each add() then read();
