package io.synod.node;

import io.synod.api.format.Feature;
import io.synod.api.membership.MemberSetup;
import io.synod.api.message.ReplicationMessage.RaiseLevel;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.node.UpgradeStatus.MemberRelease;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.limits.ReplicationSettings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Answers {@code Node.upgradeStatus} and {@code Node.finalizeUpgrade}. Only answers that arrive
 * after the request count, because a member may just have gone back. Loop thread only.
 */
public final class UpgradeRequests {
  /** Enough to connect to a member that has just started. */
  private static final long ANSWER_NANOS = 3 * Durations.RESEND_MAX;

  private final ProtocolStack layers;
  private final NodeContext context;
  private final Replication replication;
  private final Function<NodeId, Optional<MemberSetup>> setups;

  UpgradeRequests(ProtocolStack layers, Replication replication,
      Function<NodeId, Optional<MemberSetup>> setups) {
    this.layers = layers;
    this.context = layers.context();
    this.replication = replication;
    this.setups = setups;
  }

  /** Calls one of the two, once. */
  public void status(Consumer<UpgradeStatus> then, Consumer<RuntimeException> failed) {
    Collection<NodeId> replicas = layers.configurations().learners();
    if (replication.upgrade().isInHost()) {
      failed.accept(new IllegalArgumentException(
          "a group has the level of its hosts: ask the host instead of its replica"));
    } else if (!replicas.contains(context.self())) {
      failed.accept(new IllegalArgumentException(context.self() + " has no log, because it is an"
          + " auxiliary or no member: ask one of " + replicas));
    } else {
      collect(context.clock().nanos(), then);
    }
  }

  private void collect(long begun, Consumer<UpgradeStatus> then) {
    List<MemberRelease> members = replication.upgrade().processes().map(Member::id).sorted()
        .distinct().map(id -> releaseOf(id, begun)).toList();
    if (members.stream().allMatch(member -> member.highestLevel().isPresent())
        || context.clock().nanos() - begun >= ANSWER_NANOS) {
      then.accept(statusWith(members));
    } else {
      later(() -> collect(begun, then));
    }
  }

  private MemberRelease releaseOf(NodeId id, long askedAt) {
    return new MemberRelease(id, setups.apply(id).map(MemberSetup::release),
        id.equals(context.self()) ? OptionalInt.of(Feature.HIGHEST_LEVEL)
            : replication.formats().highestAfter(id, askedAt));
  }

  private UpgradeStatus statusWith(List<MemberRelease> members) {
    return new UpgradeStatus(replication.level(), Feature.HIGHEST_LEVEL, members);
  }

  /** Calls one of the two, once. */
  public void finalizeUpgrade(Consumer<UpgradeStatus> then, Consumer<RuntimeException> failed) {
    long timeout = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    status(found -> found.obstacle().ifPresentOrElse(
        why -> failed.accept(new IllegalArgumentException("nothing was changed: " + why)),
        () -> raise(found.members(), context.clock().nanos() + timeout, then, failed)), failed);
  }

  private void raise(List<MemberRelease> members, long deadline, Consumer<UpgradeStatus> then,
      Consumer<RuntimeException> failed) {
    UpgradeStatus now = statusWith(members);
    if (now.isFinal()) {
      then.accept(now);
    } else if (context.clock().nanos() - deadline >= 0) {
      failed.accept(new IllegalStateException("no leader has confirmed the new level in time. It"
          + " may still take effect, so repeat the request, and do not roll back"));
    } else {
      layers.election().leader()
          .filter(leader -> replication.formats().peerReads(leader, Feature.FINALIZING))
          .ifPresent(to -> context.effects().sendNow(to, new RaiseLevel(now.highestLevel())));
      later(() -> raise(members, deadline, then, failed));
    }
  }

  private void later(Runnable step) {
    TimerKind.RETRANSMISSION.after(context.timers(), Durations.RESEND, step);
  }
}
