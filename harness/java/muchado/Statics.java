package muchado;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;

/**
 * Watches the static fields of the classes that dumps have met. All nodes of a JVM share them, so one that changes
 * would let a node know of earlier calls. This is a test, and the verdict still assumes it.
 */
final class Statics {
  /** The first calls are all followed by a test, and then one in so many. */
  private static final int STRIDE = 64;

  private final Map<String, String> digests = new HashMap<>();
  /** Apart from those of the dumps, whose classes alone are watched. */
  private Layouts own;

  private long calls;

  void requireUnchanged(Layouts layouts) {
    if (++calls > STRIDE && calls % STRIDE != 0) return;
    if (own == null) own = new Layouts(layouts.omissions);
    for (Layout layout : layouts.known) for (Field field : layout.statics) requireUnchanged(field);
  }

  private void requireUnchanged(Field field) {
    // A logger leads to all other loggers, which come as classes are loaded.
    if (field.getType().getName().endsWith("Logger")) return;
    String name = Types.nameOf(field);
    String now = digestOf(field);
    if (!digests.computeIfAbsent(name, first -> now).equals(now))
      throw Failures.misuse(
          "a static field has changed, and all nodes share it. If it has no influence on them, omit \"" + name + "\"");
  }

  private String digestOf(Field field) {
    Digest digest = new Digest(own);
    digest.walk(field.getName(), Types.read(field, null));
    // What leads to threads or files may change by itself.
    return digest.gap == null ? digest.finish() : "unreadable";
  }
}
