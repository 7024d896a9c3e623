// TAPIR (Zhang et al., SOSP 2015), as far as the ADO can say it: transactions over shards that are replicated without an
// order of their own. To prepare is to invoke and not to push. The coordinator decides from answers that nothing has
// committed yet, and pushes late, in the order that suits it. To give up it does not do to leave out the push, for the
// next owner may adopt what was invoked, and commit it: an abort is a method too.

// A shard counts the transactions that it has applied. One at a time can be prepared.
ADO Shard {
  shared count : int := 0;
  shared prepared : option N := None;
  shared applied : [bool] := [];
  // Whether a transaction that has seen this count may go on.
  method prepare(tx, seen) {
    if (this.prepared == None && this.count == seen) { this.prepared := Some(tx); }
    return this.prepared == Some(tx);
  }
  method commit(tx) {
    if (this.prepared == Some(tx)) {
      this.count := this.count + 1;
      this.applied[tx] := true;
      this.prepared := None;
    }
  }
  method abort(tx) {
    if (this.prepared == Some(tx)) { this.prepared := None; }
  }
}

// What an outsider may see: transactions happen one after another, on both shards at once. It is told the sum of their counts.
ADO Counter {
  shared count : int := 0;
  method next() { this.count := this.count + 1; return this.count + this.count; }
}

DApp Tapir(a: Shard, b: Shard) {
  var told : bool := false;    // whether the client knows that its transaction is committed
  proc next() {
    isWanted := true;
    sum := 0;
    for shard in [this.a, this.b] {
      seen := shard.pull();
      if (seen == FAIL) { isWanted := false; break; }
      sum := sum + seen.count;
      if (shard.prepare(me, seen.count) != true) { isWanted := false; break; }
    }
    if (isWanted) {
      for shard in [this.b, this.a] {
        if (shard.push() != true) { isWanted := false; break; }
      }
    }
    if (!isWanted) {
      for shard in [this.a, this.b] { shard.abort(me)!!; }
      return;
    }
    this.told := true;
    for shard in [this.a, this.b] { shard.commit(me)!!; }
    return sum + 2;
  }
}

theorem TAPIR_serializable: Tapir implements Counter
  given clients = 2, each next(), times = 4, fails = 0;

// What the client was told stays true: each shard has applied its transaction, or has it prepared for good.
theorem TAPIR_decision_survives: always Tapir
    forall c, shard in [a, b]: c.told ==> shard.applied[c] || shard.prepared == Some(c)
  given clients = 2, each next(), times = 4, fails = 0;

// No shard applies what another one does not.
theorem TAPIR_atomic: always Tapir forall c: c.idle ==> a.applied[c] == b.applied[c]
  given clients = 2, each next(), times = 4, fails = 0;

theorem TAPIR_can_commit: sometimes Tapir forall c: c.told
  given clients = 2, each next(), times = 4, fails = 0;

// A client that gives up leaves no transaction prepared, which would block all others.
theorem TAPIR_releases: always Tapir forall c, shard in [a, b]: c.idle ==> shard.prepared != Some(c)
  given clients = 2, each next(), times = 4, fails = 0;

// A client that fails to reach a shard gives up as well.
theorem TAPIR_atomic_despite_failure: always Tapir
    forall c: c.idle ==> a.applied[c] == c.told && b.applied[c] == c.told
  given clients = 2, each next(), times = 4, fails = 1;

// A copy of a commit or an abort that arrives late finds its transaction no longer prepared, and does nothing.
theorem TAPIR_late: Tapir implements Counter
  given clients = 2, each next(), times = 4, fails = 0, late = 1;
