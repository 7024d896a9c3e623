/** What a model of clients assumes. */

import type { AssumptionsById } from "../entries.ts";

export const CLIENT_ASSUMPTIONS = {
  "client-services": {
    contracts: ["clients"],
    summary: "the real services behave like their models",
    sentence:
      "each service answers as its model does, and a request takes effect at one moment or not at all, even a batch, a query or a list",
    example:
      "Your table has a time to live, and DynamoDB deletes the record that makes a payment idempotent. The model never deletes it.",
    remedy:
      "Read what the reference says is modelled. Add an operation that does what the model leaves out, such as that deletion.",
  },
  "client-time": {
    contracts: ["clients"],
    summary: "all clocks agree, and a request takes less than a second",
    sentence:
      "clients and services have one clock, which moves only to the next timer; unless the fault `slow` says otherwise, a request takes less than a second and no timer of its client ends meanwhile",
    example:
      "A client pauses for longer than its lease, and then writes although another client has the lock.",
    remedy:
      "Check with `--faults slow=1`. To see a lease or a record expire without a fault, let an operation sleep.",
  },
  "client-chance": {
    contracts: ["clients"],
    summary: "other random numbers change nothing",
    sentence:
      "other random numbers than the host's lead to no other behaviour, and no two clients draw the same id",
    example:
      "A client takes a rare path if `Math.random()` is below 0.01, and none of the numbers that it gets here is.",
    remedy: "Make such a choice an argument of the operation, and list both values in the workload.",
  },
  "client-sdk": {
    contracts: ["clients"],
    summary: "SDKs and shared packages keep no hidden state that matters",
    sentence:
      "the SDKs and the packages in `shared` keep nothing in their modules that changes what a client does, the objects of an SDK keep nothing but the input of a command from one turn of a loop to the next, and a retry of an SDK shows only in its count of attempts",
    example:
      "A package in `shared` draws its owner's id as it loads. All clients get that id here, and each has its own in production.",
    remedy:
      "Take the package out of `shared`, so that each client loads it anew. Set `closesLoops: false` to compare no turns of loops.",
  },
  "client-microtasks": {
    contracts: ["clients"],
    summary: "promises and immediates finish before a client's next reply",
    sentence:
      "a client's ticks, promises, immediates and timers without a delay run before its next reply or timer",
    example: "Two replies arrive so close together that the handlers of both are half done at once.",
    remedy: "Put a short sleep where the other reply should get in between.",
  },
  "client-python-sdk": {
    contracts: ["clients"],
    summary: "SDKs and shared packages load alike in every client",
    sentence:
      "the SDKs and the packages in `shared` draw no id as they load, an SDK's backoff and its own clock change nothing, and no extension in C uses a clock, chance or I/O",
    example:
      "A package in `shared` draws its owner's id as it loads. All clients get that id here, and each has its own in production.",
    remedy: "Take the package out of `shared`, so that each client loads it anew.",
  },
  "client-python-threads": {
    contracts: ["clients"],
    summary: "the threads of a client change only where they wait",
    sentence:
      "a thread runs until it waits for a lock, a time or a reply, and then the thread that has waited longest among the ready ones goes on",
    example: "Two threads of one client add to a counter without a lock, and one addition is lost.",
    remedy: "Put a short sleep where the other thread should get in between.",
  },
} satisfies AssumptionsById;
