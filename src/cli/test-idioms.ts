/** For tests: JavaScript idioms as source, a state to try them on, and the same state as ordinary objects. */

export const FIELDS = `{
  n: range(0, 299), m: range(0, 199), isOther: flag(),
  count: digit, ballot, promised: ballot, peers: array(2, ballot), votes: array(3, digit),
  last: option(ballot), none: option(ballot), swapped: option(record({ node: digit, round: digit })),
  entries: sequence(ballot, 2), digits: sequence(digit, 3), quorum: subset(digit),
  log: list(digit, 5), seen: set(digit), few: set(range(0, 2000), { capacity: 4 }),
}`;

/** Statements that fill the state, of a model or of ordinary objects. */
export const FILLING = `
  s.count = 2;
  s.ballot = { round: 1, node: 2 };
  s.promised = { round: 1, node: 2 };
  s.peers[1] = { round: 1, node: 2 };
  s.votes[1] = 3;
  s.last = { round: 2, node: 1 };
  s.swapped = s.last;
  s.entries = [NOOP, { round: 1, node: 2 }];
  s.digits = [3, 1];
  s.quorum = [0, 2];
  s.log.push(2); s.log.push(1);
  s.seen.add(1); s.seen.add(3);
  s.few.add(1); s.few.add(3);`;

export const CONSTANTS = "const NOOP = { round: 0, node: 3 }, ZERO = { round: 0, node: 0 };";

export const ORDINARY = `{
  count: 0, ballot: {}, promised: {}, peers: [{ round: 0, node: 0 }, {}], votes: [0, 0, 0], last: null, none: null,
  swapped: null, entries: [], digits: [], quorum: [], log: [], seen: new (class extends Set {
    some(test) { return [...this].some(test); }
    every(test) { return [...this].every(test); }
    find(test) { return [...this].find(test); }
  })(), few: new Set(),
}`;

/** The fields that an idiom may have changed, as an expression. */
export const CHANGEABLE =
  "[s.count, s.ballot, s.promised, s.peers, s.votes, s.last, s.none, s.entries, s.digits, s.quorum, [...s.log], [...s.seen].sort(), [...s.few].sort()]";

/** Each of `idioms` with each of `subjects` for its `$`. */
const each = (subjects: readonly string[], idioms: readonly string[]): string[] =>
  subjects.flatMap((subject) => idioms.map((idiom) => idiom.replaceAll("$", subject)));

const RECORDS = ["s.ballot", "s.last", "s.peers[1]"];
const COLLECTIONS = ["s.votes", "s.digits", "s.log", "s.seen"];

/** Expressions that only read. */
export const READING: readonly string[] = [
  ...each(RECORDS, [
    "$.round",
    "$.rund",
    "$['ro' + 'nd']",
    "$?.node ?? 9",
    "({ ...$, round: 3 })",
    "(({ round, ...rest }) => [round, rest])($)",
    "(({ rund = 1 }) => rund)($)",
    "Object.keys($)",
    "Object.entries($)",
    "Object.assign({}, $)",
    "'round' in $",
    "'rund' in $",
    "Object.hasOwn($, 'node')",
    "JSON.parse(JSON.stringify($))",
    "structuredClone($)",
    "isDeepStrictEqual($, { round: 1, node: 2 })",
    "_.isEqual($, { round: 1, node: 2 })",
    "_.cloneDeep($)",
    "_.isPlainObject($)",
    "_.pick($, ['round'])",
    "$ instanceof Object",
    "$ === $",
  ]),
  ...each(COLLECTIONS, [
    "[...$]",
    "Array.from($, (x) => x + 1)",
    "new Set($).size",
    "Math.max(...$)",
    "(([first]) => first)($)",
    "[...$.values()]",
    "[0].concat($).length",
    "[$].flat().length",
    "[0].flatMap(() => $).length",
    "$.lenght",
    "$.length",
    "$.size",
    "$[0]",
    "$.at(-1)",
    "$.includes(1)",
    "$.indexOf(3)",
    "$.some((x) => x === 3)",
    "$.every((x) => x > 0)",
    "$.find((x) => x > 1)",
    "$.filter((x) => x > 1)",
    "$.map((x) => x * 2)",
    "$.reduce((a, b) => a + b, 0)",
    "$.slice(1)",
    "$.join('-')",
    "$.toSorted()",
    "Object.keys($).length",
    "{ let sum = 0; for (const x of $) sum += x; return sum; }",
    "{ let sum = 0; $.forEach((x) => { sum += x; }); return sum; }",
    "{ [...$].forEach((x) => { if (x > 0) return false; }); return 1; }",
  ]),
  "s.cuont",
  "s.count > 1 && s.cuont > 1",
  "s.ballot === s.promised",
  "s.ballot !== s.peers[1]",
  "s.entries[1] === s.ballot",
  "s.entries.includes(s.ballot)",
  "s.entries.indexOf(s.peers[1])",
  "Object.is(s.entries[1], s.promised)",
  "s.entries[0] === NOOP",
  "s.entries.includes(NOOP)",
  "s.entries.some((entry) => entry !== NOOP && entry.node === 3)",
  "s.last === s.swapped",
  "[s.last].includes(s.swapped)",
  "s.last === NOOP",
  "[s.none, s.peers[0]].map((one) => (one ?? ZERO) === ZERO)",
  "s.quorum.size",
  "s.quorum.size ?? s.quorum.length",
  "{ const [a, b] = structuredClone([s.entries[1], s.ballot]); a.round = 0; return b; }",
  "s.peers.indexOf(s.peers[1])",
  "s.peers.filter((peer) => peer !== s.peers[0]).length",
  "{ const me = s.count > 1 ? s.ballot : s.promised; return [s.ballot, s.promised].indexOf(me); }",
  "s.peers[2]?.round",
  "s.peers[2].round",
  "s.none?.round",
  "s.none.round",
  "s.quorum.includes(2)",
  "s.seen.has(3)",
  "s.seen.has(3, 2)",
  "Math.random() < 2",
  "_.random(0, 0)",
  "Date.now() > 0",
  "new Date().getTime() > 0",
  "new Date(5).getTime()",
  "performance.now() > 0",
  "process.hrtime.bigint() > 0n",
  "randomInt(1)",
  "crypto.randomUUID().length",
  "inspect(s.log)",
  "Boolean(Promise.resolve(false))",
  "s.peers.every(async ({ round }) => round > 0)",
  "{ setTimeout(() => {}, 0); return 1; }",
  "{ try { return s.log.at(4); } catch { return 9; } }",
  "{ try { return s.cuont; } catch { return 9; } }",
  "{ try { throw new Error('own'); } catch { return 9; } }",
];

/** Expressions and blocks that write. No property may. */
export const WRITING: readonly string[] = [
  ...each(RECORDS, [
    "$.round++",
    "$.rund = 1",
    "delete $.round",
    "Object.assign($, { node: 0 })",
    "$ = { ...$, round: 3 }",
    "$ = { round: 3, node: 0, extra: 1 }",
    "_.set($, 'round', 3).round",
    "sloppy('x.round = 3')($)",
    "{ const own = { round: 0, node: 0 }; $ = own; own.round++; }",
    "{ try { $.round = 4; } catch {} }",
  ]),
  ...each(
    ["s.votes", "s.digits", "s.log"],
    [
      "$.push(1)",
      "$.push(1, 2)",
      "$.shift()",
      "$[0] = 2",
      "$.length = 0",
      "[...$.reverse()]",
      "sloppy('x[0] = 2')($)",
      "sloppy('x.length = 1')($)",
    ],
  ),
  ...each(
    ["s.seen", "s.few"],
    [
      "$.add(2).size",
      "$.add(...[0, 2]).size",
      "[$.delete(1), $.delete(2)]",
      "{ for (const x of $) $.delete(x + 2); }",
      "{ for (const x of $) if (x > 0) $.add(x - 1); }",
    ],
  ),
  "s.log.push(...[])",
  "{ s.none = { node: 1, round: 1 }; const names = Object.keys(s.none).sort(); s.none = null; return names; }",
  "{ const own = { round: 3, node: 3 }; s.none = own; return s.none === own; }",
  "{ const own = { round: 3, node: 3 }; s.entries = [own]; return s.entries.includes(own); }",
  "{ const own = { round: 3, node: 3 }; s.ballot = own; return s.ballot === own; }",
  "{ s.ballot = { round: 0, node: 3 }; return s.ballot.round++; }",
  "{ s.none = ZERO; switch (s.none) { case ZERO: return 1; } }",
  "{ for (const x of s.log) if (x === 1) s.log.push(3); }",
  "(s.none ??= { round: 0, node: 0 }).round++",
  "[s.ballot, s.peers[0]] = [s.peers[0], s.ballot], 0",
  "{ try { s.log.push(1, 1, 1, 1); } catch {} }",
  "{ try { s.count = 4; } catch {} }",
  "s.cuont = 1",
  "sloppy('x.cuont = 1')(s)",
  "sloppy('x[3] = 1')(s.votes)",
];
