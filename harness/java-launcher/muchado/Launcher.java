package muchado;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * Sends {@code System.out} to stderr before any class of the harness loads, and then runs its main
 * class. A logger in a static field keeps the stream that it finds, and stdout belongs to the
 * protocol.
 */
final class Launcher {
  private Launcher() {}

  /** The only argument names the main class of the harness. */
  public static void main(String[] arguments) throws Throwable {
    System.setOut(System.err);
    try {
      run(Class.forName(arguments[0].replace('/', '.'), false, Launcher.class.getClassLoader()));
    } catch (InvocationTargetException wrapper) {
      throw wrapper.getCause();
    } catch (ClassNotFoundException missing) {
      refuse("the class path lacks the main class " + arguments[0]);
    }
  }

  /** A {@code main} need not be static or have a parameter. */
  private static void run(Class<?> type) throws ReflectiveOperationException {
    Method main = mainOf(type, String[].class);
    if (main == null) main = mainOf(type);
    if (main == null) refuse(type.getName() + " has no method main");
    main.setAccessible(true);
    // An inherited method would not initialize the class itself.
    Class.forName(type.getName(), true, type.getClassLoader());
    Object receiver = Modifier.isStatic(main.getModifiers()) ? null : instanceOf(type);
    if (main.getParameterCount() == 0) main.invoke(receiver);
    else main.invoke(receiver, (Object) new String[0]);
  }

  /** The method that a class declares or inherits, or null. */
  private static Method mainOf(Class<?> type, Class<?>... parameters) {
    if (type == null) return null;
    try {
      return type.getDeclaredMethod("main", parameters);
    } catch (NoSuchMethodException absent) {
      return mainOf(type.getSuperclass(), parameters);
    }
  }

  private static Object instanceOf(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }

  private static void refuse(String reason) {
    System.err.println(reason);
    System.exit(1);
  }
}
