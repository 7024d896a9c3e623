/** What the host of harnesses in Python assumes. */

import type { AssumptionsById } from "../entries.ts";

export const PYTHON_ASSUMPTIONS = {
  "python-globals": {
    contracts: ["python"],
    summary: "no node keeps state in modules, classes or files",
    sentence:
      "the variables of modules and classes, loggers, the members of enums, the environment, files and what the harness omits hold no state of a node, and no other thread or process works for it",
    example:
      "A node keeps its vote in a module-level variable and never stores it. A simulated crash does not restart the interpreter, so the vote survives here, although production would lose it.",
    remedy:
      "Keep a node's state in objects that are reachable from the node. Muchado reports most changes to the variables of modules and classes, but not all.",
  },
  "python-identity": {
    contracts: ["python"],
    summary: "the code does not depend on `id`, or compare values with `is`",
    sentence:
      "the code does not depend on `id`, on when garbage is collected or on two objects with one `__dict__`, and does not tell equal numbers, texts, tuples or frozen dataclasses apart by `is`",
    example:
      "The code compares two terms with `is`. That works for the small integers of a search, which CPython caches, and fails for terms above 256.",
    remedy: "Compare values with `==`. A linter can find most comparisons that misuse `is`.",
  },
  "python-chance": {
    contracts: ["python"],
    summary: "other orders of sets, random numbers and clock readings change nothing",
    sentence:
      "other hash seeds, orders of sets, random numbers and clock readings than the kit's lead to no other behaviour, nor does running without assertions",
    example:
      "The code breaks a tie by the iteration order of a set of strings. That order depends on the hash seed, which differs between real processes but is fixed here.",
    remedy:
      "Sort a set before you iterate over it. To let time pass, declare a timer in the model, and have the harness call `time.sleep` when it fires.",
  },
  "python-json": {
    contracts: ["python"],
    summary: "it does no harm that values travel as copies",
    sentence:
      "it does no harm that a value arrives as a new copy of its fields, even if it is a constant or is held twice, and that observations and answers are compared as JSON: a tuple may equal a list or a set, 1.0 may equal 1, and the member of an enum its name",
    example:
      "The library's own serializer turns a tuple into a list, which the receiver mishandles. Here the tuple arrives as a tuple, so the defect does not show.",
    remedy: "Have the harness encode each message with the library's own serializer, and send those `bytes`.",
  },
  "python-exceptions": {
    contracts: ["python"],
    summary: "an exception that the code catches is no failure",
    sentence:
      "an exception is no failure if the code catches it, if it ends in a future, or if `__del__` raises it",
    example: "The library's main loop catches a `KeyError`, logs it and goes on, so `no-trap` holds.",
    remedy:
      "Have the harness call the function inside that loop directly, so that the exception is not caught and Muchado reports it.",
  },
} satisfies AssumptionsById;
