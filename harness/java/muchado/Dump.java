package muchado;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * A walk through all that can be reached from a node. Its subclasses write down what it meets. It goes breadth first,
 * so each object is met by a shortest path.
 */
abstract class Dump {
  /**
   * An object whose parts are still to be visited.
   *
   * @param holder of the nearest object on the way, or this one, that is not the JDK's
   */
  private record Open(Object value, Layout layout, Layout holder, Place place) {}

  private final Layouts layouts;
  private final Queue<Open> open = new ArrayDeque<>();
  /** The objects met so far, by the index of their layout. All have one hash code, so a hash table would not help. */
  private final List<List<Open>> met = new ArrayList<>();

  Dump(Layouts layouts) {
    this.layouts = layouts;
  }

  /** A new object. Its parts come once those of all earlier objects have, and then {@link #endOfParts}. */
  abstract void object(Place place, Layout layout);

  abstract void endOfParts();

  abstract void text(Place place, Layout layout, String text);

  /** The object was met before, as the one of its class with this number. */
  abstract void again(Place place, Layout layout, int number, Place first);

  /** A fact such as "null". */
  abstract void mark(Place place, String fact);

  /** An object whose state reflection cannot read. */
  abstract void unreadable(Place place, Layout layout);

  final void walk(String name, Object root) {
    meet(root, null, new Place(null, name));
    for (; !open.isEmpty(); endOfParts()) visitParts(open.remove());
  }

  private void meet(Object value, Layout holder, Place place) {
    if (value == null || value == Failures.ownThread) {
      mark(place, value == null ? "null" : "the node's thread");
      return;
    }
    Layout layout = layouts.get(value.getClass());
    switch (layout.kind) {
      case OMITTED -> mark(place, "omitted");
      case UNREADABLE -> unreadable(place, layout);
      case TEXT -> text(place, layout, textOf(value));
      default -> meetObject(value, layout, holder, place);
    }
  }

  private void meetObject(Object value, Layout layout, Layout holder, Place place) {
    Open one = new Open(value, layout, layout.isOfJdk ? holder : layout, place);
    // A record is known by its fields alone.
    if (!layout.isRecord) {
      if (!isNew(one)) return;
      String constant = layout.constantFor(value);
      if (constant == null && holder != null) constant = holder.constantFor(value);
      if (constant != null) mark(place, "the constant " + constant);
    }
    object(place, layout);
    open.add(one);
  }

  private boolean isNew(Open one) {
    while (met.size() <= one.layout.index) met.add(new ArrayList<>());
    List<Open> ofClass = met.get(one.layout.index);
    for (int i = 0; i < ofClass.size(); i++) {
      if (ofClass.get(i).value != one.value) continue;
      again(one.place, one.layout, i, ofClass.get(i).place);
      return false;
    }
    return ofClass.add(one);
  }

  private void visitParts(Open one) {
    switch (one.layout.kind) {
      case ARRAY -> visitArray(one);
      case SEQUENCE -> visitItems(one, (Collection<?>) one.value);
      case SORTED_MAP -> visitEntries(one, (SortedMap<?, ?>) one.value);
      default -> {
        if (one.layout.isSubList) part(one, "(stale)", isStale((List<?>) one.value));
        for (Field field : one.layout.fields) part(one, field, Types.read(field, one.value));
      }
    }
  }

  private void visitArray(Open array) {
    if (array.value instanceof byte[] bytes) part(array, "bytes", HexFormat.of().formatHex(bytes));
    else if (array.value instanceof Object[] items) visitItems(array, Arrays.asList(items));
    else {
      List<Object> items = new ArrayList<>();
      for (int i = 0; i < Array.getLength(array.value); i++) items.add(Array.get(array.value, i));
      visitItems(array, items);
    }
  }

  /** Tables and ring buffers are mostly null, so only the other items are written, each with its index. */
  private void visitItems(Open owner, Collection<?> items) {
    part(owner, "length", items.size());
    int index = 0;
    for (Object item : items) {
      if (item != null) part(owner, index, item);
      index++;
    }
  }

  private void visitEntries(Open owner, SortedMap<?, ?> map) {
    part(owner, "comparator", map.comparator());
    List<Object> keysAndValues = new ArrayList<>();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      keysAndValues.add(entry.getKey());
      keysAndValues.add(entry.getValue());
    }
    visitItems(owner, keysAndValues);
  }

  private void part(Open owner, Object name, Object value) {
    meet(value, owner.holder, new Place(owner.place, name));
  }

  private static String textOf(Object value) {
    if (value instanceof Class<?> type) return String.valueOf(ClassNames.exact(type));
    if (value instanceof Pattern pattern) return pattern.flags() + " " + pattern;
    return value instanceof Enum<?> constant ? constant.name() : value.toString();
  }

  private static boolean isStale(List<?> subList) {
    try {
      subList.size();
      return false;
    } catch (ConcurrentModificationException stale) {
      return true;
    }
  }
}
