// Each visitor is counted at the door, and then inside.
ADO Count {
  shared n : int := 0;
  method add() { this.n := this.n + 1; return this.n; }
}

DApp Visits(door: Count, inside: Count) {
  proc visit() {
    if (door.add()? == FAIL) { return; }
    inside.add()?;
  }
}

theorem in_order: always Visits inside.n <= door.n
  given clients = 2, each visit(), calls = 2, times = 3, crashes = 1, lost = 1;
