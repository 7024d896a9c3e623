package muchado;

import java.util.Map;
import java.util.Random;

/**
 * The world of one node. A crash can come between any two of its effects: sends, stores, syncs, jobs and answers.
 * Objects travel as the JSON of their fields, so the receiver gets a copy.
 */
public final class Host {
  private final int id;
  private final int nodes;
  private final ManualClock clock = new ManualClock();
  private Random random;
  private Scheduler scheduler;
  final Link link;

  Host(int id, int nodes, Link link) {
    this.id = id;
    this.nodes = nodes;
    this.link = link;
  }

  /** The number of this node, from 0. */
  public int id() {
    return id;
  }

  public int nodes() {
    return nodes;
  }

  public void send(int to, Object message) {
    if (link.records()) link.send(to, message, false);
  }

  /** Sends a message for which the node may get {@link Node#sendFailed}. */
  public void trySend(int to, Object message) {
    if (link.records()) link.send(to, message, true);
  }

  /** Writes one value durably. Null deletes the key. */
  public void store(String key, Object value) {
    store(Json.object(key, value));
  }

  /** Writes all the values at once. */
  public void store(Map<String, ?> values) {
    link.store(values, false);
  }

  /** Writes like store, without a sync. A crash loses any number of the latest such writes, until sync or store is called. */
  public void storeUnsynced(String key, Object value) {
    storeUnsynced(Json.object(key, value));
  }

  /** Writes all the values at once, without a sync. */
  public void storeUnsynced(Map<String, ?> values) {
    link.store(values, true);
  }

  /** Makes all writes so far durable. */
  public void sync() {
    if (link.records()) link.add("kind", "sync");
  }

  /** Whether the write of this name must fail. Only the fault "fail" makes it true. */
  public boolean fails(String name) {
    return link.fails(name);
  }

  /** Hands a job to one of the model's queues. It comes back through {@link Node#work}, unless the node crashes. */
  public void later(String queue, Object job) {
    if (!link.records()) return;
    Object encoded = link.encoder.encode(job, Object.class);
    link.add("kind", "job", "queue", queue, "job", encoded, "text", Json.brief(encoded));
  }

  /** Gives a result to the client of the request with this id. */
  public void answer(int id, Object result) {
    if (link.records()) link.add("kind", "answer", "id", id, "result", link.encoder.shown(result));
  }

  /** The value that was last stored under a key, or null. Only a node that is starting may ask. */
  public <Value> Value load(String key, Class<Value> type) {
    if (link.hasStarted)
      throw Failures.misuse("load(\"" + key + "\") is called after the node has started: keep the value in a field");
    return Decoder.decode(link.stored.get(key), type);
  }

  /** One of the model's settings. */
  public <Value> Value setting(String name, Class<Value> type) {
    if (!link.settings.containsKey(name)) throw Failures.misuse("the model has no setting \"" + name + "\"");
    return Decoder.decode(link.settings.get(name), type);
  }

  public ManualClock clock() {
    return clock;
  }

  /** Numbers that depend on the node's number alone, and begin anew after a crash. */
  public Random random() {
    // Close seeds give close first numbers.
    if (random == null) random = new Random((id + 1) * 0x9E3779B97F4A7C15L);
    return random;
  }

  /**
   * Makes the node's executor.
   *
   * @param timers the names of all tasks that the library schedules with a delay; see {@link Scheduler}
   */
  public Scheduler scheduler(String... timers) {
    if (scheduler != null) throw Failures.misuse("a node has one scheduler: keep it in a field");
    scheduler = new Scheduler(timers);
    return scheduler;
  }

  void finishInput() {
    if (scheduler != null) scheduler.drain();
  }
}
