// A key-value store without a lock. A value is appended, and never overwritten; then its size and index are published
// together under the key. A reader looks the index up first, so what it reads was there before it was published.
// The set takes effect when the index does.

ADO KV {
  shared kv : [string * int] := [];
  method set(k, v)  { this.kv[hash(k)] := (v, len(v)); }
  method get(k)     { return this.kv[hash(k)][0]; }
  method getmeta(k) { return this.kv[hash(k)][1]; }
}

// Entries stay where they were put, and every request is served once, however often it is repeated.
ADO DVec[T] {
  shared data : [T] := [];
  shared served : [option int] := [];
  method append(x) {
    if (this.served[request] == None) {
      this.served[request] := Some(len(this.data));
      this.data[len(this.data)] := x;
    }
    return the(this.served[request]);
  }
  method insert(idx, x) {
    if (this.served[request] == None) {
      this.served[request] := Some(idx);
      this.data[idx] := x;
    }
  }
  method get(idx) { return this.data[idx]; }
}

DApp KVLockFree(data: DVec[string], meta: DVec[option (int * int)]) {
  // For the proof: an index that is published leads to the specification's value.
  invariant published: forall key in int: meta.data[key] != None ==>
    data.data[the(meta.data[key])[1]] == KV.kv[key][0];
  invariant unpublished: forall key in int: meta.data[key] == None ==> KV.kv[key] == ("", 0);
  proc set(k, v) {
    invariant appended: data.served[request] != None ==> data.data[the(data.served[request])] == v;
    idx := data.append(v)!!;
    invariant stored: data.data[idx] == v;
    meta.insert(hash(k), Some((len(v), idx)))!!;
  }
  proc get(k) {
    entry := meta.get(hash(k))!!;
    effect;
    if (entry == None) { return ""; }
    return data.get(the(entry)[1])!!;
  }
  proc getmeta(k) {
    entry := meta.get(hash(k))!!;
    if (entry == None) { return 0; }
    return the(entry)[0];
  }
}

theorem KV_free_correct: KVLockFree implements KV
  given clients = 2, each set("a", "x") | get("a") | getmeta("a"), calls = 2, crashes = 1, lost = 1;

theorem KV_free_correct_for_three: KVLockFree implements KV
  given clients = 3, each set("a", "x") | set("a", "yy") | get("a"), times = 3;

// A set whose answer was lost must not be published again behind a later one.
theorem KV_free_sets_once: KVLockFree implements KV
  given clients = 2, client 1 set("a", "x"), client 2 get("a") then set("a", "yy") then get("a"), lost = 1;

theorem KV_free_no_dangling_index: always KVLockFree
    meta.data[hash("a")] != None ==> the(meta.data[hash("a")])[1] < len(data.data)
  given clients = 2, each set("a", "x") | set("a", "yy"), crashes = 1, lost = 1;

theorem KV_free_appends_once: always KVLockFree len(data.data) <= 1
  given clients = 1, each set("a", "x"), lost = 1;

// Two clients that try again can pre-empt each other for ever: then no call returns.
counterexample KV_free_duel: some KVLockFree returns
  given clients = 2, each getmeta("a"), times = 2;

// A call returns as soon as nobody else makes any, whoever has crashed.
theorem KV_free_unopposed: unopposed KVLockFree returns
  given clients = 2, client 1 set("a", "x"), client 2 getmeta("a"), times = 2, crashes = 1;

// One crashed client does not keep the others from their work.
theorem KV_free_survives_crash: sometimes KVLockFree
    exists c: c.crashed && meta.data[hash("a")] != None
  given clients = 2, each set("a", "x"), times = 2, crashes = 1;

// A copy of a request that arrives after its call has returned is not served again.
theorem KV_free_late: KVLockFree implements KV
  given clients = 2, client 1 set("a", "x") then set("a", "yy"), client 2 get("a") then getmeta("a"), crashes = 1, late = 1;
