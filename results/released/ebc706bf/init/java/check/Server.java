import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muchado.Harness;
import muchado.Host;
import muchado.Node;
import muchado.Observation;
import replog.Entry;
import replog.Environment;
import replog.Message;
import replog.Replica;
import replog.State;

/**
 * The harness connects one replica to Muchado's network, disk, timers and clients. Muchado compares
 * nodes by all that is reachable from this object.
 */
final class Server implements Node<Message, String[]>, Environment {
  private final Host host;
  private final Replica replica;
  private final List<String> applied = new ArrayList<>();

  /** The id of the request for each command that a client has sent here. */
  private final Map<String, Integer> waiting = new TreeMap<>();

  public static void main(String[] arguments) {
    Harness.serve(Server::new, Message.class, String[].class);
  }

  /** Makes a node, at first and after each crash. */
  private Server(Host host) {
    this.host = host;
    State saved = host.load("state", State.class);
    saved = Objects.requireNonNullElseGet(saved, State::initial);
    replica = new Replica(host.id(), host.nodes(), saved, this);
  }

  // Inputs: Muchado calls these methods, in every order.

  @Override
  public void receive(int from, Message message) {
    replica.receive(from, message);
  }

  @Override
  public void timer(String name) {
    replica.campaign();
  }

  /** A request is a method and its argument, as in {@code ["append", "r1"]}. */
  @Override
  public void request(int id, String[] request) {
    if (replica.leads()) {
      waiting.put(request[1], id);
      replica.propose(request[1]);
    }
  }

  // Effects: the library calls these methods. A crash can come between any two effects.

  @Override
  public void send(int to, Message message) {
    host.send(to, message);
  }

  @Override
  public void save(State state) {
    host.store("state", state);
  }

  @Override
  public void apply(int position, String command) {
    applied.add(command);
    Integer id = waiting.remove(command);
    if (id != null) {
      host.answer(id, position);
    }
  }

  /** Reports what the properties are about. What it leaves out is not checked. */
  @Override
  public Observation observe() {
    List<Observation.Entry> log = new ArrayList<>();
    for (Entry entry : replica.log()) {
      log.add(new Observation.Entry(entry.term(), entry.command()));
    }
    return new Observation()
        .term(replica.term())
        .leads(replica.leads())
        .log(log)
        .committed(replica.committed())
        .applied(applied);
  }

  /** Words a message for traces. */
  @Override
  public String describe(Message message) {
    String kind = message.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    return kind + "(term " + message.term() + ")";
  }
}
