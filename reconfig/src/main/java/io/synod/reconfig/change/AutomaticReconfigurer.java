package io.synod.reconfig.change;

import io.synod.api.effect.Timers;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import java.time.Duration;
import java.util.List;

/**
 * Changes of members that the leader makes without a request, depending on the active quorum
 * system. Loop thread only.
 *
 * <p>Quorums {@code cheap} (Cheap Paxos): while auxiliaries replace a main acceptor that does not
 * answer, the leader makes that one a learner, so that the auxiliaries are no longer needed. It
 * becomes an acceptor again once it has caught up. Quorums {@code all} with a master (Vertical
 * Paxos): the same, because every acceptor must vote. Quorums {@code diskless}: when a member that
 * has lost its memory has caught up, the next configuration names its new store, and it counts as
 * one that never crashed.
 */
public final class AutomaticReconfigurer {
  private static final String CHEAP = "cheap";
  private static final String ALL = "all";
  private static final String DISKLESS = "diskless";
  /** The time between two changes if no setting defines how long a member must be silent. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long CHECK_NANOS = Duration.ofMillis(100).toNanos();
  /** A learner that is behind by no more than this has caught up. */
  private static final long NEAR = 64;
  /** Within this many pauses, each member of one side of a partition can lead once. */
  private static final int RECENT_PAUSES = 10;

  private final NodeContext context;
  private final ProtocolStack layers;
  private final ActiveConfiguration tracker;
  private final ReconfigurationCoordinator reconfiguration;
  private final long cheapTimeout;
  private final long masterTimeout;
  private final boolean autoRejoin;
  private Timers.Timer timer;
  private long leadingSince;
  /** The last check as the leader. */
  private long checkedAt;
  private boolean confirming;

  public AutomaticReconfigurer(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker,
      ReconfigurationCoordinator reconfiguration) {
    this.context = context;
    this.layers = layers;
    this.tracker = tracker;
    this.reconfiguration = reconfiguration;
    this.cheapTimeout = context.settings().nanos(ChangeSettings.CHEAP_FAILURE_TIMEOUT);
    this.masterTimeout = context.settings().nanos(ChangeSettings.MASTER_FAILURE_TIMEOUT);
    this.autoRejoin = context.settings().get(ChangeSettings.DISKLESS_AUTO_REJOIN);
    this.checkedAt = context.clock().nanos() - RECENT_PAUSES * cheapTimeout;
  }

  /** The leader or the active era may have changed: starts the periodic check if it is needed. */
  public void check() {
    if (timer == null && wanted()) {
      // Both sides of a partition can have a quorum with the auxiliaries, and depose each other's
      // leaders. If each of those waited again, none would ever end this by a change.
      boolean ledRecently = context.clock().nanos() - checkedAt < RECENT_PAUSES * cheapTimeout;
      if (!ledRecently || !active().quorum().equals(CHEAP)) {
        leadingSince = context.clock().nanos();
      }
      timer = context.timers().after(CHECK_NANOS, this::tick);
    }
  }

  private boolean wanted() {
    return (silence() > 0 || autoRejoin && isDiskless(active()))
        && layers.election().leader().filter(context.self()::equals).isPresent();
  }

  /** The time without a message after which an acceptor becomes a learner; 0 for never. */
  private long silence() {
    String quorum = active().quorum();
    boolean all = quorum.equals(ALL) && !layers.configurations().decidedByLog();
    return quorum.equals(CHEAP) ? cheapTimeout : all ? masterTimeout : 0;
  }

  /** The name may be followed by parameters. */
  private static boolean isDiskless(Configuration configuration) {
    return configuration.quorum().startsWith(DISKLESS);
  }

  /** A master may make the next era even if the last one never became active. */
  private Era era() {
    return layers.configurations().decidedByLog() ? layers.configurations().active()
        : layers.configurations().current();
  }

  private Configuration active() {
    return layers.configurations().configuration(era());
  }

  private void tick() {
    timer = null;
    if (!wanted()) {
      return;
    }
    checkedAt = context.clock().nanos();
    if (!active().quorum().equals(CHEAP)) {
      change();
    } else if (!confirming && !due().isEmpty()) {
      changeWhenQuorumAnswers();
    }
    timer = context.timers().after(CHECK_NANOS, this::tick);
  }

  /**
   * A leader in a minority must not propose to continue without the others. If one auxiliary voted
   * for this, the majority would have to read the proposed configuration, and could not reach it.
   */
  private void changeWhenQuorumAnswers() {
    confirming = true;
    layers.broadcast().readIndex(index -> {
      confirming = false;
      if (index >= 0 && wanted()) {
        change();
      }
    });
  }

  /** The members that should get another role or store now. */
  private List<NodeId> due() {
    long pause = silence() > 0 ? silence() : PAUSE_NANOS;
    boolean settled = layers.broadcast().leading()
        && era().equals(layers.configurations().latestDecided())
        && context.clock().nanos() - leadingSince >= pause;
    return !settled ? List.of() : active().members().stream()
        .filter(m -> roleNow(m) != m.role() || isDiskless(active()) && recovered(m))
        .map(Member::id).toList();
  }

  private void change() {
    List<NodeId> due = due();
    if (!due.isEmpty() && reconfiguration.canStartChange()) {
      context.log().info("changing the roles of " + due
          + ", which stopped answering or answer again");
      List<Member> members = active().members().stream()
          .map(m -> new Member(m.id(), m.incarnation(), m.acceptor(), roleNow(m))).toList();
      reconfiguration.change(era(), active().members(members), this::heard);
    }
  }

  private Role roleNow(Member member) {
    if (silence() == 0) {
      return member.role();
    }
    boolean self = member.id().equals(context.self());
    boolean heard = self || tracker.isAlive(member.id(), silence());
    if (member.role() == Role.ACCEPTOR && !heard) {
      return Role.LEARNER;
    }
    return member.role() == Role.LEARNER && heard && near(member)
        ? Role.ACCEPTOR : member.role();
  }

  private boolean near(Member member) {
    return layers.broadcast().decided().minus(tracker.decided(member.id())) <= NEAR;
  }

  /** Its old store had a vote, and its new store could have one now. */
  private boolean recovered(Member member) {
    return member.role().votes() && tracker.replaced(member)
        && tracker.isAlive(member.id(), PAUSE_NANOS) && near(member);
  }

  private void heard(ChangeOutcome outcome) {
    leadingSince = context.clock().nanos(); // wait before the next change, whatever the outcome
  }
}
