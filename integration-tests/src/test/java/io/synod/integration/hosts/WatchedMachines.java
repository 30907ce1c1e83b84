package io.synod.integration.hosts;

import io.synod.api.host.GroupId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.StateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Makes the counters of one host, with their state on disk, and notes if two are open at once. */
final class WatchedMachines implements Function<GroupId, StateMachine> {
  /** The name of the group, for each machine. */
  final List<String> made = new CopyOnWriteArrayList<>();
  final List<String> doubled = new CopyOnWriteArrayList<>();
  private final ConcurrentMap<String, OnDisk> open = new ConcurrentHashMap<>();

  @Override
  public StateMachine apply(GroupId group) {
    made.add(group.name());
    if (open.containsKey(group.name())) {
      doubled.add(group.name());
    }
    return new OnDisk(group.name());
  }

  private final class OnDisk implements DiskStateMachine {
    private final String group;
    private long count;

    OnDisk(String group) {
      this.group = group;
    }

    @Override
    public void open(Path directory) throws IOException {
      if (open.putIfAbsent(group, this) != null) {
        doubled.add(group);
      }
      Path file = directory.resolve("count");
      count = Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      if (open.get(group) != this) {
        doubled.add(group);
      }
      count++;
      return query(command);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    }

    @Override
    public Remainder snapshotFiles(Path target) throws IOException {
      Files.writeString(target.resolve("count"), Long.toString(count));
      return Remainder.NONE;
    }

    @Override
    public void close() {
      open.remove(group, this);
    }
  }
}
