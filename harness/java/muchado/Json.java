package muchado;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** JSON as maps, lists, strings, numbers, booleans and null. It reads only what Muchado writes, which is valid. */
final class Json {
  /** The key under which an object names its class. No field can have this name. */
  static final String CLASS = "class";

  static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    return object;
  }

  static Object parse(String text) {
    return new Json(text).value();
  }

  static String print(Object value) {
    StringBuilder out = new StringBuilder();
    print(value, out);
    return out.toString();
  }

  /** For traces: {@code Vote{term: 1}}. */
  static String brief(Object value) {
    if (value instanceof List<?> items) return items.stream().map(Json::brief).toList().toString();
    if (!(value instanceof Map<?, ?> object)) return String.valueOf(value);
    String name = object.get(CLASS) instanceof String full ? ClassNames.brief(full) : "";
    StringJoiner fields = new StringJoiner(", ", name + "{", "}");
    object.forEach(
        (key, field) -> {
          if (!key.equals(CLASS)) fields.add(key + ": " + brief(field));
        });
    return fields.toString();
  }

  private static void print(Object value, StringBuilder out) {
    String separator = "";
    if (value instanceof String string) quote(string, out);
    else if (value instanceof List<?> items) {
      out.append('[');
      for (Object item : items) {
        print(item, out.append(separator));
        separator = ",";
      }
      out.append(']');
    } else if (value instanceof Map<?, ?> object) {
      out.append('{');
      for (Map.Entry<?, ?> field : object.entrySet()) {
        quote((String) field.getKey(), out.append(separator));
        print(field.getValue(), out.append(':'));
        separator = ",";
      }
      out.append('}');
    } else out.append(value);
  }

  private static void quote(String string, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < string.length(); i++) {
      char one = string.charAt(i);
      if (one == '"' || one == '\\') out.append('\\').append(one);
      // Half of a surrogate pair would not survive UTF-8.
      else if (one < ' ' || one > '~') out.append(String.format("\\u%04x", (int) one));
      else out.append(one);
    }
    out.append('"');
  }

  private final String text;
  private int at;

  private Json(String text) {
    this.text = text;
  }

  private Object value() {
    if (takes('"')) return restOfString();
    if (takes('[')) {
      List<Object> items = new ArrayList<>();
      for (; !takes(']'); takes(',')) items.add(value());
      return items;
    }
    if (takes('{')) {
      Map<String, Object> object = new LinkedHashMap<>();
      for (; !takes('}'); takes(',')) {
        String key = (String) value();
        takes(':');
        object.put(key, value());
      }
      return object;
    }
    int start = at;
    while (at < text.length() && ",]} ".indexOf(text.charAt(at)) < 0) at++;
    return literal(text.substring(start, at));
  }

  private static Object literal(String word) {
    if (word.equals("null")) return null;
    if (word.equals("true") || word.equals("false")) return word.equals("true");
    if (word.contains(".") || word.contains("e") || word.contains("E")) return Double.valueOf(word);
    BigInteger whole = new BigInteger(word);
    if (whole.bitLength() < Integer.SIZE) return whole.intValue();
    if (whole.bitLength() < Long.SIZE) return whole.longValue();
    return whole;
  }

  private boolean takes(char expected) {
    while (text.charAt(at) == ' ') at++;
    if (text.charAt(at) != expected) return false;
    at++;
    return true;
  }

  private String restOfString() {
    StringBuilder string = new StringBuilder();
    for (char one = text.charAt(at++); one != '"'; one = text.charAt(at++))
      string.append(one == '\\' ? restOfEscape() : one);
    return string.toString();
  }

  private char restOfEscape() {
    char letter = text.charAt(at++);
    if (letter != 'u') return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(letter));
    at += 4;
    return (char) Integer.parseInt(text, at - 4, at, 16);
  }
}
