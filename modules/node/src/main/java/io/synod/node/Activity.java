package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.status.Diagnosis;
import io.synod.reconfig.rules.Suspension;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** What a node has to do, for a host that lets it rest. The answers change nothing. Loop only. */
public final class Activity {
  private final ProtocolStack layers;
  private final Replication replication;
  private final MemberChanges members;
  private final Diagnosis diagnosis;

  Activity(
      ProtocolStack layers, Replication replication, MemberChanges members, Diagnosis diagnosis) {
    this.layers = layers;
    this.replication = replication;
    this.members = members;
    this.diagnosis = diagnosis;
  }

  /** Whether somebody waits for a command, a read or a change of members. */
  public boolean hasRequests() {
    return replication.replica().isAnyWaiting() || members.coordinator().doing().isPresent()
        || !members.client().pending().isEmpty();
  }

  /**
   * What is still to be done; empty if the node has no problem, has applied all that is decided,
   * and the members that can be reached have reported the same log and era.
   */
  public Optional<String> unsettled(Predicate<NodeId> reachable) {
    return diagnosis.problem().or(() -> behind(reachable));
  }

  private Optional<String> behind(Predicate<NodeId> reachable) {
    TotalOrderBroadcast log = layers.broadcast();
    ConfigurationSource eras = layers.configurations();
    if (eras.activeConfiguration().isAuxiliary(layers.context().self())) {
      return Optional.empty(); // it hears only what a quorum needs it for
    } else if (!eras.current().equals(eras.active())) {
      return Optional.of("era " + eras.current() + " is not active yet");
    } else if (!log.delivered().equals(log.decided()) || layers.consensus().inFlight() > 0) {
      return Optional.of("not all commands are applied");
    }
    return eras.learners().stream().filter(reachable).filter(id -> !isLevel(id)).findFirst()
        .map(id -> id + " has no vote, or not the same log");
  }

  /** Whether that member votes as it should, and has reported the log and the era of this node. */
  private boolean isLevel(NodeId member) {
    ConfigurationSource eras = layers.configurations();
    return member.equals(layers.context().self())
        || !Suspension.of(eras.activeConfiguration(), member)
        && layers.broadcast().progressOf(member).filter(
            report -> report.decided().equals(layers.broadcast().decided())
                && report.active().equals(eras.active())).isPresent();
  }

  /** Whether this node leads, and a suspended member that can be reached waits for its vote. */
  public boolean owesVote(Predicate<NodeId> reachable) {
    Configuration active = layers.configurations().activeConfiguration();
    return layers.broadcast().leading()
        && active.ids().stream().anyMatch(id -> Suspension.of(active, id) && reachable.test(id));
  }

  /** The nanoseconds until the next deadline of the state machine, if it has one. */
  public OptionalLong untilDeadline() {
    return replication.time().untilDeadline();
  }
}
