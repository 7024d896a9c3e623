import { describe, expect, test } from "vitest";
import { firing } from "../../../test/process/fixtures/inputs.ts";
import { python } from "../python.ts";
import { lacksPython } from "./fixtures/python.ts";

describe.skipIf(lacksPython)("the dump of a node in Python", () => {
  const probe = { folder: new URL("fixtures/probe", import.meta.url) };
  const [host, other] = [python(probe), python(probe)];

  function dumpOf(expression: string, by = host): string {
    const outcome = by.run(firing(expression));
    expect(outcome).toHaveProperty("dump");
    return Object(outcome).dump;
  }

  test.for([
    ["numbers", "1", "1.0", "True", "'1'", "b'1'", "0.0", "-0.0"],
    [
      "containers",
      "[1]",
      "(1,)",
      "{1}",
      "frozenset({1})",
      "collections.deque([1])",
      "collections.deque([1], 1)",
    ],
    ["nestings", "[[1], 2]", "[[1, 2]]", "[1, [2]]", "{'a = 1': 2}", "{'a': '1] = 2'}"],
    ["orders", "{1: 0, 2: 0}", "{2: 0, 1: 0}", "set([0, 8])", "set([8, 0])"],
    [
      "kinds of dicts",
      "collections.OrderedDict(a=1, b=2)",
      "after(collections.OrderedDict(a=1, b=2), lambda d: d.move_to_end('a'))",
      "collections.defaultdict(list)",
      "collections.defaultdict(int)",
      "{(1,): 1}",
      "{(2,): 1}",
      "{1: 1}.keys()",
      "{2: 1}.keys()",
    ],
    ["classes and fields", "Box(1)", "Box(2)", "Other(1)", "Box", "Other", "types.SimpleNamespace(held=1)"],
    ["slots", "Slots()", "Slots(None)", "Slots(1)"],
    [
      "subclasses of builtins",
      "Tagged([1])",
      "Tagged([2])",
      "after(Tagged([1]), lambda t: setattr(t, 'a', 1))",
    ],
    ["enums and dataclasses", "Role.LEADER", "Role.FOLLOWER", "Frozen(1)", "Frozen(2)"],
    ["aliases", "twice([])", "[[], []]", "twice(Box())", "[Box(), Box()]", "weakly(0)", "weakly(1)"],
    [
      "cycles",
      "after([], lambda a: a.append(a))",
      "after([], lambda a: a.append([a]))",
      "after(Frozen(0), lambda f: object.__setattr__(f, 'held', f))",
    ],
    ["sentinels", "PENDING", "DONE", "MARKS[0]", "MARKS[1]", "dataclasses.MISSING", "object()"],
    ["closures", "capture(1)", "capture(2)", "twice(capture(1))", "[capture(1), capture(1)]"],
    ["lambdas of one line", "lambda: 1", "lambda: 2", "lambda a=1: a", "lambda a=2: a"],
    ["methods", "Box(1).get", "Box(2).get", "[1].append", "[2].append", "[1].pop"],
    [
      "partial functions",
      "functools.partial(Box, 1)",
      "functools.partial(Box, 2)",
      "functools.partial(Box, held=1)",
    ],
    ["local classes", "local_class(1)", "local_class(2)", "local_class(1)()", "local_class(2)()"],
    ["locks", "threading.Lock()", "after(threading.Lock(), lambda l: l.acquire())", "threading.RLock()"],
    ["queues", "queue.Queue()", "after(queue.Queue(), lambda q: q.put(1))", "threading.Event()"],
    ["iterators", "itertools.count(1)", "itertools.count(2)", "iter([1, 2])", "after(iter([1, 2]), next)"],
    ["objects of C", "datetime.timedelta(1)", "datetime.timedelta(2)", "Buffer(b'a')", "Buffer(b'b')"],
    ["exceptions", "KeyError(1)", "KeyError(2)", "OSError(2, 'x', 'a')", "OSError(2, 'x', 'b')"],
    ["generators of numbers", "random.Random(1)", "random.Random(2)", "None", "random.random() and None"],
    ["long chains", "chain(1500)", "chain(1501)"],
  ])("distinguishes %s, and is the same in every process", ([, ...expressions]) => {
    const dumps = expressions.map((expression) => dumpOf(expression));
    expect(new Set(dumps).size).toBe(expressions.length);
    expect(expressions.map((expression) => dumpOf(expression, other))).toEqual(dumps);
  });

  test.for([
    ["shared values", "twice(Frozen((1,)))", "[Frozen((1,)), Frozen(tuple([1]))]"],
    ["the addresses in a set", "{Box(i) for i in range(20)}", "{Box(19 - i) for i in range(20)}"],
    ["the cache of singledispatch", "dispatched(1) and dispatched", "dispatched('a') and dispatched"],
    ["an omitted class", "Stats(1)", "Stats(2)"],
    ["an omitted field", "Timed(1)", "Timed(2)"],
  ])("ignores %s", ([, one, another]) => {
    expect(dumpOf(one!)).toBe(dumpOf(another!));
  });

  test.for([
    ["(x for x in [1])", "generator"],
    ["threading.local()", "_thread._local"],
    ["hashlib.md5()", "_hashlib.HASH"],
    ["functools.lru_cache(capture(1))", "functools._lru_cache_wrapper"],
  ])("refuses %s, and names its field", ([expression, name]) => {
    expect(() => host.run(firing(`Box(${expression})`))).toThrow(
      `cannot read the ${name} at node.state.held.`,
    );
  });

  test("can be listed as field paths and values, with or without the omitted fields", () => {
    const inputs = firing("{'a': Timed(7, [1])}");
    const started = "node.state['a']._Timed__started = 7";
    expect(host.describe!(inputs)!.split("\n")).toContain("node.state['a'].held[0] = 1");
    expect(host.describe!(inputs)).not.toContain(started);
    expect(host.describe!(inputs, "node")).toContain(started);
    expect(host.omissions).toEqual(["Stats", "Timed.__started"]);
  });
});
