package io.synod.replication.verify;

import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateComparison.Hash;
import io.synod.api.storage.ContentHash;
import io.synod.api.storage.ContentHash.Part;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The answers of the replicas about their states in one instance. Loop thread only. */
final class HashCollection {
  /** After this time a replica is taken to hang in the code of the application. */
  private static final Duration MAX_HASHING = Duration.ofMinutes(30);

  private final InstanceId instance;
  private final long begunNanos;
  private final long patienceNanos;
  private final SortedMap<NodeId, Awaited> awaited = new TreeMap<>();
  private final SortedMap<NodeId, Hash> hashes = new TreeMap<>();
  private final SortedMap<NodeId, String> missing = new TreeMap<>();
  /** By the version of the application and the name: the first answer for each part. */
  private final Map<String, Map<String, Part>> firstParts = new TreeMap<>();
  private final Set<String> differingParts = new TreeSet<>();
  private final Set<String> reorderedParts = new TreeSet<>();

  /** A replica that counts as missing, for this reason, unless it says more before the deadline. */
  private record Awaited(long deadline, String reason) {}

  HashCollection(InstanceId instance, Collection<NodeId> replicas, long now, long patienceNanos) {
    this.instance = instance;
    this.begunNanos = now;
    this.patienceNanos = patienceNanos;
    replicas.forEach(id -> awaited.put(id, new Awaited(now + patienceNanos, "it did not answer")));
  }

  /** The replicas whose last word is still to come. */
  List<NodeId> awaited() {
    return List.copyOf(awaited.keySet());
  }

  void add(NodeId from, StateHash answer, long now) {
    Awaited before = awaited.remove(from);
    if (before == null) {
      return;
    }
    switch (answer.status()) {
      case BEHIND -> awaited.put(
          from, new Awaited(before.deadline, "it has not applied that instance yet"));
      case HASHING -> hashing(from, now);
      case DONE -> done(from, answer);
      default -> missing.put(from, answer.text());
    }
  }

  private void done(NodeId replica, StateHash answer) {
    hashes.put(replica, new Hash(answer.version(), ContentHash.hashIn(answer.text())));
    Map<String, Part> known = firstParts.computeIfAbsent(answer.version(), any -> new TreeMap<>());
    for (Part part : ContentHash.partsIn(answer.text())) {
      Part first = known.computeIfAbsent(part.name(), any -> part);
      if (first.content() != part.content()) {
        differingParts.add(part.name());
      } else if (first.order() != part.order()) {
        reorderedParts.add(part.name());
      }
    }
    reorderedParts.removeAll(differingParts);
  }

  private void hashing(NodeId replica, long now) {
    if (now - begunNanos < MAX_HASHING.toNanos()) {
      awaited.put(replica, new Awaited(now + patienceNanos, "it has stopped answering"));
    } else {
      missing.put(replica, "its hash takes more than " + MAX_HASHING.toMinutes() + " minutes");
    }
  }

  /** The comparison, once each replica has answered or its time is over. */
  Optional<StateComparison> result(long now) {
    for (NodeId replica : awaited()) {
      if (now - awaited.get(replica).deadline >= 0) {
        missing.put(replica, awaited.remove(replica).reason);
      }
    }
    return awaited.isEmpty() ? Optional.of(new StateComparison(
        instance, hashes, missing, List.copyOf(differingParts), List.copyOf(reorderedParts)))
        : Optional.empty();
  }
}
