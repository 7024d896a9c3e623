package muchado;

import java.lang.reflect.Field;

/**
 * Where a dump has met a value.
 *
 * @param above null for a root, whose part is its name
 * @param part a field, an index, or a name
 */
record Place(Place above, Object part) {
  /** As in {@code log.entries[2].term}. */
  String path() {
    String start = above == null ? "" : above.path();
    if (part instanceof Integer) return start + "[" + part + "]";
    String name = part instanceof Field field ? field.getName() : part.toString();
    return start.isEmpty() ? name : start + "." + name;
  }

  /** The nearest field on the way here that an omission can name, or null. */
  String omissible() {
    if (part instanceof Field field && !Types.isOfJdk(field.getDeclaringClass()) && !field.getDeclaringClass().isHidden())
      return Types.nameOf(field);
    return above == null ? null : above.omissible();
  }
}
