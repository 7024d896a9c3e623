package muchado;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What reflection tells of types. */
final class Types {
  private static final ClassValue<Map<String, Field>> FIELDS_BY_KEY =
      new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
          Map<String, Field> fields = new LinkedHashMap<>();
          for (Field field : fieldsOf(type)) {
            if (!field.trySetAccessible()) throw Failures.misuse("a " + type.getName() + " cannot travel as JSON");
            // A field can hide one of its superclass.
            fields.put(fields.containsKey(field.getName()) ? nameOf(field) : field.getName(), field);
          }
          return fields;
        }
      };

  private Types() {}

  /** The fields of an instance, in an order that does not depend on the JVM. */
  static List<Field> fieldsOf(Class<?> type) {
    if (type == null) return new ArrayList<>();
    List<Field> fields = fieldsOf(type.getSuperclass());
    fields.addAll(declaredIn(type, false));
    return fields;
  }

  static List<Field> declaredIn(Class<?> type, boolean isStatic) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> Modifier.isStatic(field.getModifiers()) == isStatic)
        .sorted(Comparator.comparing(Field::getName))
        .toList();
  }

  /** The fields of an instance by their keys in JSON. */
  static Map<String, Field> fieldsByKey(Class<?> type) {
    return FIELDS_BY_KEY.get(type);
  }

  /** As omissions name it. */
  static String nameOf(Field field) {
    return field.getDeclaringClass().getName() + "." + field.getName();
  }

  static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException denied) {
      throw Failures.misuse(nameOf(field) + " cannot be read");
    }
  }

  static boolean isOfJdk(Class<?> type) {
    return type.getModule().isNamed();
  }

  /** The class of a declared type: Integer for int, and Object for a variable. */
  static Class<?> classOf(Type type) {
    if (type instanceof ParameterizedType generic) return (Class<?>) generic.getRawType();
    if (!(type instanceof Class<?> plain)) return Object.class;
    return plain.isPrimitive() ? Array.get(Array.newInstance(plain, 1), 0).getClass() : plain;
  }

  /** The type of the items of one of the JDK's collections, or of the keys (0) or values (1) of its maps. */
  static Type argumentOf(Type type, int index) {
    if (!(type instanceof ParameterizedType generic) || !isOfJdk(classOf(type))) return Object.class;
    Type[] arguments = generic.getActualTypeArguments();
    return index < arguments.length ? arguments[index] : Object.class;
  }
}
