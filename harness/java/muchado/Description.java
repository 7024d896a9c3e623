package muchado;

/** A dump as lines of {@code path = value}, from which Muchado's messages take the names of fields. */
final class Description extends Dump {
  final StringBuilder lines = new StringBuilder();

  Description(Layouts layouts) {
    super(layouts);
  }

  @Override
  void object(Place place, Layout layout) {
    lines.append(place.path() + " (type) = " + ClassNames.readable(layout.type) + "\n");
  }

  @Override
  void endOfParts() {}

  @Override
  void text(Place place, Layout layout, String text) {
    mark(place, layout.type == String.class ? Json.print(text) : text);
  }

  @Override
  void again(Place place, Layout layout, int number, Place first) {
    mark(place, "the same as " + first.path());
  }

  @Override
  void mark(Place place, String fact) {
    lines.append(place.path() + " = " + fact + "\n");
  }

  @Override
  void unreadable(Place place, Layout layout) {
    mark(place, "a " + layout.type.getName());
  }
}
