import io.microraft.QueryPolicy;
import java.util.Optional;

/** Reads that add nothing to the log: a leader answers once a quorum has confirmed that it still leads. */
class Reads {
  static void begin(Server server, int id) {
    server.raft.query("read", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
        .thenAccept(done -> server.host.answer(id, done.getResult()));
  }
}
