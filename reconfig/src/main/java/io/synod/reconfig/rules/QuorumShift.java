package io.synod.reconfig.rules;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Quorums;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds out whether a change of members alters the quorums among those that stay. That happens if a
 * plugin takes the row or site of an acceptor from the order of the names. Pure; any thread.
 */
public final class QuorumShift {
  private final Configuration before;
  private final QuorumShape old;
  private final QuorumShape next;
  private final List<NodeId> staying;

  private QuorumShift(
      Function<Configuration, QuorumSystem> quorums, Configuration before, Configuration after) {
    this.before = before;
    this.old = new QuorumShape(quorums.apply(before));
    this.next = new QuorumShape(quorums.apply(after));
    this.staying = before.acceptors().stream().filter(after.acceptors()::contains)
        .filter(id -> before.isAuxiliary(id) == after.isAuxiliary(id)).toList();
  }

  /**
   * A warning with an example of the shift. Empty if there is none, if the change asks for other
   * quorums, or if the quorums are unusable.
   */
  public static Optional<String> warning(
      Function<Configuration, QuorumSystem> quorums, Configuration from, Configuration to) {
    Configuration before = Suspension.lifted(from);
    Configuration after = Suspension.lifted(Suspension.carriedOver(from, to));
    // With the quorums 'sites', the operator places the members, and their names do not matter.
    if (before.acceptors().equals(after.acceptors()) || Quorums.name(after.quorum()).equals("sites")
        || !Quorums.name(before.quorum()).equals(Quorums.name(after.quorum()))) {
      return Optional.empty();
    }
    return QuorumTraits.ifTheyFit(quorums, after,
            any -> new QuorumShift(quorums, before, after).example())
        .flatMap(example -> example)
        .map(example -> "this change alters the quorums among the members that stay: " + example
            + ". The quorums " + after.quorum() + " may place them in other rows or sites now, so"
            + " other failures can stop the service. Where places follow the order of the names,"
            + " give a new member a name that sorts into its own row or site, or use the quorums"
            + " 'sites' (docs/sites.md)");
  }

  /** More or fewer acceptors always need other quorums. Then only their grouping is compared. */
  private Optional<String> example() {
    boolean isExchange = old.system().acceptors().size() == next.system().acceptors().size()
        && staying.size() == before.acceptors().stream()
            .filter(next.system().acceptors()::contains).count();
    return (isExchange ? alteredQuorum() : Optional.<String>empty()).or(this::alteredGrouping);
  }

  private Optional<String> alteredQuorum() {
    return old.sets().filter(staying::containsAll).filter(this::isAltered)
        .min(Comparator.comparingInt(Set::size)).map(some -> {
          boolean writes = next.system().isWriteQuorum(some);
          boolean ofWrites = old.system().isWriteQuorum(some) != writes;
          boolean gained = ofWrites ? writes : next.system().isReadQuorum(some);
          return some + (gained ? " become a " : " are no longer a ")
              + (ofWrites ? "write" : "read") + " quorum";
        });
  }

  private boolean isAltered(Set<NodeId> some) {
    return QuorumTraits.kind(old.system(), some) != QuorumTraits.kind(next.system(), some);
  }

  /** To be interchangeable is transitive, so one member stands for each group. */
  private Optional<String> alteredGrouping() {
    List<NodeId> groups = new ArrayList<>();
    for (NodeId id : staying) {
      boolean isPlaced = false;
      for (NodeId other : groups) {
        if (before.isAuxiliary(id) == before.isAuxiliary(other)) {
          boolean together = old.areInterchangeable(other, id);
          if (together != next.areInterchangeable(other, id)) {
            return Optional.of(other + " and " + id + (together ? " can no longer" : " can now")
                + " take each other's place");
          }
          isPlaced |= together;
        }
      }
      if (!isPlaced) {
        groups.add(id);
      }
    }
    return Optional.empty();
  }
}
