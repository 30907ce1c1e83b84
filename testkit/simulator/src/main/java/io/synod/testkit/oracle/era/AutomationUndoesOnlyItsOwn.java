package io.synod.testkit.oracle.era;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An era that no operator has asked for only takes the vote from an acceptor, or gives it back, or
 * names a new store. A member that an operator has made a learner stays one. When all faults have
 * ended, the acceptors that have lost their votes in this way get them back.
 */
public final class AutomationUndoesOnlyItsOwn extends Oracle {
  private final PossibleConfigurations eras;
  private final Set<NodeId> learnersByRequest = new TreeSet<>();
  private final Set<NodeId> suspended = new TreeSet<>();

  /** Reports to {@code reporter} what {@code eras} show. */
  public AutomationUndoesOnlyItsOwn(ViolationReporter reporter, PossibleConfigurations eras) {
    super(reporter);
    this.eras = eras;
    eras.onDecided(this::decided);
  }

  private void decided(Era era) {
    Configuration before = eras.of(new Era(era.number() - 1));
    Configuration after = eras.of(era);
    // An operator may ask for a learner just when a leader suspends that member.
    boolean requested = eras.isRequested(era, after)
        && Suspension.in(before).containsAll(Suspension.in(after));
    if (requested) {
      suspended.removeIf(id -> !Suspension.of(after, id)); // the operator has decided otherwise
    } else {
      judge(era, before, after);
    }
    Set<NodeId> added = learners(after);
    added.removeAll(learners(before));
    (requested ? learnersByRequest : suspended).addAll(added);
    learnersByRequest.retainAll(learners(after));
    suspended.retainAll(learners(after));
  }

  private void judge(Era era, Configuration before, Configuration after) {
    if (!allVoting(before).sameMembers(allVoting(after))) {
      violated("no operator has asked for era " + era,
          "it changes more than votes: from " + before + " to " + after);
    } else if (!learners(after).containsAll(learnersByRequest)) {
      violated("an operator has made " + learnersByRequest + " learners",
          "era " + era + ", for which no operator has asked, has the acceptors "
              + after.acceptors());
    }
  }

  private static Set<NodeId> learners(Configuration configuration) {
    return configuration.members().stream().filter(member -> member.role() == Role.LEARNER)
        .map(Member::id).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Configuration allVoting(Configuration configuration) {
    return configuration.members(configuration.members().stream()
        .map(m -> m.role() != Role.LEARNER ? m
            : new Member(m.id(), m.incarnation(), m.acceptor(), Role.ACCEPTOR)).toList());
  }

  @Override
  public boolean settled() {
    return suspended.isEmpty();
  }

  @Override
  public void ended(List<ReplicaState> replicas) {
    if (!settled()) {
      violated("a leader has made " + suspended + " learners because they did not answer",
          "they have no vote although all faults have ended");
    }
  }
}
