package java.util.concurrent;

import java.util.function.Consumer;

/**
 * Takes the place of the JDK's class in the JVM of a harness. A CompletableFuture catches what its stages throw, and
 * that it wraps it in one of these is the only sign.
 */
public class CompletionException extends RuntimeException {
  private static final long serialVersionUID = 7830266012832686185L;

  /** The kit sets it by reflection. */
  private static Consumer<CompletionException> onWrapping = wrapper -> {};

  protected CompletionException() {}

  protected CompletionException(String message) {
    super(message);
  }

  public CompletionException(String message, Throwable cause) {
    super(message, cause);
    if (cause != null) onWrapping.accept(this);
  }

  public CompletionException(Throwable cause) {
    this(cause == null ? null : cause.toString(), cause);
  }
}
