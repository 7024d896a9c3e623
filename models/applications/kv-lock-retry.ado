// The store with a lock, trying each operation up to N times before it gives up. Every try pulls and invokes anew;
// that is harmless here, since nobody else writes while the lock is held.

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

DApp KVLockRetry(lk: DLock, data: DVec[string], meta: DVec[int]) {
  proc set(k, v) {
    for retry in 0..N {
      if (lk.pull() == FAIL) { continue; }
      ok := lk.tryAcquire();
      if (lk.push() == FAIL) { continue; }
      if (ok) { break; }
    }
    if (retry == N) { return; }
    for retry in 0..N {
      if (data.pull() == FAIL) { continue; }
      data.insert(hash(k), v);
      if (data.push() != FAIL) { break; }
    }
    if (retry == N) { return; }
    for retry in 0..N {
      if (meta.pull() == FAIL) { continue; }
      meta.insert(hash(k), len(v));
      if (meta.push() != FAIL) { break; }
    }
    if (retry == N) { return; }
    for retry in 0..N {
      if (lk.pull() == FAIL) { continue; }
      lk.release();
      if (lk.push() != FAIL) { break; }
    }
    if (retry == N) { return; }
  }
  proc get(k) {
    for retry in 0..N {
      if (lk.pull() == FAIL) { continue; }
      ok := lk.tryAcquire();
      if (lk.push() == FAIL) { continue; }
      if (ok) { break; }
    }
    if (retry == N) { return; }
    for retry in 0..N {
      if (data.pull() == FAIL) { continue; }
      data.get(hash(k));
      v := data.push();
      if (v != FAIL) { break; }
    }
    if (retry == N) { return; }
    for retry in 0..N {
      if (lk.pull() == FAIL) { continue; }
      lk.release();
      if (lk.push() != FAIL) { break; }
    }
    if (retry == N) { return; }
    return v;
  }
}

theorem KV_retry: KVLockRetry implements KV
  given clients = 2, each set("a", "x") | get("a"), calls = 2, N = 2, crashes = 1, lost = 1;

// Value and size agree whenever the lock is free, as long as a client that gave up makes no further call.
theorem KV_retry_consistent: always KVLockRetry
    lk.owner == None ==> meta.data[hash("a")] == len(data.data[hash("a")])
  given clients = 2, each set("a", "x") | set("a", "yy"), N = 2, lost = 1;

// Unless an operation fails, a call gives the lock back. The second try makes up for a lost answer.
theorem KV_retry_unlocks: always KVLockRetry forall c: c.idle ==> lk.owner == None
  given clients = 1, each set("a", "x") | get("a"), N = 2, fails = 0, lost = 1;

theorem KV_retry_returns: KVLockRetry returns
  given clients = 2, each set("a", "x"), N = 1;
