/**
 * Stands for `string-width` in the joined engine. yargs measures help of its own by it, which is never shown, and the package takes
 * longer to load than the rest of a command.
 */
export default (text: string): number => text.length;
