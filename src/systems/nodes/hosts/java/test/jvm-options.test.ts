import { expect, test } from "vitest";
import { environmentForJvm, jvmOptionsWithGcOverride } from "../jvm-options.ts";

test.for(["JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS"])(
  "the variable %s loses its collector and the sizes that contradict a small heap",
  (name) => {
    const kept = `-Xmx4g -Dnote="a  -Xms2g" -XX:+UseCompressedOops`;
    const given = `-XX:+UseG1GC  -Xms2g ${kept} '-XX:+UseZGC'\n-XX:InitialHeapSize=2g -Xmn2g`;
    expect(environmentForJvm({ [name]: given })).toEqual({ [name]: kept });
    expect(environmentForJvm({ [name]: "-Xms2g" })).toHaveProperty(name, undefined);
  },
);

test("a garbage collector in a harness's JVM options replaces the default SerialGC", () => {
  expect(jvmOptionsWithGcOverride(["-XX:+UseG1GC"])).toEqual(["-XX:-UseSerialGC", "-XX:+UseG1GC"]);
  expect(jvmOptionsWithGcOverride(["-Xmx2g"])).toEqual(["-Xmx2g"]);
});
