package replog;

/** The network, the disk and the state machine of a replica. */
public interface Environment {
  void send(int to, Message message);

  /** Returns once the state is durable. */
  void save(State state);

  /** Gets each committed command in order. Positions count from 1. */
  void apply(int position, String command);
}
