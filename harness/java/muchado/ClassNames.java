package muchado;

import java.util.List;

/** Names of classes that are the same in every JVM. That of a lambda has an address, so its method stands for it. */
final class ClassNames {
  private static final ClassValue<String> READABLE =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          List<Internals.Member> calls = type.isHidden() ? callsOf(type) : List.of();
          if (calls.isEmpty()) return brief(type.getName());
          // The others unbox its arguments or box its result.
          Internals.Member body = calls.stream().filter(call -> !isBoxing(call)).findFirst().orElse(calls.get(0));
          return brief(body.owner()) + "." + body.name().replaceAll("^lambda\\$|(\\$lambda)?[$-]\\d+$", "");
        }
      };

  private ClassNames() {}

  /** It tells any two classes apart that can behave differently. Null if there is no such name. */
  static String exact(Class<?> type) {
    if (!type.isHidden()) return type.getName();
    List<Internals.Member> calls = callsOf(type);
    boolean isOpaque = calls.isEmpty() || calls.stream().anyMatch(call -> call.owner().startsWith("java.lang.invoke."));
    if (isOpaque) return null;
    StringBuilder name = new StringBuilder();
    for (Class<?> implemented : type.getInterfaces()) name.append(implemented.getName()).append(' ');
    for (Internals.Member call : calls) name.append(call.owner() + "." + call.name() + call.descriptor());
    return name.toString();
  }

  /** Without its package. A lambda is named after its method, as in {@code Server.start}. */
  static String readable(Class<?> type) {
    return READABLE.get(type);
  }

  static String brief(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  /** What the class of a lambda uses, apart from what makes and serializes it. */
  private static List<Internals.Member> callsOf(Class<?> lambda) {
    return Internals.membersUsedBy(lambda).stream()
        .filter(member -> !member.owner().contains("$$Lambda") && !member.owner().endsWith(".SerializedLambda"))
        .filter(member -> !(member.owner().equals("java.lang.Object") && member.name().equals("<init>")))
        .toList();
  }

  private static boolean isBoxing(Internals.Member call) {
    return call.owner().startsWith("java.lang.") && call.name().matches("valueOf|[a-z]+Value");
  }
}
