package io.synod.node.status;

import io.synod.api.membership.MemberGoal;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.node.finding.Finding;
import io.synod.node.finding.Finding.Kind;
import io.synod.node.finding.MemberText;
import io.synod.node.store.CheckResult.Objection;
import io.synod.node.store.CheckResult.Reason;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreStatus;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.rules.Suspension;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Puts into words why this node does not vote: its {@link StoreStatus}, or its role. */
final class OwnVote {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final StoreChecks store;
  private final MemberView members;
  private final Supplier<MemberGoal> goal;
  /** A host adds and removes this node, so the operator has nothing to do about that. */
  private final boolean hosted;

  OwnVote(NodeContext context, ConfigurationSource configurations, LocalAcceptor acceptor,
      StoreChecks store, MemberView members, Supplier<MemberGoal> goal, boolean hosted) {
    this.context = context;
    this.configurations = configurations;
    this.acceptor = acceptor;
    this.store = store;
    this.members = members;
    this.goal = goal;
    this.hosted = hosted;
  }

  /** The node may have the wrong data directory, which would explain all other problems. */
  Optional<Finding> wrongDirectory() {
    return store.strangers().problem().map(text -> new Finding(Kind.OTHER_CLUSTER, text))
        .or(() -> store.status().withoutVote()
            .filter(why -> why.reason() == Reason.BOOTSTRAP_FORBIDDEN).map(this::explain));
  }

  /** What keeps this node out, whether or not there is a leader. */
  Optional<Finding> problem() {
    if (self().isEmpty()) {
      return Optional.of(notAMember(members.active()));
    }
    Role role = self().get().role();
    return store.status().withoutVote()
        .filter(why -> role.votes() || role == Role.PROPOSER && store.isFounding())
        .or(() -> barred().filter(why -> why.reason() == Reason.LOGS_DIFFER))
        .map(this::explain);
  }

  /** Why it does not vote yet, although it has a leader and has caught up. */
  Optional<Finding> pending() {
    return self().filter(self -> self.role() != Role.LEARNER)
        .flatMap(self -> barred()).map(this::explain)
        .or(this::suspended)
        .or(this::votePending);
  }

  /** The rest of a sentence about this node, if it waits for peers after a restart. */
  Optional<String> awaitsPeers() {
    return barred().filter(why -> why.reason() == Reason.RESTARTED && !why.peers().isEmpty())
        .map(why -> hasRestarted(why.peers()));
  }

  /** A proposer with a new store serves, but cannot take over from the leader. */
  Optional<Finding> warning() {
    return store.status().withoutVote().filter(why -> why.reason() == Reason.NOT_FIRST_STORE)
        .flatMap(why -> self()).filter(self -> self.role() == Role.PROPOSER)
        .map(self -> new Finding(Kind.WARNING, self.id() + " cannot lead, because its store is not"
            + " the one that the cluster knows. Run: " + MemberText.replaceByItself(self),
            "this node can lead again", Finding.GRACE_NANOS));
  }

  private Optional<Objection> barred() {
    return store.status() instanceof StoreStatus.Barred barred
        ? Optional.of(barred.why()) : Optional.empty();
  }

  private Finding explain(Objection why) {
    NodeId self = context.self();
    String isNew = "the store of " + self + " is new";
    return switch (why.reason()) {
      case BOOTSTRAP_FORBIDDEN ->
          new Finding(Kind.NEW_CLUSTER, awaitsCall() + ChangeSettings.bootstrapForbidden(self));
      case CLUSTER_EXISTS -> new Finding(Kind.NO_VOTE, isNew + ", but its cluster exists already,"
          + " with the members " + members.active().ids() + ". If a quorum has its data, run '"
          + replaceCommand() + "'; otherwise see 'Lost majority' in docs/repair.md. For a new"
          + " cluster, stop all these nodes and empty their directories");
      case FOUNDING -> new Finding(Kind.NEW_CLUSTER, why.peers().isEmpty()
          ? isNew + ". It bootstraps a cluster in a moment, unless members of an existing one call"
          : isNew + " and gets its vote once it has met the other initial members. It waits for "
              + why.peers() + ": all initial members of a new cluster must run at the same time"
              + " once. " + members.advice(why.peers()));
      case NOT_ON_DISK -> new Finding(Kind.NEW_CLUSTER, isNew + " and gets its vote when its first"
          + " records are on disk. If this lasts, check the disk");
      case NOT_FIRST_STORE -> new Finding(Kind.NO_VOTE, self + " has no vote, because its store is"
          + " not the one that the cluster knows. Give the vote to the new store: "
          + replaceCommand());
      case RESTARTED, OLD_COPY -> // an old copy stops after its next fsync, and says why
          new Finding(Kind.NO_VOTE, self + hasRestarted(why.peers()).stripTrailing());
      case LOGS_DIFFER -> new Finding(Kind.LOGS_DIFFER, "the log of this node differs from those"
          + " of " + why.peers() + ", and no quorum has the same log: this node serves no requests"
          + " until one has. Start the other members, or see 'Replicas that differ' in"
          + " docs/repair.md");
      case SECOND_CLUSTER ->
          new Finding(Kind.OTHER_CLUSTER, store.strangers().problem().orElseThrow());
    };
  }

  private String awaitsCall() {
    return members.active().members().size() > 1 ? "" : context.self() + " is not a member yet, and"
        + " waits for 'synod members add' or 'replace'. If it is not meant to join a cluster: ";
  }

  private String replaceCommand() {
    return MemberText.replaceByItself(self().orElseThrow());
  }

  private Optional<Member> self() {
    return members.active().member(context.self());
  }

  private String hasRestarted(Set<NodeId> awaited) {
    return " has restarted, and votes when other nodes have confirmed that its data directory"
        + " was not rolled back. " + members.advice(awaited);
  }

  /** Also if that is only decided: the node is about to lose its vote. */
  private Optional<Finding> suspended() {
    Optional<Configuration> decided =
        configurations.known(configurations.eras().latestDecided());
    return Stream.concat(Stream.of(members.active()), decided.stream())
        .filter(era -> Suspension.of(era, context.self())).findAny()
        .map(era -> new Finding(Kind.NO_VOTE, context.self() + " has lost its vote, because it did"
            + " not answer. The leader gives it back when this node has caught up"));
  }

  /** Until the era that names a new store is active, a new leader needs the former store. */
  private Optional<Finding> votePending() {
    Configuration active = members.active();
    boolean former = active.acceptors().contains(context.self())
        && !active.votes(context.self(), context.incarnation(), store.isFirstStore());
    return acceptor.currentBallot()
        .filter(ballot -> former && configurations.active().compareTo(ballot.era()) < 0)
        .map(ballot -> new Finding(Kind.NO_VOTE, "the new store of " + context.self() + " has its"
            + " vote when era " + ballot.era() + " is active. If this lasts, 'synod members list'"
            + " says what the change waits for"));
  }

  private Finding notAMember(Configuration active) {
    String self = context.self().name();
    String members = "the members of era " + configurations.active() + " are "
        + active.ids();
    boolean voted = store.status().withoutVote().isEmpty() || store.isFirstStore()
        || context.initialConfiguration().member(context.self()).isPresent()
            && context.initialConfiguration().members().size() > 1;
    boolean isCandidate =
        goal.get().candidates().stream().anyMatch(seat -> seat.id().equals(context.self()));
    // A node outside may not know the goal, which is in the log.
    String command = goal.get().isNone()
        ? "'synod members add' or 'replace' ('want' if the cluster has a goal)"
        : "'synod members want'";
    String advice = hosted ? "Its host deletes it when the move is complete"
        : isCandidate ? "The leader adds it again if the goal still needs it"
        : this.members.knowsDifference() ? "Keep its data, which differs from that of a member"
        : "Switch it off, or make it a member again with " + command;
    String awaited = hosted || isCandidate ? "the leader to add it" : command;
    return voted ? new Finding(Kind.REMOVED, self + " is no longer a member of the cluster: "
        + members + ". " + advice)
        : new Finding(Kind.NOT_A_MEMBER, self + " is not a member yet and waits for " + awaited
            + ": " + members);
  }
}
