/** A history as Porcupine's tests have them: of a key-value store of texts, by clients that call all the time. */

const KEYS = 10;
const CLIENTS = 10;
/** Of a thousand calls; the others append. As in the recorded histories among Porcupine's tests. */
const GETS = 460;
const PUTS = 45;

/** How many calls that took effect have not returned. */
const UNTOLD = 3;

interface Call {
  readonly client: number;
  readonly words: string;
  readonly value: string;
  readonly apply: () => string;
}

/** One event a line. All clients wait for an answer all the time. Each call takes effect before its return, so the history is
 *  linearizable; the seed says all. */
export function recordedHistory(operations: number, seed: number): string {
  const choose = choices(seed);
  const store = new Map<number, string>();
  const lines: string[] = [];
  const event = (client: number, type: string, words: string, value: string): void => {
    lines.push(`{:process ${client}, :type :${type}, ${words}, :value ${value}}`);
  };
  let called = 0;
  const call = (client: number): Call => {
    const key = choose(KEYS);
    const kind = choose(1000);
    const text = `x ${client} ${called++} y`;
    const f = kind < GETS ? "get" : kind < GETS + PUTS ? "put" : "append";
    const words = `:f :${f}, :key "${key}"`;
    const value = f === "get" ? "nil" : `"${text}"`;
    event(client, "invoke", words, value);
    const apply = (): string => {
      const old = store.get(key) ?? "";
      if (f === "get") return `"${old}"`;
      store.set(key, f === "put" ? text : old + text);
      return value;
    };
    return { client, words, value, apply };
  };
  const waiting = Array.from({ length: CLIENTS }, (_, client) => call(client));
  const served: Call[] = [];
  while (waiting.length + served.length > 0) {
    if (waiting.length > 0 && served.length < UNTOLD) {
      const [next] = waiting.splice(choose(waiting.length), 1);
      const value = next!.apply();
      served.push({ ...next!, value });
    } else {
      const [{ client, words, value }] = served.splice(choose(served.length), 1) as [Call];
      event(client, "ok", words, value);
      if (called < operations) waiting.push(call(client));
    }
  }
  return `${lines.join("\n")}\n`;
}

/** Numbers below a limit, the same for the same seed (Marsaglia 2003, xorshift). */
function choices(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % below;
  };
}
