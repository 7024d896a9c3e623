// What `npm run cluster` runs: the store with a lock, called by three clients. KV_correct checks the same program with fewer calls.

import "../../applications/kv-lock.ado";

theorem served: KVLock implements KV
  given clients = 3, times = 3,
        each set("a", "x") | set("a", "yy") | set("b", "zzz") | get("a") | get("b") | getmeta("a") | getmeta("b");
