/** For tests: histories of a register, and what they are compared with. */

/** Events of a register, written `process type f value`. */
export const events = (...lines: string[]): string =>
  lines
    .map((line) => {
      const [process, type, f, value = "null"] = line.split(" ");
      return `{"process": ${process}, "type": "${type}", "f": "${f}", "value": ${value}}\n`;
    })
    .join("");

export const good = events("0 invoke write 1", "1 invoke read", "0 ok write 1", "1 ok read 1");

/** Many orders of writes lead far, and none to the end. */
export const hard = events(
  ...Array.from({ length: 24 }, (_, i) => `${i} invoke write ${i}`),
  ...Array.from({ length: 6 }, (_, i) => ["50 invoke read", `50 ok read ${i}`]).flat(),
  ...Array.from({ length: 24 }, (_, i) => `${i} ok write`),
  ...Array.from({ length: 12 }, (_, i) => `${60 + i} invoke cas [${i},${i + 1}]`),
  ...Array.from({ length: 12 }, (_, i) => `${60 + i} ok cas true`),
  ...["50 invoke read", "50 ok read 11"],
);

export const box =
  "ADO Box { shared v : int := 0; method write(x) { this.v := x; } method read() { return this.v; } }";

export const registerInTypeScript = `import { builtInSpecifications, type HistorySpecification } from "muchado";
export const register: HistorySpecification = builtInSpecifications.find(({ name }) => name === "register")!;`;

/** Transactions: an append that had returned, and a later read without it. */
export const late = `{:process 0, :type :invoke, :f :txn, :value [[:append 1 5]]}
{:process 0, :type :ok, :f :txn, :value [[:append 1 5]]}
{:process 1, :type :invoke, :f :txn, :value [[:r 1 nil]]}
{:process 1, :type :ok, :f :txn, :value [[:r 1 nil]]}`;
