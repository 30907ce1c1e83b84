package io.synod.replication.verify;

import io.synod.api.effect.PluginRecords;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateComparison.Hash;
import io.synod.api.replication.StateComparison.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What the comparisons of states have shown. It is stored, because a restart repairs no snapshot.
 * Loop thread only.
 */
final class StateVerdict {
  private static final String DIFFERENCE = "difference";
  private static final String SOUND_FROM = "sound-from";
  private static final long NEVER = Long.MAX_VALUE;

  private final NodeContext context;
  private final PluginRecords records;
  private Optional<String> difference = Optional.empty();
  private List<NodeId> differing = List.of();
  /** Snapshots of this replica before that instance may have a state that a majority has not. */
  private long soundFrom;
  /** A comparison up to this instance that ends late is outdated. */
  private InstanceId judged = InstanceId.NONE;

  StateVerdict(NodeContext context, PluginRecords records) {
    this.context = context;
    this.records = records;
  }

  /** The journal is replayed. */
  void start() {
    difference = read(DIFFERENCE);
    soundFrom = read(SOUND_FROM).map(Long::parseLong).orElse(0L);
  }

  private Optional<String> read(String key) {
    return records.get(key).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  private void write(String key, String text) {
    records.put(key, text.getBytes(StandardCharsets.UTF_8));
    context.effects().afterSync(() -> {}); // an idle node would not force it
  }

  void add(StateComparison result) {
    if (!judged.before(result.instance())) {
      return;
    }
    judged = result.instance();
    if (result.verdict() == Verdict.EQUAL) {
      forgetDifference();
    } else if (result.verdict() == Verdict.DIFFERENT && !result.differing().equals(differing)) {
      differing = result.differing();
      difference = Optional.of(result.describe());
      write(DIFFERENCE, difference.get());
    }
    Optional.ofNullable(result.hashes().get(context.self())).ifPresent(own -> judge(own, result));
  }

  /** Replicas without a hash, or with another version, might all agree with this one. */
  private void judge(Hash own, StateComparison result) {
    int replicas = result.hashes().size() + result.missing().size();
    List<Hash> comparable = result.hashes().values().stream()
        .filter(hash -> hash.version().equals(own.version())).toList();
    Optional<Hash> majority = comparable.stream()
        .filter(hash -> 2 * Collections.frequency(comparable, hash) > replicas).findFirst();
    if (majority.isPresent() && !majority.get().equals(own)) {
      setSoundFrom(NEVER);
    } else if (isOutvoted() && (majority.isPresent() || comparable.size() == replicas)) {
      setSoundFrom(result.instance().number());
    }
  }

  private void setSoundFrom(long instance) {
    soundFrom = instance;
    write(SOUND_FROM, Long.toString(instance));
  }

  /** The snapshot of a peer has replaced the state. */
  void replaced(InstanceId snapshot) {
    judged = InstanceId.max(judged, snapshot);
    if (isOutvoted()) {
      setSoundFrom(snapshot.number());
    }
  }

  void forgetDifference() {
    difference = Optional.empty();
    differing = List.of();
    records.remove(DIFFERENCE);
  }

  /** Whether a majority of the replicas has one state, and this one another. */
  boolean isOutvoted() {
    return soundFrom == NEVER;
  }

  boolean isSound(InstanceId snapshot) {
    return snapshot.number() >= soundFrom;
  }

  /** The difference, until a comparison finds all states equal. */
  Optional<String> warning() {
    return difference.map(text -> !isOutvoted() ? text : text + ". This replica gives no snapshot"
        + " and no backup until 'synod rebuild' has replaced its state");
  }
}
