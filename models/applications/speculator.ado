// Speculator (Nightingale et al., SOSP 2005): a client does not wait for the file server. It goes on with an answer that
// may not last, holds back what it would show, and goes back to where it was if the answer did not last.

// A file that remembers which lengths it has had.
ADO File {
  shared length : int := 0;
  shared had : [bool] := [];
  method append() {
    this.length := this.length + 1;
    this.had[this.length] := true;
    return this.length;
  }
}

DApp Speculator(file: File) {
  var length : int := 0;    // as the client's programs see it, be it certain or not
  var shown : int := 0;     // what its user has seen last
  proc edit() {
    checkpoint := this.length;
    if (this.file.pull() == FAIL) { return; }
    for i in 0..2 {
      length := this.file.append();
      if (length == FAIL) { this.length := checkpoint; return; }
      this.length := length;
    }
    // Some of it may have lasted, and not the rest.
    certain := this.file.push();
    if (certain == FAIL) { this.length := checkpoint; return; }
    this.length := certain;
    this.shown := certain;
  }
}

theorem Speculator_shows_what_lasts: always Speculator
    forall c: c.shown > 0 ==> file.had[c.shown]
  given clients = 2, each edit(), calls = 2, lost = 1;

// Nothing is left of a speculation that was given up.
theorem Speculator_goes_back: always Speculator forall c: c.idle ==> c.length == c.shown
  given clients = 2, each edit(), calls = 2, lost = 1;

theorem Speculator_can_show: sometimes Speculator forall c: c.shown > 0
  given clients = 2, each edit(), times = 2;

// An edit appends at most twice, and its user can see both.
theorem Speculator_appends_twice: always Speculator file.length <= 2
  given clients = 1, each edit();

theorem Speculator_can_show_all: sometimes Speculator exists c: c.shown == 2
  given clients = 1, each edit(), times = 1;
