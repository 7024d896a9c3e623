// Mutant: the client is told that its transaction is committed before the shards have pushed.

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
    this.told := isWanted;
    if (isWanted) {
      for shard in [this.b, this.a] {
        if (shard.push() != true) { isWanted := false; break; }
      }
    }
    if (!isWanted) {
      for shard in [this.a, this.b] { shard.abort(me)!!; }
      return;
    }
    for shard in [this.a, this.b] { shard.commit(me)!!; }
    return sum + 2;
  }
}

// What the client was told stays true: each shard has applied its transaction, or has it prepared for good.
counterexample TAPIR_decision_survives: always Tapir
    forall c, shard in [a, b]: c.told ==> shard.applied[c] || shard.prepared == Some(c)
  given clients = 2, each next(), times = 4, fails = 0;
