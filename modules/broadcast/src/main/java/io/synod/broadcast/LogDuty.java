package io.synod.broadcast;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Durations;

/**
 * Whether this node learns decisions. An auxiliary does not, because it may be too small for the
 * state. Nor does a new node that may be about to become one. The leader invites them if they are
 * to get another role, by a {@code Decided}, which it sends to no other auxiliary.
 */
final class LogDuty {
  /** The leader repeats the invitation much more often, until the node has caught up. */
  private static final long INVITED_NANOS = 5 * Durations.RESEND_MAX;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private boolean waitsForInvitation;
  private long invitedUntil;

  LogDuty(NodeContext context, ConfigurationSource configurations) {
    this.context = context;
    this.configurations = configurations;
    this.invitedUntil = context.clock().nanos();
  }

  /** Called regularly, and when an era has become active; the log ends at {@code decided}. */
  void check(InstanceId decided) {
    Configuration active = configurations.activeConfiguration();
    boolean mayBecomeOne = decided.equals(InstanceId.NONE)
        && (usesAuxiliaries(active) || usesAuxiliaries(context.initialConfiguration()));
    waitsForInvitation = !configurations.learners().contains(context.self())
        && (active.isAuxiliary(context.self()) || mayBecomeOne);
  }

  private static boolean usesAuxiliaries(Configuration configuration) {
    return configuration.quorum().equals("cheap") || !configuration.auxiliaries().isEmpty();
  }

  void invited() {
    if (waitsForInvitation) {
      invitedUntil = context.clock().nanos() + INVITED_NANOS;
    }
  }

  boolean keepsLog() {
    return !waitsForInvitation || context.clock().nanos() - invitedUntil < 0;
  }
}
