// Seven objects make a state long enough to be folded.
ADO C { shared n : int := 0; method add() { this.n := this.n + 1; return this.n; } }
DApp T(a: C, b: C, c: C, d: C, e: C, f: C, g: C) { proc draw() { a.add()!; } }
theorem t: sometimes T a.n == 1 given clients = 3, each draw(), times = 4, crashes = 1;
