/** What the host of harnesses in Python assumes. */

import type { Assumptions } from "../entries.ts";

export const PYTHON = {
  "python-globals": {
    contracts: ["python"],
    summary: "no node keeps state in modules, classes or files",
    sentence:
      "the variables of modules and classes, loggers, the members of enums, the environment, files and what the harness omits hold no state of a node, and no other thread or process works for it",
    example: "A vote in a module's variable survives a crash here, although it was never stored.",
    remedy: "Keep state in objects that the node reaches. The kit reports most changes of such variables.",
  },
  "python-identity": {
    contracts: ["python"],
    summary: "the code does not depend on `id`, or compare values with `is`",
    sentence:
      "the code does not depend on `id`, on when garbage is collected or on two objects with one `__dict__`, and does not tell equal numbers, texts, tuples or frozen dataclasses apart by `is`",
    example: "Two terms are compared with `is`, which fails only above 256.",
    remedy: "Compare with `==`; a linter finds most other places.",
  },
  "python-chance": {
    contracts: ["python"],
    summary: "other orders of sets, random numbers and clock readings change nothing",
    sentence:
      "other hash seeds, orders of sets, random numbers and clock readings than the kit's lead to no other behaviour, nor does running without assertions",
    example: "A tie is broken by the order of a set of texts, which differs between real processes.",
    remedy: "Sort before you iterate, and let time pass with `time.sleep` in a timer of its own.",
  },
  "python-json": {
    contracts: ["python"],
    summary: "it does no harm that values travel as copies",
    sentence:
      "it does no harm that a value arrives as a new copy of its fields, even if it is a constant or is held twice, and that observations and answers are compared as JSON: a tuple may equal a list or a set, 1.0 may equal 1, and the member of an enum its name",
    example: "The library's own serializer turns a tuple into a list, which the kit does not.",
    remedy: "Send the `bytes` of the library's own encoding.",
  },
  "python-exceptions": {
    contracts: ["python"],
    summary: "an exception that the code catches is no failure",
    sentence:
      "an exception is no failure if the code catches it, if it ends in a future, or if `__del__` raises it",
    example: "The library's loop logs a `KeyError` and goes on.",
    remedy: "Call the step of that loop from the harness, so that the exception reaches the kit.",
  },
} satisfies Assumptions;
