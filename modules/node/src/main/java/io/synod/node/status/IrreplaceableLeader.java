package io.synod.node.status;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.node.finding.MemberText;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Suspension;
import io.synod.reconfig.rules.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns while the acceptors that answer are a write quorum, but no read quorum, as in a grid that
 * has lost a row. Only the leader in office can then change the members. Loop thread only.
 */
final class IrreplaceableLeader {
  private final MemberView members;
  private final ConfigurationRules rules;
  private final boolean isInHost;
  /** To judge a change is expensive, so it is repeated only when the situation has changed. */
  private Situation judged;
  private Optional<String> command = Optional.empty();

  private record Situation(Configuration active, Set<NodeId> missing) {}

  IrreplaceableLeader(MemberView members, ConfigurationRules rules, boolean isInHost) {
    this.members = members;
    this.rules = rules;
    this.isInHost = isInHost;
  }

  Optional<String> warning() {
    Configuration active = members.active();
    return members.irreplaceableLeader(active).map(leader -> {
      Situation now = new Situation(active, members.notVoting(active));
      if (!now.equals(judged)) {
        judged = now;
        command = commandFor(now);
      }
      String warning = "the leader " + leader + " must not stop: it takes writes, but no new leader"
          + " could be elected, because " + members.missing(active);
      if (rules.obstacleToLeave(active, id -> !now.missing().contains(id)).isPresent()) {
        return warning + " A master cannot change the members without them. If they are lost, take"
            + " a backup at " + leader + ", and restore it";
      }
      return warning + " If they are lost, "
          + command.map(text -> "run '" + text + "'").orElse("change to members without them")
          + " while " + leader + " leads. That loses no data";
    });
  }

  /**
   * A change to the remaining members that the rules accept. Majorities come first: in a grid of
   * fewer members, a write might be on one disk only.
   */
  private Optional<String> commandFor(Situation now) {
    List<Member> left = now.active().members().stream().filter(
        member -> !now.missing().contains(member.id()) && !Suspension.of(now.active(), member.id()))
        .toList();
    String change = isInHost
        ? "groups change NAME --copies " + left.stream().filter(Member::isProcess).count()
        : "members set " + left.stream().map(MemberText::seat).collect(Collectors.joining(","));
    return Stream.of("majority", now.active().quorum())
        .filter(quorum -> isAccepted(now.active(), left, quorum)).findFirst()
        .map(quorum -> "synod " + change + " --quorum " + quorum);
  }

  private boolean isAccepted(Configuration active, List<Member> left, String quorum) {
    Change change = new Change.SetWithQuorum(left.stream().map(Seat::of).toList(), quorum);
    Verdict verdict = rules.judge(active, change.applyTo(active));
    return verdict.refusals().isEmpty() && verdict.obstacle().isEmpty();
  }
}
