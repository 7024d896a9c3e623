package muchado;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What passes between Muchado and one node. It is no part of the node's state. */
final class Link {
  /** A copy, to which a node adds while it starts. */
  final Map<Object, Object> stored;
  final Map<?, ?> settings;
  final Encoder encoder = new Encoder();
  final List<Map<String, Object>> effects = new ArrayList<>();
  /** The points of the fault "fail" that this input has passed. */
  final List<String> points = new ArrayList<>();
  boolean hasStarted;

  private final Class<?> messageType;
  /** False while earlier inputs are replayed, whose effects are known already. */
  private boolean isLast;
  /** The point at which a write of this input fails, or null. */
  private Object failing;

  Link(Map<?, ?> stored, Map<?, ?> settings, Class<?> messageType) {
    this.stored = new HashMap<>(stored);
    this.settings = settings;
    this.messageType = messageType;
  }

  void beginInput(Map<?, ?> input, boolean isLast) {
    this.isLast = isLast;
    failing = input.get("fault") instanceof Map<?, ?> fault && "fail".equals(fault.get("kind")) ? fault.get("point") : null;
    points.clear();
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

  void store(Map<String, ?> values, boolean isUnsynced) {
    boolean records = records();
    if (values.isEmpty() || (hasStarted && !records)) return;
    Map<String, Object> encoded = new LinkedHashMap<>();
    values.forEach((key, value) -> encoded.put(key, encoder.stored(value)));
    if (!hasStarted) stored.putAll((Map<?, ?>) Json.parse(Json.print(encoded)));
    if (!records) return;
    Map<String, Object> effect = add("kind", "store", "values", encoded);
    if (isUnsynced) effect.put("unsynced", true);
  }

  /** Passes a point, and tells whether the write there must fail. A name that comes again gets a number, as in "log #2". */
  boolean fails(String name) {
    Failures.requireOwnThread();
    String point = name;
    for (int visit = 2; points.contains(point); visit++) point = name + " #" + visit;
    points.add(point);
    return point.equals(failing);
  }

  Map<String, Object> add(Object... namesAndValues) {
    Map<String, Object> effect = Json.object(namesAndValues);
    effects.add(effect);
    return effect;
  }
}
