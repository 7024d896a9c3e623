package muchado;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The types and fields that a harness leaves out of its dumps. */
final class Omissions {
  private final List<Class<?>> types = new ArrayList<>(List.of(Link.class));
  private final Set<String> fields =
      new HashSet<>(Set.of("muchado.Scheduler$Task.delayNanos", "muchado.Scheduler$Task.periodNanos"));

  Omissions(List<String> names) {
    for (String name : names) {
      Class<?> type = classNamed(name);
      if (type != null) types.add(type);
      else fields.add(requireField(name));
    }
  }

  boolean has(Class<?> type) {
    return types.stream().anyMatch(omitted -> omitted.isAssignableFrom(type));
  }

  boolean has(Field field) {
    return fields.contains(Types.nameOf(field)) || has(field.getType());
  }

  private static String requireField(String name) {
    int dot = name.lastIndexOf('.');
    Class<?> owner = dot < 0 ? null : classNamed(name.substring(0, dot));
    String refusal = "the omission \"" + name + "\" matches nothing: ";
    if (owner == null) throw Failures.misuse(refusal + "write a class in full, as a.b.Outer$Inner, or a field of it");
    List<String> known = Arrays.stream(owner.getDeclaredFields()).map(Field::getName).toList();
    if (!known.contains(name.substring(dot + 1))) throw Failures.misuse(refusal + "the class declares " + known);
    return name;
  }

  private static Class<?> classNamed(String name) {
    try {
      return Class.forName(name, false, Omissions.class.getClassLoader());
    } catch (ClassNotFoundException missing) {
      return null;
    }
  }
}
