package muchado;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** The common part of a harness on the JVM: it speaks the protocol, reports failures and dumps the state. */
public final class Harness<Message, Request> {
  /** Makes a node, also after a crash. */
  @FunctionalInterface
  public interface Start<Message, Request> {
    Node<Message, Request> start(Host host) throws Exception;
  }

  /**
   * Answers Muchado's calls until stdin closes. What the program prints to {@code System.out} then goes to stderr.
   *
   * @param omissions what dumps leave out: all objects of a type, as {@code "org.slf4j.Logger"}, or one field, as
   *     {@code "com.example.Server.startedAt"}. Omit only what has no influence on the node's behaviour.
   */
  public static <Message, Request> void serve(
      Start<Message, Request> start, Class<Message> messageType, Class<Request> requestType, String... omissions) {
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, UTF_8);
    System.setOut(System.err);
    Failures.ownThread = Thread.currentThread();
    Internals.fixOrderOfImmutableSets();
    Futures.watchStages();
    var harness = new Harness<>(new Replay<>(start, messageType, requestType), List.of(omissions));
    Watchdog watchdog =
        new Watchdog(
            failure -> {
              out.println(Json.print(Json.object("failure", failure, "exits", true)));
              Runtime.getRuntime().halt(1);
            });
    Iterable<String> lines = new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines()::iterator;
    for (String line : lines) {
      watchdog.beginCall();
      String reply = Json.print(harness.replyTo(line));
      watchdog.endCall();
      out.println(reply);
    }
    // A thread of the library must not keep the program alive.
    Runtime.getRuntime().halt(0);
  }

  private final Replay<Message, Request> replay;
  private final List<String> omissions;
  private final Statics statics = new Statics();
  private Layouts layouts;

  private Harness(Replay<Message, Request> replay, List<String> omissions) {
    this.replay = replay;
    this.omissions = omissions;
  }

  private Map<String, Object> replyTo(String line) {
    Map<String, Object> reply = null;
    try {
      reply = answer((Map<?, ?>) Json.parse(line));
    } catch (Throwable thrown) {
      Failures.fail(thrown);
    }
    Map<String, Object> failure = Failures.takeReply();
    if (failure == null) return reply;
    replay.forget();
    return failure;
  }

  private Map<String, Object> answer(Map<?, ?> call) throws Exception {
    if (layouts == null) layouts = new Layouts(new Omissions(omissions));
    List<?> inputs = (List<?>) call.get("inputs");
    replay.run(inputs);
    if (Failures.hasFailed()) return null;
    if (call.get("describe") instanceof String part) {
      Layouts shown = part.equals("node") ? new Layouts(new Omissions(List.of())) : layouts;
      return Json.object("description", walked(new Description(shown)).lines.toString());
    }
    Link link = replay.host.link;
    Object observed = link.encoder.shown(replay.node.observe().fields);
    Map<String, Object> reply = Json.object("effects", replay.describedEffects(), "observed", observed);
    Digest digest = walked(new Digest(layouts));
    if (digest.gap != null) throw Failures.misuse(digest.gap);
    reply.put("dump", digest.finish());
    statics.requireUnchanged(layouts);
    reply.put("describes", true);
    if (inputs.size() == 1 && !omissions.isEmpty()) reply.put("omits", omissions);
    if (!link.points.isEmpty()) reply.put("points", Json.object("fail", List.copyOf(link.points)));
    if (!link.encoder.lost.isEmpty()) reply.put("lost", List.copyOf(link.encoder.lost));
    return reply;
  }

  /** The host has the node's timers, even if the node keeps no reference to it. */
  private <Walk extends Dump> Walk walked(Walk dump) {
    dump.walk("node", replay.node);
    dump.walk("host", replay.host);
    return dump;
  }
}
