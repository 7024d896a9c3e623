package muchado;

/**
 * One node of the system. A harness implements this and calls {@link Harness#serve}.
 *
 * <p>The same inputs must always have the same effects. So a node keeps its state out of static fields, starts no
 * thread, and takes its executor, clock and random numbers from its {@link Host}.
 */
public interface Node<Message, Request> {
  void receive(int from, Message message) throws Exception;

  void timer(String name) throws Exception;

  void request(int id, Request request) throws Exception;

  /** What Muchado derives the ADO from. It must not change the node. */
  Observation observe() throws Exception;

  /** Words a message for traces, which otherwise show its class and its fields. */
  default String describe(Message message) {
    return null;
  }

  /** Does a job that the node has handed to {@link Host#later}. */
  default void work(String queue, Object job) throws Exception {
    throw Failures.misuse("the node gets a job, and does not override work");
  }

  /** Learns that a message of {@link Host#trySend} may be lost. */
  default void sendFailed(int to, Message message) throws Exception {
    throw Failures.misuse("a send has failed, and the node does not override sendFailed");
  }
}
