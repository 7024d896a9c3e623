package muchado;

import java.io.File;
import java.io.FileDescriptor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/** How a dump reads the objects of one class. */
final class Layout {
  enum Kind {
    OMITTED,
    UNREADABLE,
    /** It never changes, and a text says all about it. */
    TEXT,
    ARRAY,
    /** A collection whose items say all about it. Others, such as a HashMap, have an order that their fields decide. */
    SEQUENCE,
    SORTED_MAP,
    FIELDS
  }

  /** An object in a static final field. Code can tell it from an equal one, as it does with sentinels. */
  record Constant(Object value, String name) {}

  private static final List<Class<?>> TEXTS =
      List.of(String.class, Boolean.class, Character.class, Byte.class, Short.class, Integer.class, Long.class,
          Float.class, Double.class, BigInteger.class, BigDecimal.class, Class.class, Charset.class, File.class,
          Locale.class, Pattern.class, URI.class, ZoneId.class);
  private static final List<Class<?>> SEQUENCES =
      List.of(ArrayList.class, ArrayDeque.class, ConcurrentLinkedQueue.class, ConcurrentLinkedDeque.class);
  /** Their state lies outside their fields, or in fields that reflection hides. */
  private static final List<Class<?>> OPAQUE =
      List.of(Thread.class, ThreadGroup.class, ThreadLocal.class, ClassLoader.class, Module.class, Process.class,
          FileDescriptor.class);
  /** Fields of the JDK that only count changes, keep a stack trace, or share out a lock among threads. */
  private static final List<String> BOOKKEEPING =
      List.of("modCount", "backtrace", "stackTrace", "depth", "readHolds", "cachedHoldCounter", "firstReader",
          "firstReaderHoldCount");
  /** Views that a map makes when it is first asked for them. */
  private static final List<String> VIEWS = List.of("keySet", "values", "entrySet", "navigableKeySet", "descendingMap");

  final Class<?> type;
  /** Its place in {@link Layouts#known}. */
  final int index;
  final String name;
  /** A digest of the name. */
  final byte[] tag;
  final Kind kind;
  final boolean isOfJdk;
  final boolean isRecord;
  /** It throws once its list has changed behind it, which only the counts of changes would show. */
  final boolean isSubList;
  final List<Field> fields = new ArrayList<>();
  /** Those of the class, its superclasses and the classes around it, apart from the JDK's. */
  final List<Field> statics = new ArrayList<>();
  final List<Constant> constants = new ArrayList<>();

  Layout(Class<?> type, int index, Omissions omissions) {
    this.type = type;
    this.index = index;
    name = ClassNames.exact(type);
    tag = Digest.tagOf(String.valueOf(name));
    isOfJdk = Types.isOfJdk(type);
    isRecord = type.isRecord();
    isSubList = isOfJdk && type.getName().endsWith("SubList");
    kind = omissions.has(type) ? Kind.OMITTED : findKind(omissions);
    if (kind == Kind.FIELDS) findStatics(omissions);
  }

  /** The name of the constant that is this very object, or null. */
  String constantFor(Object value) {
    for (Constant constant : constants) if (constant.value() == value) return constant.name();
    return null;
  }

  private Kind findKind(Omissions omissions) {
    if (type.isArray()) return Kind.ARRAY;
    if (isOfJdk && (isAmong(TEXTS) || Enum.class.isAssignableFrom(type))) return Kind.TEXT;
    if (SEQUENCES.contains(type)) return Kind.SEQUENCE;
    if (type == TreeMap.class || type == ConcurrentSkipListMap.class) return Kind.SORTED_MAP;
    if (name == null || isAmong(OPAQUE) || type.getName().startsWith("java.nio.Direct")) return Kind.UNREADABLE;
    for (Field field : Types.fieldsOf(type)) {
      if (omissions.has(field) || isBookkeeping(field)) continue;
      // Whether an iterator still works depends on a count of changes, or on a position that dumps leave out.
      boolean isOfIterator = isOfJdk && List.of("expectedModCount", "cursor").contains(field.getName());
      if (isOfIterator || !field.trySetAccessible()) return Kind.UNREADABLE;
      fields.add(field);
    }
    return Kind.FIELDS;
  }

  private boolean isAmong(List<Class<?>> types) {
    return types.stream().anyMatch(one -> one.isAssignableFrom(type));
  }

  private static boolean isBookkeeping(Field field) {
    Class<?> owner = field.getDeclaringClass();
    if (!Types.isOfJdk(owner)) return false;
    if (owner == Enum.class) return !field.getName().equals("name");
    boolean isView = Map.class.isAssignableFrom(owner) && VIEWS.contains(field.getName());
    return BOOKKEEPING.contains(field.getName()) || (isView && Modifier.isTransient(field.getModifiers()));
  }

  private void findStatics(Omissions omissions) {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) addStatics(owner, omissions);
    if (type.getNestHost() != type) addStatics(type.getNestHost(), omissions);
  }

  private void addStatics(Class<?> owner, Omissions omissions) {
    if (Types.isOfJdk(owner) || owner.getPackageName().equals("muchado")) return;
    for (Field field : Types.declaredIn(owner, true)) {
      if (field.isSynthetic() || field.isEnumConstant() || omissions.has(field) || !field.trySetAccessible()) continue;
      statics.add(field);
      if (Modifier.isFinal(field.getModifiers()) && !field.getType().isPrimitive())
        constants.add(new Constant(Types.read(field, null), Types.nameOf(field)));
    }
  }
}
