package io.synod.replication.verify;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateComparison.Hash;
import io.synod.api.replication.StateComparison.Verdict;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What the comparisons of states have shown. It is stored, because a restart repairs no snapshot.
 * Loop thread only.
 */
final class StateVerdict {
  private static final String DIFFERENCE = "difference";
  private static final String SOUND_FROM = "sound-from";
  private static final long NEVER = Long.MAX_VALUE;

  private final NodeContext context;
  private final TextRecords records;
  private final Predicate<NodeId> isVoter;
  /** The peers whose last hash was not that of this replica, and not that of a majority. */
  private final Set<NodeId> unlike = new TreeSet<>();
  private final Set<NodeId> outvoted = new TreeSet<>();
  private Optional<String> difference = Optional.empty();
  private List<NodeId> differing = List.of();
  /** Not stored: it restricts nothing, and a comparison follows each restart. */
  private Optional<String> otherOrders = Optional.empty();
  /** Snapshots of this replica before that instance may have a state that a majority has not. */
  private long soundFrom;
  /** A comparison up to this instance that ends late is outdated. */
  private InstanceId judged = InstanceId.NONE;

  StateVerdict(NodeContext context, TextRecords records, Predicate<NodeId> isVoter) {
    this.isVoter = isVoter;
    this.context = context;
    this.records = records;
  }

  /** The journal is replayed. */
  void start() {
    difference = records.read(DIFFERENCE);
    soundFrom = records.read(SOUND_FROM).map(Long::parseLong).orElse(0L);
  }

  private void write(String key, String text) {
    records.put(key, text);
    records.force();
  }

  void add(StateComparison result) {
    if (!judged.before(result.instance())) {
      return;
    }
    judged = result.instance();
    if (!result.reorderedParts().isEmpty()) {
      otherOrders = Optional.of(result.describeOrders());
    } else if (result.verdict() == Verdict.EQUAL) {
      otherOrders = Optional.empty();
    }
    if (result.verdict() == Verdict.EQUAL) {
      forgetDifference();
    } else if (result.verdict() == Verdict.DIFFERENT && !result.differing().equals(differing)) {
      differing = result.differing();
      difference = Optional.of(result.describe());
      write(DIFFERENCE, difference.get());
    }
    Optional.ofNullable(result.hashes().get(context.self())).ifPresent(own -> judge(own, result));
  }

  /** The replicas that have another hash than that one, and the same version. */
  static List<NodeId> unlike(NodeId replica, StateComparison result) {
    Hash its = result.hashes().get(replica);
    return result.hashes().entrySet().stream().filter(other -> its != null
            && other.getValue().version().equals(its.version()) && !other.getValue().equals(its))
        .map(Map.Entry::getKey).toList();
  }

  /** Replicas without a hash, or with another version, might all agree with this one. */
  private static Optional<Hash> majority(
      Hash own, StateComparison result, Predicate<NodeId> counts) {
    List<Hash> hashes =
        result.hashes().keySet().stream().filter(counts).map(result.hashes()::get).toList();
    long replicas = hashes.size() + result.missing().keySet().stream().filter(counts).count();
    return hashes.stream().filter(hash -> hash.version().equals(own.version())
        && 2L * Collections.frequency(hashes, hash) > replicas).findFirst();
  }

  /** Learners only decide a tie: a goal may have added more of them than there are voters. */
  private void judge(Hash own, StateComparison result) {
    Optional<Hash> majority =
        majority(own, result, isVoter).or(() -> majority(own, result, any -> true));
    unlike.retainAll(result.missing().keySet());
    unlike.addAll(unlike(context.self(), result));
    outvoted.retainAll(result.missing().keySet());
    result.hashes().forEach((id, hash) -> majority
        .filter(most -> most.version().equals(hash.version()) && !most.equals(hash))
        .ifPresent(most -> outvoted.add(id)));
    boolean allCompared = result.missing().isEmpty()
        && result.hashes().values().stream().allMatch(hash -> hash.version().equals(own.version()));
    if (majority.isPresent() && !majority.get().equals(own)) {
      setSoundFrom(NEVER);
    } else if (isOutvoted() && (majority.isPresent() || allCompared)) {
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
    unlike.clear();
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

  boolean isOutvoted(NodeId replica) {
    return replica.equals(context.self()) ? isOutvoted() : outvoted.contains(replica);
  }

  /** Another comparison has shown that these have the state of this replica now. */
  void foundAlike(Set<NodeId> peers) {
    unlike.removeAll(peers);
  }

  Set<NodeId> unlike() {
    return unlike;
  }

  boolean isSound(InstanceId snapshot) {
    return snapshot.number() >= soundFrom;
  }

  /** The difference, until a comparison finds all states equal. */
  Optional<String> warning() {
    return difference.map(text -> !isOutvoted() ? text : text + ". While this replica is in the"
        + " minority, it does not lead, and only 'synod rebuild' copies its state to a peer");
  }

  Optional<String> warningOfOrders() {
    return otherOrders;
  }
}
