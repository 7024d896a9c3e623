/** Computes the digest that version 0.2.0 gave to a harness. It covered the kit, so that kit's digest and options are frozen here. */

import { digestOfBuildInputs } from "../process/toolchain.ts";
import type { JavaHarnessInputs } from "./harness-digest.ts";

export function formerJavaHarnessDigest(parts: JavaHarnessInputs): string {
  const { folder, sources, given, published, main, jvmOptions, replace } = parts;
  const jars = [...given, ...published].map(({ digest }) => digest);
  return digestOfBuildInputs(folder, sources, [KIT_DIGEST, jars, [KIT_OPTIONS, jvmOptions, main], replace]);
}

const KIT_DIGEST = "5f2169f9603f15aaa43ab846f5c7cfaa3177a51d685fcae71b717fa6e09195b5";

const KIT_OPTIONS = `# What a harness needs of the JVM: java @jvm.options …

# The packages of the JDK whose objects a dump can read.
--add-opens=java.base/java.io=ALL-UNNAMED
--add-opens=java.base/java.lang=ALL-UNNAMED
--add-opens=java.base/java.math=ALL-UNNAMED
--add-opens=java.base/java.net=ALL-UNNAMED
--add-opens=java.base/java.nio=ALL-UNNAMED
--add-opens=java.base/java.time=ALL-UNNAMED
--add-opens=java.base/java.util=ALL-UNNAMED
--add-opens=java.base/java.util.concurrent=ALL-UNNAMED
--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED
--add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED
--add-opens=java.base/java.util.function=ALL-UNNAMED

# For Internals.java.
--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
--add-opens=java.base/jdk.internal.reflect=ALL-UNNAMED

# Every identity hash code is 1, so a HashMap of enums or plain objects has the same order in every run.
-XX:+UnlockExperimentalVMOptions
-XX:hashCode=2

# Set.of and Map.of draw their order as the JVM starts. The kit replaces it, which compiled code would not notice.
-XX:CompileCommand=quiet
-XX:CompileCommand=exclude,java.util.ImmutableCollections$Set*::*
-XX:CompileCommand=exclude,java.util.ImmutableCollections$MapN$*::*

# Stdout belongs to the protocol.
-XX:+UnlockDiagnosticVMOptions
-XX:+DisplayVMOutputToStderr
-Xlog:disable
-Xlog:all=warning:stderr

# Each of Muchado's threads has a JVM, whose calls are short and come one at a time.
-XX:+UseSerialGC
-XX:TieredStopAtLevel=1
-XX:-UsePerfData
-Xmx1g
-Xss8m

-enableassertions
`;
