import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.*;
import io.microraft.model.persistence.*;
import io.microraft.persistence.*;
import java.util.ArrayList;
import java.util.List;

/** A store that notes what a crash would leave right after its first snapshot is flushed. */
class Disk extends NopRaftStore {
  volatile RestoredRaftState withFirstSnapshot;
  private final List<LogEntry> entries = new ArrayList<>();
  private RaftEndpointPersistentState endpoint;
  private RaftGroupMembersView members;
  private RaftTermPersistentState term;
  private SnapshotChunk chunk;

  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) { this.endpoint = endpoint; }

  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) { this.members = members; }

  public void persistAndFlushTerm(RaftTermPersistentState term) { this.term = term; }

  public void persistLogEntries(List<LogEntry> added) { entries.addAll(added); }

  public void truncateLogEntriesFrom(long first) { entries.removeIf(entry -> entry.getIndex() >= first); }

  public void persistSnapshotChunk(SnapshotChunk chunk) { this.chunk = chunk; }

  public void flush() {
    if (chunk == null || withFirstSnapshot != null) return;
    SnapshotEntry snapshot = new DefaultRaftModelFactory().createSnapshotEntryBuilder().setIndex(chunk.getIndex())
        .setTerm(chunk.getTerm()).setGroupMembersView(chunk.getGroupMembersView()).setSnapshotChunks(List.of(chunk)).build();
    withFirstSnapshot = new RestoredRaftState(endpoint, members, term, snapshot, List.copyOf(entries));
  }
}
