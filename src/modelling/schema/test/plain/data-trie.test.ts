import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DataTrie } from "../../plain/data-trie.ts";

const { data } = fc.letrec<{ data: unknown }>((tie) => ({
  data: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(0, 1, "0", "a", null),
    fc.array(tie("data"), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom("a", "b"), tie("data"), { noNullPrototype: true }),
  ),
}));

test("two keys reach the same node of a trie exactly if they have the same JSON", async () => {
  const property = fc.property(fc.array(data, { minLength: 50, maxLength: 50 }), (keys) => {
    const trie = new DataTrie<string>();
    const texts = keys.map((key) => JSON.stringify(key));
    for (const [i, key] of keys.entries()) trie.after(key).value = texts[i];
    expect(texts.map((text) => trie.after(JSON.parse(text)).value)).toEqual(texts);
  });
  await fc.assert(property, { seed: 1 });
});

test("a trie remembers nothing for a key that is no plain data", () => {
  const trie = new DataTrie<string>();
  const votes = new Set([1]);
  trie.after({ votes }).value = "one vote";
  expect(trie.after({ votes }).value).toBeUndefined();
});
