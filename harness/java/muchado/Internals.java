package muchado;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** All that the kit needs of the JDK's internals, which {@code jvm.options} opens. */
final class Internals {
  /** A field or method that a class refers to. */
  record Member(String owner, String name, String descriptor) {}

  private static final Object UNSAFE;
  private static final Method ALLOCATE;

  static {
    try {
      UNSAFE = Class.forName("jdk.internal.misc.Unsafe").getMethod("getUnsafe").invoke(null);
      ALLOCATE = UNSAFE.getClass().getMethod("allocateInstance", Class.class);
    } catch (ReflectiveOperationException why) {
      throw unsupported(why);
    }
  }

  private Internals() {}

  /** An instance whose constructor has not run. */
  static Object allocate(Class<?> type) throws ReflectiveOperationException {
    return ALLOCATE.invoke(UNSAFE, type);
  }

  /** {@code Set.of} and {@code Map.of} would list their items in another order in each JVM. */
  static void fixOrderOfImmutableSets() {
    try {
      Class<?> collections = Class.forName("java.util.ImmutableCollections");
      overwrite(collections.getDeclaredField("SALT32L"), "putLong", 0L);
      overwrite(collections.getDeclaredField("REVERSE"), "putBoolean", false);
    } catch (ReflectiveOperationException why) {
      throw unsupported(why);
    }
  }

  /** Tells of each new wrapper of another exception. Only the class in {@code harness/java-base} can do that. */
  static void onWrapping(Consumer<CompletionException> listener) {
    try {
      Field field = CompletionException.class.getDeclaredField("onWrapping");
      field.setAccessible(true);
      field.set(null, listener);
    } catch (ReflectiveOperationException why) {
      throw unsupported(why);
    }
  }

  /** From the constant pool of a class. */
  static List<Member> membersUsedBy(Class<?> type) {
    try {
      Method getPool = Class.class.getDeclaredMethod("getConstantPool");
      getPool.setAccessible(true);
      Object pool = getPool.invoke(type);
      Method memberAt = pool.getClass().getMethod("getMemberRefInfoAt", int.class);
      int size = (int) pool.getClass().getMethod("getSize").invoke(pool);
      List<Member> members = new ArrayList<>();
      for (int i = 1; i < size; i++) {
        try {
          String[] parts = (String[]) memberAt.invoke(pool, i);
          members.add(new Member(parts[0].replace('/', '.'), parts[1], parts[2]));
        } catch (InvocationTargetException notAMember) {
          // The pool also has names, classes and numbers.
        }
      }
      return members;
    } catch (ReflectiveOperationException why) {
      throw unsupported(why);
    }
  }

  private static void overwrite(Field constant, String put, Object value) throws ReflectiveOperationException {
    Class<?> unsafe = UNSAFE.getClass();
    Object base = unsafe.getMethod("staticFieldBase", Field.class).invoke(UNSAFE, constant);
    Object offset = unsafe.getMethod("staticFieldOffset", Field.class).invoke(UNSAFE, constant);
    unsafe.getMethod(put, Object.class, long.class, constant.getType()).invoke(UNSAFE, base, offset, value);
  }

  private static RuntimeException unsupported(Exception why) {
    return Failures.misuse("the kit needs an OpenJDK from 25 on, started by javaProgram: " + why);
  }
}
