import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.*;
import io.microraft.model.persistence.*;
import io.microraft.persistence.*;
import java.util.*;
import muchado.Host;

/** A node's disk. Changes of the log reach it together, when MicroRaft flushes. A snapshot has one chunk. */
class Storage implements RaftStore {
  private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

  private final Host host;
  private final List<LogEntry> entries = new ArrayList<>();
  private SnapshotChunk snapshot;

  Storage(Host host) { this.host = host; }

  /** What the node had stored before it crashed. */
  Optional<RestoredRaftState> restore() {
    var members = host.load("members", RaftGroupMembersView.class);
    if (members == null) return Optional.empty();
    var term = host.load("term", RaftTermPersistentState.class);
    if (term == null) term = MODELS.createRaftTermPersistentStateBuilder().build();
    var stored = host.load("entries", LogEntry[].class);
    if (stored != null) entries.addAll(List.of(stored));
    snapshot = host.load("snapshot", SnapshotChunk.class);
    // A precaution: MicroRaft flushes a snapshot that it receives before it drops the entries that contradict it.
    if (snapshot != null && entries.stream().anyMatch(this::contradictsSnapshot)) entries.clear();
    var endpoint = host.load("endpoint", RaftEndpointPersistentState.class);
    return Optional.of(new RestoredRaftState(endpoint, members, term, snapshotEntry(), entries));
  }

  private boolean contradictsSnapshot(LogEntry entry) {
    return entry.getIndex() == snapshot.getIndex() && entry.getTerm() != snapshot.getTerm();
  }

  private SnapshotEntry snapshotEntry() {
    if (snapshot == null) return null;
    return MODELS.createSnapshotEntryBuilder().setIndex(snapshot.getIndex()).setTerm(snapshot.getTerm())
        .setGroupMembersView(snapshot.getGroupMembersView()).setSnapshotChunks(List.of(snapshot)).build();
  }

  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) { host.store("endpoint", endpoint); }

  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) { host.store("members", members); }

  public void persistAndFlushTerm(RaftTermPersistentState term) { host.store("term", term); }

  public void persistLogEntries(List<LogEntry> added) { entries.addAll(added); }

  public void truncateLogEntriesFrom(long index) { entries.removeIf(entry -> entry.getIndex() >= index); }

  public void truncateLogEntriesUntil(long index) { entries.removeIf(entry -> entry.getIndex() <= index); }

  public void persistSnapshotChunk(SnapshotChunk chunk) { snapshot = chunk; }

  /** Only a snapshot that lacks some of its chunks is ever deleted. */
  public void deleteSnapshotChunks(long index, int count) {}

  public void flush() {
    Map<String, Object> log = new HashMap<>();
    log.put("entries", List.copyOf(entries));
    log.put("snapshot", snapshot);
    host.store(log);
  }
}
