// The lock of `lock.ado`, made safe against requests that arrive late. Each client numbers its attempts to enter. The lock
// remembers the last attempt of each client that it has refused or released, and ignores that one and all before it.

ADO NumberedLock {
  shared owner : option N := None;
  // By client: the number of its last attempt that is over.
  shared ended : [int] := [];
  // A refusal is final, or a late copy of the request would take the lock for a client that has given up.
  method tryAcquire(attempt) {
    if (attempt <= this.ended[me]) { return false; }
    if (this.owner == None) { this.owner := Some(me); }
    if (this.owner != Some(me)) { this.ended[me] := attempt; }
    return this.owner == Some(me);
  }
  method release(attempt) {
    if (attempt <= this.ended[me]) { return; }
    this.ended[me] := attempt;
    if (this.owner == Some(me)) { this.owner := None; }
  }
}

DApp NumberedCritical(lk: NumberedLock) {
  var inside : bool := false;
  var attempt : int := 0;
  proc enter() {
    if (this.inside) { return; }
    this.attempt := this.attempt + 1;
    if (!lk.tryAcquire(this.attempt)!!) { return; }
    this.inside := true;
  }
  proc leave() {
    if (!this.inside) { return; }
    this.inside := false;
    lk.release(this.attempt)!!;
  }
}

theorem numbered_mutex: never NumberedCritical exists c, d: c != d && c.inside && d.inside
  given clients = 2, each enter() then leave() then enter(), crashes = 1, late = 2;

theorem numbered_owner_is_inside: always NumberedCritical forall c: c.idle && lk.owner == Some(c) ==> c.inside
  given clients = 2, each enter() then leave() then enter(), late = 2;

theorem numbered_lock_is_reused: sometimes NumberedCritical exists c: c.inside && c.attempt == 2
  given clients = 1, each enter() then leave() then enter(), late = 1;
