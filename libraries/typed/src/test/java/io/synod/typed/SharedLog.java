package io.synod.typed;

import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.typed.codec.Announcement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The commands and notes of a cluster without nodes. The running replica n1 leads. */
final class SharedLog {
  private final List<Entry> entries = new ArrayList<>();
  private final SortedMap<String, Replica<?>> running = new TreeMap<>();
  private List<String> members;
  private int logFormat = 4;

  record Entry(boolean isNote, byte[] bytes) {}

  /** What a node tells its state machine. */
  record View(NodeId self, boolean leads, List<NodeId> replicas, int logFormat)
      implements StateMachine.Cluster {
    @Override
    public boolean takesNotes() {
      return logFormat >= 3;
    }
  }

  SharedLog(String... members) {
    members(members);
  }

  void members(String... names) {
    members = List.of(names);
  }

  /** What the replicas are told when they are asked for notes. */
  void logFormat(int version) {
    logFormat = version;
  }

  List<Entry> entries() {
    return entries;
  }

  /** Replaces the replica with that name by one that applies the whole log. */
  <S> Replica<S> start(String name, Replica<S> replica) {
    stop(name);
    for (Entry entry : entries) {
      if (entry.isNote) {
        replica.machine().applyNote(ByteBuffer.wrap(entry.bytes));
      } else {
        replica.apply(entry.bytes);
      }
    }
    running.put(name, replica);
    return replica;
  }

  void stop(String name) {
    running.remove(name);
  }

  /** Submits at that replica; returns the outcomes at all running ones. */
  List<Outcome> submit(String name, byte[] command) {
    return append(running.get(name).machine().admit(command));
  }

  /** Submits at a node with a release of Synod that admits everything. */
  List<Outcome> append(byte[] command) {
    entries.add(new Entry(false, command));
    return running.values().stream().map(replica -> replica.apply(command)).toList();
  }

  void note(byte[] note) {
    entries.add(new Entry(true, note));
    running.values().forEach(replica -> replica.machine().applyNote(ByteBuffer.wrap(note)));
  }

  Optional<byte[]> dueAt(String name) {
    return running.get(name).machine().note(view(name));
  }

  boolean waitsAt(String name) {
    return running.get(name).machine().awaitsNotes(view(name));
  }

  private View view(String name) {
    return new View(
        NodeId.of(name), name.equals("n1"), members.stream().map(NodeId::of).toList(), logFormat);
  }

  /** Writes notes until no replica has one. */
  void settle() {
    for (int round = 0; round < 10; round++) {
      Optional<byte[]> due =
          running.keySet().stream().flatMap(name -> dueAt(name).stream()).findFirst();
      if (due.isEmpty()) {
        return;
      }
      note(due.get());
    }
    throw new AssertionError("the notes do not end");
  }

  /** That replica announces version 2, and knows these replicas. */
  void announce(String name, String... known) {
    submit(name, ReleaseTwo.TYPES.encode(new Announcement(name, 2, Stream.of(known).toList())));
  }
}
