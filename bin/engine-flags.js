// Sets flags of the engine. They must be in force before the code that they are for is loaded.

const { setFlagsFromString } = require("node:v8");

// Histories are judged by code that is the same each time, and soon worth compiling: the engine's own measures suit it better.
if (process.argv[2] !== "linearize") {
  // The generated search loop inlines whole action bodies. More than this takes longer to compile than it saves; and what is not
  // called much more often than usual is not worth compiling either, since most searches last a second or two. Workers inherit it.
  setFlagsFromString("--max-inlined-bytecode-size=1000");
  // A proof spreads its time over thousands of functions, and searches little.
  setFlagsFromString(`--max-inlined-bytecode-size-cumulative=${process.argv[2] === "prove" ? 200 : 2000}`);
  // A new thread would otherwise collect its whole heap as soon as it has loaded the engine, and find almost no garbage.
  setFlagsFromString("--initial-old-space-size=64");
  // That comes too late for this thread. Each collection of young objects brings its first full one nearer, so let there be fewer.
  setFlagsFromString("--semi-space-growth-factor=4");
}
if (process.argv[2] === "prove") {
  // The solver's thread sets this. If that changed it, the engine's compiled code would no longer fit.
  setFlagsFromString("--wasm-tiering-budget=200000000");
  // A proof calls few of the solver's functions, and V8 still validates each before its first call.
  setFlagsFromString("--wasm-lazy-validation");
}
