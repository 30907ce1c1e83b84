package io.synod.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the stores that are left of one log hold together. This is phase 1 without a network: the
 * longest decided log, and after it the vote with the highest ballot in each instance. All votes
 * from the ballot on that has chosen a value are for this value, so one of them is enough to keep
 * it.
 */
public record Survivors(List<Store> stores) {
  public Survivors {
    stores = List.copyOf(stores);
  }

  /** The store of a stopped member, after it has applied all that it knows to be decided. */
  public record Store(NodeId id, Incarnation incarnation, DurableRecord.Checkpoint content,
      boolean isSound) {
    public Store(NodeId id, Incarnation incarnation, DurableRecord.Checkpoint content) {
      this(id, incarnation, content, true);
    }

    /** The same store, of which only the votes are used. */
    public Store withoutState() {
      return new Store(id, incarnation, content, false);
    }

    /** False for an auxiliary, and for a new member that has not copied the data yet. */
    private boolean hasState() {
      return content.eras().configurations().values().stream().noneMatch(c -> c.isAuxiliary(id))
          && (InstanceId.NONE.before(content.decided())
              || content.votes().stream().anyMatch(v -> v.instance().equals(InstanceId.FIRST)));
    }
  }

  /** The first store with the longest decided log; empty if none has a state. */
  public Optional<Store> furthest() {
    return stores.stream().filter(Store::isSound).filter(Store::hasState)
        .max(Comparator.comparing(store -> store.content().decided()));
  }

  /** The end of that log. */
  public InstanceId decided() {
    return furthest().map(store -> store.content().decided()).orElse(InstanceId.NONE);
  }

  /** The highest vote of each later instance that has one, in order. */
  public List<Vote> votes() {
    InstanceId decided = decided();
    return List.copyOf(contents().flatMap(content -> content.votes().stream())
        .filter(vote -> decided.before(vote.instance()))
        .collect(Collectors.toMap(Vote::instance, vote -> vote, Vote::higher, TreeMap::new))
        .values());
  }

  /** So many instances are known to be decided, but none of the stores has their values. */
  public long missing() {
    InstanceId forgottenBelow = contents().map(DurableRecord.Checkpoint::firstVote)
        .reduce(decided().next(), InstanceId::max);
    InstanceId decidedBelow = contents()
        .map(content -> InstanceId.max(content.decidedBelow(), content.decided().next()))
        .reduce(forgottenBelow, InstanceId::max);
    // Where an acceptor has deleted its vote, that of another one may be for a value that has lost.
    return decidedBelow.minus(decided().next()) - votes().stream().map(Vote::instance)
        .filter(voted -> !voted.before(forgottenBelow) && voted.before(decidedBelow)).count();
  }

  /**
   * Whether no value can have been chosen that these stores lack. That takes a read quorum of each
   * era that may have voted. A master makes eras without the votes of the former acceptors, so
   * there any missing member may have gone on alone.
   *
   * @param decidedByLog whether the log makes the era after that one
   */
  public boolean haveAllChosen(
      Function<Configuration, QuorumSystem> quorums, Predicate<Configuration> decidedByLog) {
    List<NodeId> present = stores.stream().map(Store::id).toList();
    return furthest().isPresent() && missing() == 0 && eras().allMatch(
        era -> quorums.apply(era).isReadQuorum(votersIn(era))
            && (decidedByLog.test(era) || present.containsAll(era.ids())));
  }

  /** The last one that is known to be active, and all that may follow it. */
  private Stream<Configuration> eras() {
    Era active = contents().map(content -> content.eras().active()).reduce(Era.ZERO, Era::max);
    return Stream.concat(
        contents().flatMap(content ->
            new TreeMap<>(content.eras().configurations()).tailMap(active).values().stream()),
        votes().stream().map(Vote::value).filter(value -> value.kind() == Value.Kind.RECONFIGURE)
            .map(Reconfigure::decode)
            .filter(change -> change.expected().compareTo(active) >= 0)
            .map(Reconfigure::configuration).filter(next -> next.validationError().isEmpty()));
  }

  private Set<NodeId> votersIn(Configuration era) {
    return stores.stream()
        .filter(store -> era.votes(store.id(), store.incarnation(), store.content().admitted()))
        .map(Store::id).collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<DurableRecord.Checkpoint> contents() {
    return stores.stream().map(Store::content);
  }
}
