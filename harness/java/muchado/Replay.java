package muchado;

import java.util.List;
import java.util.Map;

/** Gives a node its inputs. It goes on with the previous node if they extend that one's. */
final class Replay<Message, Request> {
  Node<Message, Request> node;
  Host host;

  private final Harness.Start<Message, Request> start;
  private final Class<Message> messageType;
  private final Class<Request> requestType;
  private List<?> history = List.of();

  Replay(Harness.Start<Message, Request> start, Class<Message> messageType, Class<Request> requestType) {
    this.start = start;
    this.messageType = messageType;
    this.requestType = requestType;
  }

  void run(List<?> inputs) throws Exception {
    boolean goesOn = history.size() < inputs.size() && history.equals(inputs.subList(0, history.size()));
    for (int i = goesOn ? history.size() : 0; i < inputs.size() && !Failures.hasFailed(); i++) {
      Map<?, ?> input = (Map<?, ?>) inputs.get(i);
      if (input.get("kind").equals("start")) host = hostFor(input);
      host.link.beginInput(input, i == inputs.size() - 1);
      // All nodes share this thread.
      Thread.interrupted();
      give(input);
      host.finishInput();
      host.link.hasStarted = true;
    }
    history = inputs;
  }

  /** Drops a node that has failed. */
  void forget() {
    history = List.of();
    node = null;
    host = null;
  }

  /** The effects of the last input, with words for the messages among them. */
  List<Map<String, Object>> describedEffects() {
    for (Map<String, Object> effect : host.link.effects) {
      if (!effect.containsKey("message")) continue;
      String text = node.describe(messageOf(effect));
      effect.put("text", text != null ? text : Json.brief(effect.get("message")));
    }
    return host.link.effects;
  }

  private Host hostFor(Map<?, ?> input) {
    Link link = new Link((Map<?, ?>) input.get("stored"), (Map<?, ?>) input.get("settings"), messageType);
    return new Host(numberOf(input, "node"), numberOf(input, "nodes"), link);
  }

  /** Decodes a message or a request anew each time, because the node may keep and change it. */
  private void give(Map<?, ?> input) throws Exception {
    switch ((String) input.get("kind")) {
      case "start" -> node = start.start(host);
      case "message" -> node.receive(numberOf(input, "from"), messageOf(input));
      case "timer" -> node.timer((String) input.get("name"));
      case "request" -> node.request(numberOf(input, "id"), Decoder.decode(input.get("request"), requestType));
      case "job" -> node.work((String) input.get("queue"), Decoder.decode(input.get("job"), Object.class));
      case "sendFailed" -> node.sendFailed(numberOf(input, "peer"), messageOf(input));
      default -> throw Failures.misuse(input.get("kind") + " is no kind of input");
    }
  }

  private Message messageOf(Map<?, ?> carrier) {
    return Decoder.decode(carrier.get("message"), messageType);
  }

  private static int numberOf(Map<?, ?> input, String name) {
    return ((Number) input.get(name)).intValue();
  }
}
