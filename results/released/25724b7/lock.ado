// Clients are only names here, so they are interchangeable.
ADO Lock {
  shared holder : option int := None;
  method take() { if (this.holder == None) { this.holder := Some(me); } return this.holder == Some(me); }
}

DApp Mutex(lock: Lock) {
  var inside : bool := false;
  proc enter() { if (lock.take()? == true) { inside := true; } }
}

theorem exclusive: always Mutex forall c, d: c.inside && d.inside ==> c == d
  given clients = 3, each enter(), times = 3;
