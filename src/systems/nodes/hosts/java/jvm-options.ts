/** Keeps the user's options of the JVM from contradicting the serial collector and the small heap that Muchado asks for. */

/** Every JVM reads the first two, and the command `java` also reads the third. */
const VARIABLES = ["JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"];
const OPTION = /(?:"[^"]*"|'[^']*'|\S)+/g;
const OTHER_COLLECTOR = /^-XX:\+Use(G1|Parallel|Z|Shenandoah|Epsilon)GC$/;
/** The JVM refuses to start if one of these is above the largest size of the heap. */
const HEAP_SIZE = /^-(Xms|Xmn|XX:(InitialHeap|MinHeap|SoftMaxHeap|New|MaxNew)Size=)/;

/** The changes to an environment that take its collector and heap sizes out. Other options, such as properties, stay. */
export function environmentForJvm(env: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  const isKept = (option: string): boolean =>
    ![OTHER_COLLECTOR, HEAP_SIZE].some((pattern) => pattern.test(option.replaceAll(/["']/g, "")));
  const keptOf = (name: string): string | undefined =>
    env[name]?.match(OPTION)?.filter(isKept).join(" ") || undefined;
  return Object.fromEntries(VARIABLES.map((name) => [name, keptOf(name)]));
}

/** A harness's `jvmOptions`, as they can follow those of the kit. A collector among them replaces the kit's. */
export function jvmOptionsWithGcOverride(options: readonly string[]): readonly string[] {
  return options.some((option) => OTHER_COLLECTOR.test(option)) ? ["-XX:-UseSerialGC", ...options] : options;
}
