/** What the host of programs on the JVM assumes. */

import type { Assumptions } from "../entries.ts";

export const JAVA = {
  "java-statics": {
    contracts: ["java"],
    summary: "no node keeps state in static fields, files or other threads",
    sentence:
      "static fields, system properties, files and what the harness omits hold no state of a node, and no other thread works for it",
    example: "A vote in a static field survives a crash here, although it was never stored.",
    remedy: "Keep state in objects that the node reaches, and run all tasks on `host.scheduler`.",
  },
  "java-identity": {
    contracts: ["java"],
    summary: "the code does not compare strings or numbers with `==`",
    sentence: "the code does not tell equal strings, numbers or records apart by `==`, nor equal constants",
    example: "Two ids are compared with `==`, which fails only for an equal copy.",
    remedy: "Compare with `equals`; a linter finds the other places.",
  },
  "java-chance": {
    contracts: ["java"],
    summary: "other hash codes, random numbers and clock readings change nothing",
    sentence:
      "other identity hash codes, orders of `Set.of` and `Map.of`, random numbers and clock readings than the kit's lead to no other behaviour, nor does running without assertions",
    example: "A tie is broken by the order of a `Set.of`, which differs between real JVMs.",
    remedy: "Sort before you iterate, and have the library use `host.clock()` and `host.random()`.",
  },
  "java-tasks": {
    contracts: ["java"],
    summary: "tasks run in order, before a node's next input",
    sentence:
      "tasks without a delay run in order before a node's next input, and others only when the harness fires them; each input and task begins uninterrupted",
    example: "A message overtakes a task that is still in the executor's queue.",
    remedy: "Make that work a step of its own with `host.later`.",
  },
  "java-waiting": {
    contracts: ["java"],
    summary: "code that waits for a task does not block it",
    sentence:
      "code that waits for a task holds no lock or thread that the task needs, and it does not matter that `getDelay` never falls",
    example: "A task calls `get` on a future of its own executor, which deadlocks on a real thread.",
    remedy: "Test such waits on a real executor.",
  },
  "java-json": {
    contracts: ["java"],
    summary: "it does no harm that values travel as JSON",
    sentence:
      "it does no harm that values travel and are compared as JSON: 1L may equal 1 and an enum its name, an object arrives as a new copy of its fields, even if it is a constant or is held twice, no `readResolve` or `readObject` runs, and a collection of the JDK keeps only its items",
    example: "The library's own serializer drops a field that JSON keeps.",
    remedy: "Send the `byte[]` of the library's own encoding.",
  },
  "java-timer-order": {
    contracts: ["java"],
    summary: "timers that are fired together run in one order",
    sentence:
      "timers that are fired together run one by one, the shortest delay first, as if all were set at once, or by name after ignoreDelays; no other order matters, nor a delay that only a timer keeps, nor an input or a new timer between two of them",
    example: "A message arrives between two timeouts of one `fire`.",
    remedy: "Fire them from different timers of the model.",
  },
  "java-futures": {
    contracts: ["java"],
    summary: "some exceptions in futures are no failure",
    sentence:
      "an exception in a future is no failure if the harness allows its class, if it is given to completeExceptionally, if another library's future or a FutureTask that the code runs itself catches it, if whenComplete's action throws it for a future that has failed, or if a stage throws a CompletionException or one whose stack trace is not from that stage",
    example: "A `NullPointerException` ends in a future of Guava that nobody reads.",
    remedy:
      "Pass such exceptions to `Failures.fail`, or call `Failures.failOnLogged` if the library logs them.",
  },
} satisfies Assumptions;
