/** The words of a command line that can be options: those before `--`. */
export function argumentsBeforeDoubleDash(words: readonly string[]): readonly string[] {
  return words.slice(0, words.includes("--") ? words.indexOf("--") : words.length);
}
