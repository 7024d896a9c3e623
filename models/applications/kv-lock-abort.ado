// The store with a lock, giving up at the first failure: no call ever waits. One that gives up may leave the lock
// taken and one of the two vectors written; as the lock is given again to its holder, that client itself can see it.

ADO KV {
  shared kv : [string * int] := [];
  method set(k, v)  { this.kv[hash(k)] := (v, len(v)); }
  method get(k)     { return this.kv[hash(k)][0]; }
  method getmeta(k) { return this.kv[hash(k)][1]; }
}

ADO DVec[T] {
  shared data : [T] := [];
  method insert(idx, x) { this.data[idx] := x; }
  method get(idx)       { return this.data[idx]; }
}

// Free, or held by one client. Asking again while holding it is answered yes, and only the holder frees it.
ADO DLock {
  shared owner : option N := None;
  method tryAcquire() {
    if (this.owner == None) { this.owner := Some(me); }
    return this.owner == Some(me);
  }
  method release() {
    if (this.owner == Some(me)) { this.owner := None; }
  }
}

DApp KVLockAbort(lk: DLock, data: DVec[string], meta: DVec[int]) {
  proc lock() {
    if (lk.pull() == FAIL) { return; }
    ok := lk.tryAcquire();
    if (lk.push() == FAIL) { return; }
    if (!ok) { return; }
  }
  proc unlock() {
    if (lk.pull() == FAIL) { return; }
    lk.release();
    if (lk.push() == FAIL) { return; }
  }
  proc set(k, v) {
    if (lk.pull() == FAIL) { return; }
    ok := lk.tryAcquire();
    if (lk.push() == FAIL) { return; }
    if (!ok) { return; }

    if (data.pull() == FAIL) { return; }
    data.insert(hash(k), v);
    if (data.push() == FAIL) { return; }

    if (meta.pull() == FAIL) { return; }
    meta.insert(hash(k), len(v));
    if (meta.push() == FAIL) { return; }

    if (unlock() == FAIL) { return; }
  }
  proc get(k) {
    if (lock() == FAIL) { return; }
    if (data.pull() == FAIL) { return; }
    data.get(hash(k));
    v := data.push();
    if (v == FAIL) { return; }
    if (unlock() == FAIL) { return; }
    return v;
  }
  proc getmeta(k) {
    if (lock() == FAIL) { return; }
    if (meta.pull() == FAIL) { return; }
    meta.get(hash(k));
    size := meta.push();
    if (size == FAIL) { return; }
    if (unlock() == FAIL) { return; }
    return size;
  }
}

theorem KV_abort: KVLockAbort implements KV
  given clients = 2, each set("a", "x") | get("a"), calls = 2, crashes = 1, lost = 1;

theorem KV_abort_sizes: KVLockAbort implements KV
  given clients = 2, client 1 set("a", "x"), client 2 get("a") | getmeta("a") then get("a") | getmeta("a"),
        crashes = 1, lost = 1;

// Value and size agree whenever the lock is free, as long as a client that gave up makes no further call.
theorem KV_abort_consistent: always KVLockAbort
    lk.owner == None ==> meta.data[hash("a")] == len(data.data[hash("a")])
  given clients = 2, each set("a", "x") | set("a", "yy"), lost = 1;

// Unless something fails, a call gives the lock back.
theorem KV_abort_unlocks: always KVLockAbort forall c: c.idle ==> lk.owner == None
  given clients = 1, each set("a", "x") | get("a") | getmeta("a"), fails = 0;

theorem KV_abort_returns: KVLockAbort returns
  given clients = 2, each set("a", "x");

// The value is written, the size is not, and the lock is still ours.
counterexample KV_abort_halfway: KVLockAbort implements KV
  given clients = 1, each set("a", "x") then get("a") then getmeta("a"), times = 5;
