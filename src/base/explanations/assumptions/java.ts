/** What the host of programs on the JVM assumes. */

import type { AssumptionsById } from "../entries.ts";

export const JAVA_ASSUMPTIONS = {
  "java-statics": {
    contracts: ["java"],
    summary: "no node keeps state in static fields, files or other threads",
    sentence:
      "static fields, system properties, files and what the harness omits hold no state of a node, and no other thread works for it",
    example:
      "A node keeps its vote in a static field and never stores it. A simulated crash does not restart the JVM, so the vote survives here, although production would lose it.",
    remedy:
      "Keep a node's state in objects that are reachable from the node, and run all its tasks on `host.scheduler`.",
  },
  "java-identity": {
    contracts: ["java"],
    summary: "the code does not compare strings or numbers with `==`",
    sentence: "the code does not tell equal strings, numbers or records apart by `==`, nor equal constants",
    example:
      "The code compares two ids with `==`, which is false for an equal copy. The dump does not tell a copy from the original, so the search may never try the copy.",
    remedy:
      "Compare strings, boxed numbers and records with `equals`. A linter can find the comparisons that use `==`.",
  },
  "java-chance": {
    contracts: ["java"],
    summary: "other hash codes, random numbers and clock readings change nothing",
    sentence:
      "other identity hash codes, orders of `Set.of` and `Map.of`, random numbers and clock readings than the kit's lead to no other behaviour, nor does running without assertions",
    example:
      "The code breaks a tie by the iteration order of a `Set.of`. That order changes from one start of a real JVM to the next, but is fixed here.",
    remedy:
      "Sort a collection before you iterate over it, and have the library use `host.clock()` and `host.random()`.",
  },
  "java-tasks": {
    contracts: ["java"],
    summary: "tasks run in order, before a node's next input",
    sentence:
      "tasks without a delay run in order before a node's next input, and others only when the harness fires them; each input and task begins uninterrupted",
    example:
      "In production, a message can be handled while an earlier task still waits in the executor's queue. Here that task always runs first.",
    remedy:
      "Have the harness queue that work as a job with `host.later`. The job is then a separate step, and other inputs can come before it.",
  },
  "java-waiting": {
    contracts: ["java"],
    summary: "code that waits for a task does not block it",
    sentence:
      "code that waits for a task holds no lock or thread that the task needs, and it does not matter that `getDelay` never falls",
    example:
      "A task calls `get` on the future of another task of the same executor. That works here, but deadlocks on a real executor with one thread.",
    remedy: "Test code that waits for futures outside Muchado, on the executor that you use in production.",
  },
  "java-json": {
    contracts: ["java"],
    summary: "it does no harm that values travel as JSON",
    sentence:
      "it does no harm that values travel and are compared as JSON: 1L may equal 1 and an enum its name, an object arrives as a new copy of its fields, even if it is a constant or is held twice, no `readResolve` or `readObject` runs, and a collection of the JDK keeps only its items",
    example:
      "The library's own serializer drops a field of a message. The harness sends the message as JSON, which keeps the field, so the defect does not show.",
    remedy: "Have the harness encode each message with the library's own serializer, and send that `byte[]`.",
  },
  "java-timer-order": {
    contracts: ["java"],
    summary: "timers that are fired together run in one order",
    sentence:
      "timers that are fired together run one by one, the shortest delay first, as if all were set at once, or by name after ignoreDelays; no other order matters, nor a delay that only a timer keeps, nor an input or a new timer between two of them",
    example:
      "A defect shows only if a message arrives between two timeouts. One call of `scheduler.fire` fires both, so no message comes between them.",
    remedy:
      "Declare a separate timer in the model for each of these timeouts, and call `scheduler.fire` for only one of them in each.",
  },
  "java-futures": {
    contracts: ["java"],
    summary: "some exceptions in futures are no failure",
    sentence:
      "an exception in a future is no failure if the harness allows its class, if it is given to completeExceptionally, if another library's future or a FutureTask that the code runs itself catches it, if whenComplete's action throws it for a future that has failed, or if a stage throws a CompletionException or one whose stack trace is not from that stage",
    example:
      "A task throws a `NullPointerException`. A Guava future catches it and nobody reads that future, so `no-trap` holds.",
    remedy:
      "Pass such exceptions to `Failures.fail`, or call `Failures.failOnLogged` if the library logs them.",
  },
} satisfies AssumptionsById;
