package muchado;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What passes between Muchado and one node. It is no part of the node's state. */
final class Link {
  /** A copy, to which a node adds while it starts. */
  final Map<Object, Object> stored;
  final Map<?, ?> settings;
  final Encoder encoder = new Encoder();
  final List<Map<String, Object>> effects = new ArrayList<>();
  boolean hasStarted;

  private final Class<?> messageType;
  /** False while earlier inputs are replayed, whose effects are known already. */
  private boolean isLast;

  Link(Map<?, ?> stored, Map<?, ?> settings, Class<?> messageType) {
    this.stored = new HashMap<>(stored);
    this.settings = settings;
    this.messageType = messageType;
  }

  void beginInput(boolean isLast) {
    this.isLast = isLast;
    effects.clear();
    encoder.lost.clear();
  }

  /** Whether an effect that happens now belongs in the reply. */
  boolean records() {
    Failures.requireOwnThread();
    return isLast;
  }

  void send(int to, Object message, boolean canFail) {
    if (!messageType.isInstance(message))
      throw Failures.misuse("the node sends " + message + ", which is no " + messageType.getName());
    Map<String, Object> effect = add("kind", "send", "to", to, "message", encoder.encode(message, messageType));
    if (canFail) effect.put("canFail", true);
  }

  Map<String, Object> add(Object... namesAndValues) {
    Map<String, Object> effect = Json.object(namesAndValues);
    effects.add(effect);
    return effect;
  }
}
