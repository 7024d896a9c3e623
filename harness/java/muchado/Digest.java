package muchado;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

/** The SHA-256 of a dump. Each token begins with its kind and tells its length, so two dumps never run together. */
final class Digest extends Dump {
  private enum Token {
    OBJECT,
    TEXT,
    AGAIN,
    MARK,
    INDEX,
    END
  }

  private static final int TAG_BYTES = 8;
  /** More than any token needs, apart from its text. */
  private static final int TOKEN_BYTES = 32;

  private ByteBuffer bytes = ByteBuffer.allocate(1 << 14);

  /** Why the digest is not to be trusted, or null. */
  String gap;

  Digest(Layouts layouts) {
    super(layouts);
  }

  String finish() {
    MessageDigest hash = sha256();
    hash.update(bytes.flip());
    return Base64.getEncoder().encodeToString(hash.digest());
  }

  static byte[] tagOf(String className) {
    return Arrays.copyOf(sha256().digest(className.getBytes(UTF_8)), TAG_BYTES);
  }

  @Override
  void object(Place place, Layout layout) {
    begin(Token.OBJECT, place).put(layout.tag);
  }

  @Override
  void endOfParts() {
    begin(Token.END, null);
  }

  @Override
  void text(Place place, Layout layout, String text) {
    begin(Token.TEXT, place).put(layout.tag);
    write(text);
  }

  @Override
  void again(Place place, Layout layout, int number, Place first) {
    begin(Token.AGAIN, place).put(layout.tag).putInt(number);
  }

  @Override
  void mark(Place place, String fact) {
    begin(Token.MARK, place);
    write(fact);
  }

  @Override
  void unreadable(Place place, Layout layout) {
    if (gap != null) return;
    String omission = Objects.requireNonNullElse(place.omissible(), layout.type.getName());
    gap = "the dump cannot read the %s in %s. If it has no influence on the node, omit \"%s\""
        .formatted(layout.type.getName(), place.path(), omission);
  }

  /** A class tells the names of its fields, so of all places only an index is written. */
  private ByteBuffer begin(Token token, Place place) {
    reserve(TOKEN_BYTES);
    if (place != null && place.part() instanceof Integer index) bytes.put((byte) Token.INDEX.ordinal()).putInt(index);
    return bytes.put((byte) token.ordinal());
  }

  private void write(String text) {
    reserve(Integer.BYTES + text.length() * Character.BYTES);
    bytes.putInt(text.length());
    for (int i = 0; i < text.length(); i++) bytes.putChar(text.charAt(i));
  }

  private void reserve(int count) {
    if (bytes.remaining() < count) bytes = ByteBuffer.allocate(2 * bytes.capacity() + count).put(bytes.flip());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every JVM has SHA-256", missing);
    }
  }
}
