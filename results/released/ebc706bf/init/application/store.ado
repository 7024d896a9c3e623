// A store of counters that never go below zero, spread over two replicated shards.
// Check it with `npx muchado check store.ado`.

// The specification: what clients should see. Each method takes effect at one moment.
ADO Counters {
  // A map from keys to counts. An entry that nobody has written reads as 0.
  shared counts : [int] := [];
  method add(key, n) {
    if (this.counts[key] + n < 0) { return false; }
    this.counts[key] := this.counts[key] + n;
    return true;
  }
  method get(key) { return this.counts[key]; }
}

// A replicated object that holds some of the keys.
ADO Shard {
  shared counts : [int] := [];
  // A client that gets no answer sends its request again, and must not be served twice.
  shared answers : [option bool] := [];
  method add(key, n) {
    if (this.answers[request] == None) {
      isAllowed := this.counts[key] + n >= 0;
      if (isAllowed) { this.counts[key] := this.counts[key] + n; }
      this.answers[request] := Some(isAllowed);
    }
    return the(this.answers[request]);
  }
  method get(key) { return this.counts[key]; }
}

// The code that each client runs. `!!` repeats a call, as one request, until it succeeds.
DApp Store(even: Shard, odd: Shard) {
  proc add(key, n) {
    if (key % 2 == 0) { return even.add(key, n)!!; }
    return odd.add(key, n)!!;
  }
  proc get(key) {
    if (key % 2 == 0) { return even.get(key)!!; }
    return odd.get(key)!!;
  }
}

// Clients cannot tell the store from its specification, even if one crashes and one answer is lost.
theorem linearizable: Store implements Counters
  given clients = 2, crashes = 1, lost = 1,
    each add(me, 1) then get(me) | add(2, -1);

// An invariant: it must be true in every state. Two clients compete for the only unit.
theorem never_negative: always Store even.counts[0] >= 0
  given clients = 2, crashes = 1, lost = 1,
    client 1 add(0, 1) then add(0, -1), client 2 add(0, -1);
