package muchado;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes objects from what {@link Encoder} has written, and from the plain JSON of requests and settings. */
final class Decoder {
  private Decoder() {}

  @SuppressWarnings("unchecked")
  static <Value> Value decode(Object json, Class<Value> type) {
    try {
      Object value = read(json, type);
      return (Value) Types.classOf(type).cast(value);
    } catch (ReflectiveOperationException | ClassCastException | IllegalArgumentException | ArithmeticException why) {
      Throwable cause = why instanceof InvocationTargetException ? why.getCause() : why;
      throw Failures.misuse("%.200s cannot be read into a %s: %s".formatted(Json.print(json), type.getName(), cause));
    }
  }

  private static Object read(Object json, Type declared) throws ReflectiveOperationException {
    if (json == null) return null;
    if (!(json instanceof Map<?, ?> object && object.get(Json.CLASS) instanceof String name))
      return read(json, Types.classOf(declared), declared);
    Class<?> type = Class.forName(name);
    return read(hasFields(type) ? json : object.get(Encoder.VALUE), type, declared);
  }

  private static Object read(Object json, Class<?> type, Type declared) throws ReflectiveOperationException {
    if (json instanceof List<?> items) return type.isArray() ? arrayOf(items, type) : collectionOf(items, type, declared);
    if (json instanceof Map<?, ?> object) {
      if (type.isAssignableFrom(LinkedHashMap.class)) return mapOf(object, declared);
      return type.isRecord() ? recordOf(object, type) : objectOf(object, type);
    }
    if (type.isInstance(json)) return json;
    if (type == Double.class) return Double.valueOf(json.toString());
    if (type == Float.class) return Float.valueOf(json.toString());
    if (json instanceof Number) return wholeOf(new BigDecimal(json.toString()), type);
    if (type == Character.class) return ((String) json).charAt(0);
    if (type == byte[].class) return HexFormat.of().parseHex((String) json);
    if (type.isEnum())
      for (Object constant : type.getEnumConstants()) if (((Enum<?>) constant).name().equals(json)) return constant;
    throw new IllegalArgumentException(json + " is no " + type.getName());
  }

  private static boolean hasFields(Class<?> type) {
    if (type.isEnum() || type.isArray()) return false;
    if (!Types.isOfJdk(type)) return true;
    boolean isScalar = type.getPackageName().equals("java.lang") && Comparable.class.isAssignableFrom(type);
    boolean hasItems = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
    return !isScalar && !hasItems && type != BigInteger.class;
  }

  private static Object wholeOf(BigDecimal number, Class<?> type) {
    if (type == Long.class) return number.longValueExact();
    if (type == Integer.class) return number.intValueExact();
    if (type == Short.class) return number.shortValueExact();
    if (type == Byte.class) return number.byteValueExact();
    if (type == BigInteger.class) return number.toBigIntegerExact();
    throw new IllegalArgumentException(number + " is no " + type.getName());
  }

  private static Object arrayOf(List<?> items, Class<?> type) throws ReflectiveOperationException {
    Object array = Array.newInstance(type.getComponentType(), items.size());
    for (int i = 0; i < items.size(); i++) Array.set(array, i, read(items.get(i), type.getComponentType()));
    return array;
  }

  @SuppressWarnings("unchecked")
  private static Object collectionOf(List<?> items, Class<?> type, Type declared) throws ReflectiveOperationException {
    if (type == EnumMap.class) return enumMapOf((Map<?, ?>) collectionOf(items, LinkedHashMap.class, declared), declared);
    if (type == EnumSet.class) return enumSetOf((List<?>) collectionOf(items, ArrayList.class, declared), declared);
    Object made;
    if (type.isAssignableFrom(ArrayList.class)) made = new ArrayList<>();
    else made = type == Set.class ? new LinkedHashSet<>() : type.getConstructor().newInstance();
    Type first = Types.argumentOf(declared, 0);
    for (Object item : items) {
      if (made instanceof Map && item instanceof List<?> pair)
        ((Map<Object, Object>) made).put(read(pair.get(0), first), read(pair.get(1), Types.argumentOf(declared, 1)));
      else ((Collection<Object>) made).add(read(item, first));
    }
    return made;
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static Object enumMapOf(Map<?, ?> entries, Type declared) {
    Class<?> keys = Types.classOf(Types.argumentOf(declared, 0));
    return entries.isEmpty() && keys.isEnum() ? new EnumMap(keys) : new EnumMap(entries);
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static Object enumSetOf(List<?> items, Type declared) {
    Class<?> type = Types.classOf(Types.argumentOf(declared, 0));
    return items.isEmpty() && type.isEnum() ? EnumSet.noneOf((Class) type) : EnumSet.copyOf((Collection) items);
  }

  private static Object mapOf(Map<?, ?> object, Type declared) throws ReflectiveOperationException {
    Map<Object, Object> map = new LinkedHashMap<>();
    Class<?> keys = Types.classOf(Types.argumentOf(declared, 0));
    for (Map.Entry<?, ?> field : object.entrySet()) {
      // JSON writes every key as a text.
      Object key = Number.class.isAssignableFrom(keys) ? new BigDecimal((String) field.getKey()) : field.getKey();
      map.put(read(key, keys), read(field.getValue(), Types.argumentOf(declared, 1)));
    }
    return map;
  }

  /** Reflection cannot set the fields of a record. */
  private static Object recordOf(Map<?, ?> object, Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      String name = components[i].getName();
      types[i] = components[i].getType();
      values[i] = read(object.get(name), components[i].getGenericType());
      if (values[i] == null && types[i].isPrimitive()) throw new NoSuchFieldException(name);
    }
    Constructor<?> constructor = type.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }

  private static Object objectOf(Map<?, ?> object, Class<?> type) throws ReflectiveOperationException {
    Object made = Internals.allocate(type);
    for (Map.Entry<?, ?> given : object.entrySet()) {
      if (given.getKey().equals(Json.CLASS)) continue;
      Field field = Types.fieldsByKey(type).get(given.getKey());
      if (field == null) throw new NoSuchFieldException((String) given.getKey());
      field.set(made, read(given.getValue(), field.getGenericType()));
    }
    return made;
  }
}
