// Mutant: the coordinator commits and pushes on each shard before it knows what the others answer.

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
      shard.commit(me);
      if (shard.push() == FAIL) { isWanted := false; break; }
    }
    if (!isWanted) {
      for shard in [this.a, this.b] { shard.abort(me)!!; }
      return;
    }
    this.told := true;
    return sum + 2;
  }
}

counterexample TAPIR_serializable: Tapir implements Counter
  given clients = 2, each next(), times = 4, fails = 0;
