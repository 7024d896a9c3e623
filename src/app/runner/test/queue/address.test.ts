import { expect, test } from "vitest";
import { parseQueueAddress } from "../../queue/address.ts";

test.each([
  ["redis://:se%same@host", "write %25 for %"],
  ["redis://:se/sa@me@host", "%2F for /"],
  ["redis://user:12#same@host", "%23 for #"],
  ["redis://user:12?same@host", "%3F for ?"],
  ["redis://user:12/same", "only the number of a database"],
  ["redis://user:sesame", "it takes the address"],
  ["redis://:sesame", "it takes the address"],
  ["user:sesame@host:6379", "it takes the address"],
  ["http://:se/same@host", "it takes the address"],
])("the queue address %s is refused, and no part of its password is shown", (text, words) => {
  expect(() => parseQueueAddress("--queue", text)).toThrow(words);
  expect(() => parseQueueAddress("--queue", text)).not.toThrow(/same|:12/);
});

test("the displayed name of a queue server includes its database and key prefix, but not its password", () => {
  expect(
    parseQueueAddress("--queue", "rediss://me:se@sa%25me@host:1/2?keyPrefix=a&password=same"),
  ).toMatchObject({
    name: "rediss://host:1/2?keyPrefix=a",
    database: 2,
    prefix: "amuchado",
  });
});
