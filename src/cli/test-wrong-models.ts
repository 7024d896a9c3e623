/** For tests: models with a false property or a mistake, each of which was once said to hold. */

export const WRONG_MODELS: { readonly [file: string]: string } = {
  "always-each-type.ts": `
import { model, system, array, flag, node } from "muchado";

export default model({ name: "m", about: "always-each-type", bounds: {}, system() {
  const client = node(2, "c");
  return system({ bad: array(client, flag()) }, ({ action, alwaysEach }) => ({
    actions: { go: action({ at: client }, (s, { at }) => { s.bad[at] = true; }) },
    properties: { fine: alwaysEach(client, (s, at) => !s.bad[at]) },
  }));
} });
`,
  "caught-overflow.ts": `
import { model, system, list, range } from "muchado";

export default model({ name: "m", about: "caught-overflow", bounds: {}, system() {
  return system({ log: list(range(0, 1), 2), failed: range(0, 1) }, ({ action, always }) => ({
    actions: { append: action({ x: range(0, 1) }, (s, { x }) => {
      try { if (x === 0) throw new Error("rejected"); s.log.push(x); } catch { s.failed = 1; }
    }) },
    properties: { short: always((s) => s.log.length < 3) },
  }));
} });
`,
  "check-call-skips-cache-test.mjs": `
import { flag, list, model, range, system } from "muchado";

const m = model({ name: "m", about: "a guard that caches by the identity of a list", bounds: {}, system() {
  const known = new Map();
  const sum = (log) => known.get(log) ?? known.set(log, [...log].reduce((a, b) => a + b, 0)).get(log);
  return system({ log: list(range(0, 1), 3), full: flag() }, ({ action, always }) => ({
    actions: {
      append: action({}, (s) => { if (s.log.length === 3) return false; s.log.push(1); }),
      look: action({}, (s) => { if (sum(s.log) === 3) s.full = true; }),
    },
    properties: { never: always((s) => !s.full) },
  }));
} });
export default m;
`,
  "commonjs-lost-write.cjs": `
const { check, model, option, range, record, system } = require("muchado");

const m = model({ name: "m", about: "commonjs", bounds: {}, system() {
  return system({ lease: option(record({ age: range(0, 3) })) }, ({ action, always }) => ({
    actions: {
      grant: action({}, (s) => { if (s.lease !== null) return false; s.lease = { age: 0 }; }),
      tick: action({}, (s) => { if (s.lease === null || s.lease.age === 3) return false; s.lease.age++; }),
    },
    properties: { fresh: always((s) => s.lease === null || s.lease.age < 3) },
  }));
} });
check(m).then((result) => console.log(String(result)));
`,
  "deep-mistakes.ts": `
import { flag, model, range, system } from "muchado";

const withMistake = (name: string, isTaken: (s: any) => boolean) =>
  model({ name, about: name, bounds: {}, system: () =>
    system({ n: range(0, 300), m: range(0, 300), done: flag() }, ({ action, always }) => ({
      actions: {
        n: action({}, (s) => { if (s.n === 300) return false; s.n++; }),
        m: action({}, (s) => { if (s.m === 300) return false; s.m++; }),
        finish: action({}, (s) => { if (s.n === 297 && s.m === 280 && isTaken(s)) s.done = true; }),
      },
      properties: { never: always((s) => !s.done) },
    })) });

export const misspelt = withMistake("misspelt", (s) => s.nn > 5);
export const chance = withMistake("chance", () => Math.random() < 0.001);
export const clock = withMistake("clock", () => Date.now() < 5);
`,
  "delete-answer.ts": `
import { model, system, flag, range, set } from "muchado";

export default model({ name: "m", about: "delete-answer", bounds: {}, system() {
  return system({ pending: set(range(0, 1)), done: flag() }, ({ action, always }) => ({
    actions: {
      ask: action({}, (s) => { s.pending.add(1); }),
      serve: action({}, (s) => { if (s.pending.delete(1)) s.done = true; }),
    },
    properties: { never: always((s) => !s.done) },
  }));
} });
`,
  "explain-why.ts": `
import { model, system, range, type Specification } from "muchado";
const spec: Specification<number> = {
  initial: () => undefined, events: ["Inc"], print: (k) => [\`\${k}\`],
  explain: (_, after) => (after < 3 ? { events: ["Inc"] } : { events: [], why: "overflow" }),
};
export default model({ name: "m", about: "explain-why", bounds: {}, system() {
  return system({ k: range(0, 3) }, ({ action, refines }) => ({
    actions: { inc: action({}, (s) => { if (s.k === 3) return false; s.k++; }) },
    properties: { refines: refines(spec, (s) => s.k) },
  }));
} });
`,
  "extra-shadows.ts": `
import { model, system, range } from "muchado";

export default model({ name: "m", about: "extra-shadows", bounds: {}, system() {
  return system({ k: range(0, 3) }, ({ action, always }) => ({
    actions: { inc: action({}, (s) => { if (s.k === 3) return false; s.k++; }) },
    properties: { safe: always((s) => s.k < 3) },
    extraProperties: { safe: always((s) => s.k >= 0) },
  }));
} });
`,
  "field-order.ts": `
import { model, option, range, record, system } from "muchado";

export default model({ name: "m", about: "field-order", bounds: {}, system() {
  const n = range(0, 2);
  return system({ promised: option(record({ round: n, node: n })), accepted: option(record({ node: n, round: n })) }, ({ action, always }) => ({
    actions: { accept: action({}, (s) => { s.promised = { round: 1, node: 2 }; s.accepted = s.promised; }) },
    properties: { differ: always((s) => s.promised === null || s.promised !== s.accepted) },
  }));
} });
`,
  "forget-array.ts": `
import { model, system, array, flag, forget, record, volatile } from "muchado";

export default model({ name: "m", about: "forget-array", bounds: {}, system() {
  const node = record({ isLeader: volatile(flag()), peers: array(2, record({ acked: volatile(flag()) })) });
  return system({ node, answered: flag() }, ({ action, fault, always }) => ({
    actions: { ack: action({}, (s) => { s.node.isLeader = true; s.node.peers[0].acked = true; s.answered = true; }) },
    faults: { crash: fault({}, (s) => forget(s.node)) },
    properties: { kept: always((s) => !s.answered || s.node.peers[0].acked) },
  }));
} });
`,
  "lodash-set.ts": `
import { model, option, range, record, system } from "muchado";
// @ts-ignore: no @types/lodash here
import _ from "lodash";

export default model({ name: "m", about: "lodash-set", bounds: {}, system() {
  return system({ lease: option(record({ age: range(0, 3) })) }, ({ action, always }) => ({
    actions: { grant: action({}, (s) => { s.lease = { age: 0 }; }), age: action({}, (s) => { if (s.lease === null) return false; _.set(s, "lease.age", 3); }) },
    properties: { fresh: always((s) => s.lease?.age !== 3) },
  }));
} });
`,
  "parameter-typo.ts": `
import { model, system, flag, range } from "muchado";

export default model({ name: "m", about: "parameter-typo", bounds: {}, system() {
  return system({ bad: flag() }, ({ action, always }) => ({
    actions: { go: action({ to: range(0, 1) }, (s, p) => { if (p.too === 1) s.bad = true; }) },
    properties: { fine: always((s) => !s.bad) },
  }));
} });
`,
  "part-vs-message.ts": `
import { model, system, flag, messages, range, received, record } from "muchado";

export default model({ name: "m", about: "part-vs-message", bounds: {}, system() {
  const ballot = record({ round: range(0, 1) });
  const sent = messages({ accept: { ballot } });
  return system({ ballot, sent, accepted: flag() }, ({ action, always }) => ({
    actions: {
      send: action({}, (s) => { s.sent.accept.send({ ballot: s.ballot }); }),
      receive: action({ m: received(sent, "accept") }, (s, { m }) => { if (m.ballot === s.ballot) s.accepted = true; }),
    },
    properties: { never: always((s) => !s.accepted) },
  }));
} });
`,
  "push-many.ts": `
import { model, system, list, range } from "muchado";

export default model({ name: "m", about: "push-many", bounds: {}, system() {
  return system({ log: list(range(0, 3), 4) }, ({ action, always }) => ({
    actions: { append: action({}, (s) => { if (s.log.length > 0) return false; s.log.push(...[1, 2]); }) },
    properties: { short: always((s) => s.log.length < 2) },
  }));
} });
`,
  "returns-state.ts": `
import { model, system, range } from "muchado";

export default model({ name: "m", about: "returns-state", bounds: {}, system() {
  return system({ k: range(0, 3) }, ({ action, always }) => ({
    actions: { inc: action({}, (s) => s.k < 3 && { ...s, k: s.k + 1 }) },
    properties: { small: always((s) => s.k < 3) },
  }));
} });
`,
  "stored-constant.ts": `
import { model, system, option, range, record } from "muchado";
const NOOP = { op: 0 };
export default model({ name: "m", about: "stored-constant", bounds: {}, system() {
  return system({ entry: option(record({ op: range(0, 3) })) }, ({ action, always }) => ({
    actions: { fill: action({}, (s) => { s.entry = NOOP; }) },
    properties: { "no-noop": always((s) => s.entry !== NOOP) },
  }));
} });
`,
  "unsampled-state.ts": `
import { model, system, array, flag, list, range } from "muchado";

export default model({ name: "m", about: "unsampled-state", bounds: {}, system() {
  return system({ a: flag(), b: flag(), logs: array(2, list(range(0, 1), 1)) }, ({ action, always }) => ({
    init: action({}, (s) => { s.logs[0].push(1); }),
    actions: {
      a: action({}, (s) => { if (s.a) return false; s.a = true; }),
      b: action({}, (s) => { if (s.b) return false; s.b = true; }),
    },
    properties: { p: always((s) => {
      s.logs.forEach((log) => { if (s.b && !s.a && log.length > 0) return "bad"; });
      return true;
    }) },
  }));
} });
`,
  "volatile-cells.ts": `
import { model, system, array, flag, volatile } from "muchado";

export default model({ name: "m", about: "volatile-cells", bounds: {}, system() {
  return system({ votes: array(2, volatile(flag())) }, ({ action }) => ({ actions: { a: action({}, () => {}) } }));
} });
`,
};
