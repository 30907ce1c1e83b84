package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.node.Node;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.runtime.node.ReplicaLine;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** The lines of the replicas of a host, by their numbers. Thread-safe. */
final class ReplicaLines {
  private final Map<Long, ReplicaLine> byNumber = new ConcurrentHashMap<>();
  private final ReplicaLine.Host host;
  private final LongConsumer load;
  private final BiConsumer<GroupId, Node> onReplica;
  private final Executor background;

  ReplicaLines(ReplicaLine.Host host, LongConsumer load, BiConsumer<GroupId, Node> onReplica,
      Executor background) {
    this.background = background;
    this.host = host;
    this.load = load;
    this.onReplica = onReplica;
  }

  /** Empty unless that replica is unloaded. */
  Optional<ReplicaLine> unloaded(Copy copy) {
    return Optional.ofNullable(byNumber.get(copy.number())).filter(ReplicaLine::isUnloaded);
  }

  ReplicaLine open(GroupEntry group, Copy copy) {
    long number = copy.number();
    ReplicaLine line = new ReplicaLine(group.id(), copy.id(), () -> load.accept(number), host);
    byNumber.put(number, line);
    line.handle().stopped().whenComplete((done, failure) -> byNumber.remove(number, line));
    return line;
  }

  /** For a replica that was unloaded before the host started. */
  void openUnloaded(GroupEntry group, Copy copy) {
    ReplicaLine line = open(group, copy);
    line.unloadIf(() -> true);
    background.execute(() -> announce(group, line)); // the host's loop runs no callbacks
  }

  void announce(GroupEntry group, ReplicaLine line) {
    if (!group.isMaster()) {
      host.callbacks().run(() -> onReplica.accept(group.id(), line.handle()));
    }
  }

  void end(long number) {
    Optional.ofNullable(byNumber.remove(number)).ifPresent(line -> line.ended(Optional.empty()));
  }

  void close() {
    byNumber.keySet().forEach(this::end);
  }
}
