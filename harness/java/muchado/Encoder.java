package muchado;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;

/** Writes objects as JSON from which {@link Decoder} makes copies. A value names its class unless its place tells it. */
final class Encoder {
  /** The key of a value that has no fields, beside its class. */
  static final String VALUE = "value";

  private static final int MAX_DEPTH = 200;
  /** JSON reads these back by itself. */
  private static final List<Class<?>> NATIVE = List.of(String.class, Boolean.class, Integer.class, ArrayList.class);
  /** By the name of a constant, the first enum that has been shown with it. */
  private static final Map<String, Class<?>> FIRST_ENUMS = new LinkedHashMap<>();

  /** What the JSON so far lacks. */
  final Set<String> lost = new TreeSet<>();

  private int depth;

  Object encode(Object value, Type declared) {
    if (value == null) return null;
    if (++depth > MAX_DEPTH)
      throw Failures.misuse("a " + value.getClass().getName() + " leads back to itself, and cannot travel as JSON");
    Class<?> expected = Types.classOf(declared);
    Class<?> type = expected == EnumSet.class ? expected : classOfCopy(value);
    Object content = contentOf(value, declared);
    depth--;
    if (type == expected || NATIVE.contains(type)) return content;
    Map<String, Object> named = Json.object(Json.CLASS, type.getName());
    if (content instanceof Map<?, ?> fields) fields.forEach((key, field) -> named.put((String) key, field));
    else named.put(VALUE, content);
    return named;
  }

  /** The node names the class of a number when it loads it. */
  Object stored(Object value) {
    return encode(value, value instanceof Number ? value.getClass() : Object.class);
  }

  /** An answer or an observation, which only Muchado reads. */
  Object shown(Object value) {
    if (value instanceof Collection<?> items) {
      noteOwnFields(items);
      return items.stream().map(this::shown).toList();
    }
    if (value instanceof Object[] items) return shown(Arrays.asList(items));
    if (value instanceof Enum<?> constant) return shownName(constant);
    if (!(value instanceof Map<?, ?> map && map.keySet().stream().allMatch(String.class::isInstance)))
      return stored(value);
    noteOwnFields(map);
    Map<String, Object> object = new LinkedHashMap<>();
    map.forEach((key, field) -> object.put((String) key, shown(field)));
    return object;
  }

  /** Takes a collection or a map that is shown as its items. */
  private void noteOwnFields(Object value) {
    if (Types.isOfJdk(value.getClass())) return;
    for (Field field : Types.fieldsOf(value.getClass()))
      if (!field.isSynthetic() && !Types.isOfJdk(field.getDeclaringClass())) noteLost(field);
  }

  private String shownName(Enum<?> constant) {
    Class<?> type = constant.getDeclaringClass();
    Class<?> first = FIRST_ENUMS.computeIfAbsent(constant.name(), name -> type);
    if (first != type) List.of(first, type).forEach(this::noteLost);
    return constant.name();
  }

  /** Takes a collection, a map or an array, whose copy is made from its items alone. */
  private void noteLostTraits(Object value) {
    if (classOfCopy(value) != value.getClass()) lost.add("that a collection is unmodifiable or a view");
    if (value instanceof BlockingQueue<?> queue && queue.remainingCapacity() < Integer.MAX_VALUE - queue.size())
      lost.add("the capacity of a queue");
    if (value instanceof LinkedHashMap) {
      Field order = Types.fieldsByKey(LinkedHashMap.class).get("accessOrder");
      if ((Boolean) Types.read(order, value)) noteLost(order);
    }
  }

  private void noteLost(Class<?> type) {
    lost.add("the class " + ClassNames.brief(type.getName()));
  }

  private void noteLost(Field field) {
    lost.add(ClassNames.brief(field.getDeclaringClass().getName()) + "." + field.getName());
  }

  /** The JDK's views and unmodifiable collections arrive as ordinary ones with the same order. */
  private static Class<?> classOfCopy(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Enum<?> constant) return constant.getDeclaringClass();
    if (!Types.isOfJdk(type) || Modifier.isPublic(type.getModifiers())) return type;
    if (value instanceof Map) return LinkedHashMap.class;
    if (value instanceof Set) return LinkedHashSet.class;
    return value instanceof Collection ? ArrayList.class : type;
  }

  private Object contentOf(Object value, Type declared) {
    Class<?> type = value.getClass();
    if (value instanceof String || value instanceof Boolean) return value;
    if (value instanceof Integer || value instanceof Long || value instanceof BigInteger) return value;
    if (value instanceof Short || value instanceof Byte) return value;
    if (value instanceof Double || value instanceof Float) return fractionOf(((Number) value).doubleValue());
    if (value instanceof Character) return value.toString();
    if (value instanceof Enum<?> constant) return constant.name();
    if (value instanceof byte[] bytes) return HexFormat.of().formatHex(bytes);
    if (type.isHidden()) throw Failures.misuse("a lambda cannot travel as JSON");
    if (type.isArray() || (Types.isOfJdk(type) && (value instanceof Collection || value instanceof Map)))
      return itemsOf(value, declared);
    return fieldsOf(value);
  }

  /** JSON has no NaN or infinity, and Muchado would read -0.0 as 0. */
  private static Object fractionOf(double number) {
    if (!Double.isFinite(number) || Double.compare(number, -0.0) == 0) return Double.toString(number);
    if (number == (int) number) return (int) number;
    return number;
  }

  private List<Object> itemsOf(Object value, Type declared) {
    if (hasComparator(value)) throw Failures.misuse("a collection with a comparator cannot travel as JSON");
    noteLostTraits(value);
    List<Object> items = new ArrayList<>();
    Type first = Types.argumentOf(declared, 0);
    Type second = Types.argumentOf(declared, 1);
    if (value instanceof Map<?, ?> map)
      map.forEach((key, item) -> items.add(Arrays.asList(encode(key, first), encode(item, second))));
    else if (value instanceof Collection<?> collection) collection.forEach(item -> items.add(encode(item, first)));
    else
      for (int i = 0; i < Array.getLength(value); i++)
        items.add(encode(Array.get(value, i), value.getClass().getComponentType()));
    return items;
  }

  private static boolean hasComparator(Object value) {
    return (value instanceof SortedSet<?> set && set.comparator() != null)
        || (value instanceof SortedMap<?, ?> map && map.comparator() != null)
        || (value instanceof PriorityQueue<?> queue && queue.comparator() != null);
  }

  private Map<String, Object> fieldsOf(Object value) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (Map.Entry<String, Field> keyed : Types.fieldsByKey(value.getClass()).entrySet()) {
      Field field = keyed.getValue();
      Object held = Types.read(field, value);
      if (held == null) continue;
      // The JDK marks fields as transient that it serializes in another way.
      if (Modifier.isTransient(field.getModifiers()) && !Types.isOfJdk(field.getDeclaringClass())) noteLost(field);
      else object.put(keyed.getKey(), encode(held, field.getGenericType()));
    }
    return object;
  }
}
