package muchado;

import java.util.ArrayList;
import java.util.List;

/** The layouts of the classes that dumps have met, under one set of omissions. */
final class Layouts extends ClassValue<Layout> {
  final Omissions omissions;
  final List<Layout> known = new ArrayList<>();

  Layouts(Omissions omissions) {
    this.omissions = omissions;
  }

  @Override
  protected Layout computeValue(Class<?> type) {
    Layout layout = new Layout(type, known.size(), omissions);
    known.add(layout);
    return layout;
  }
}
