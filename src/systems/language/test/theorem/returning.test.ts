/** Which calls are stuck for good, and which only lack logical times. */

import { describe, expect, it } from "vitest";
import { stuck } from "../fixtures/returning.ts";

const locks = `
  ADO Lock {
    shared holder : option int := None;
    method acquire() { if (this.holder == None) { this.holder := Some(me); } return this.holder == Some(me); }
    method release() { if (this.holder == Some(me)) { this.holder := None; } }
  }
  DApp Locks(a: Lock, b: Lock) {
    proc both(first : Lock, second : Lock) {
      while (first.acquire()? != true) { }
      while (second.acquire()? != true) { }
      second.release()+;
      first.release()+;
    }
    proc ab() { both(a, b); }
    proc ba() { both(b, a); }
  }`;

describe("a call that tries again and again", () => {
  it("is not reported as stuck if it has merely run out of logical times", () => {
    for (const times of [3, 5])
      expect(
        stuck(`${locks} theorem t: Locks returns given clients = 2, each ab(), times = ${times}, fails = 0;`),
      ).toBeNull();
  });

  it("is stuck if it and another call wait for each other", () => {
    const given = "clients = 2, client 1 ab(), client 2 ba(), times = 5, fails = 0";
    expect(stuck(`${locks} theorem t: Locks returns given ${given};`)).toMatch(/can never return from here$/);
  });

  it("is not reported as stuck if it counts its attempts while it waits for a lock", () => {
    const app = `DApp Counts(l: Lock) {
      var tries : int := 0;
      proc go() { while (!l.acquire()!!) { tries := tries + 1; } l.release()+; }
    }`;
    const given = "clients = 2, each go(), times = 2, fails = 0";
    expect(stuck(`${locks} ${app} theorem t: Counts returns given ${given};`)).toBeNull();
  });

  it("is stuck for good if the lock's holder has crashed, however many pulls fail", () => {
    const app = "DApp Spins(l: Lock) { proc go() { while (!l.acquire()!!) { } l.release()+; } }";
    const given = "clients = 2, each go(), times = 2, crashes = 1";
    expect(stuck(`${locks} ${app} theorem t: Spins returns given ${given};`)).toMatch(
      /can never return from here$/,
    );
  });

  it("is stuck if it could end only by running out of times", () => {
    const app = `${locks} DApp Insists(l: Lock) { proc go() { while (l.acquire()? != FAIL) { } } }`;
    const given = "clients = 1, each go(), times = 3";
    expect(stuck(`${app} theorem t: Insists returns given ${given}, fails = 0;`)).toMatch(
      /can never return from here$/,
    );
    expect(stuck(`${app} theorem t: Insists returns given ${given};`)).toBeNull();
  });
});
