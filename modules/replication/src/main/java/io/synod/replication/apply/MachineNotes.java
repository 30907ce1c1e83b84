package io.synod.replication.apply;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.peers.timing.Durations;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Asks the state machine for its {@linkplain StateMachine#note note}, and writes it into the log.
 * One note is under way at a time. It also says whether the first requests of this node {@linkplain
 * StateMachine#awaitsNotes wait for notes}. Loop thread only.
 */
public final class MachineNotes implements StateMachine.Cluster {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final StateMachine machine;
  private final Applier applier;
  private final LeaderForwarder forwarder;
  private final Supplier<Collection<NodeId>> members;
  private Supplier<Collection<NodeId>> joining = List::of;
  private Predicate<NodeId> answers = peer -> true;
  /** Since when the first command has waited for notes. */
  private OptionalLong heldNanos = OptionalLong.empty();
  /** Null if the state machine may be asked. */
  private Pause pause;

  /** Lasts for {@code nanos}, or until the log has more notes than {@code applied}. */
  private record Pause(long sinceNanos, long nanos, long applied, boolean afterNote) {}

  public MachineNotes(
      NodeContext context, TotalOrderBroadcast broadcast, StateMachine machine, Applier applier,
      LeaderForwarder forwarder, Supplier<Collection<NodeId>> members) {
    this.context = context;
    this.broadcast = broadcast;
    this.machine = machine;
    this.applier = applier;
    this.forwarder = forwarder;
    this.members = members;
    forwarder.holdFirstCommandWhile(this::holdsCommand);
  }

  /** Sets the source of the replicas that a change in progress adds. Set once, before the start. */
  public void joining(Supplier<Collection<NodeId>> replicas) {
    joining = replicas;
  }

  /** Sets from which peers a note can be expected soon. */
  public void expectedOf(Predicate<NodeId> peers) {
    answers = peers;
  }

  @Override
  public NodeId self() {
    return context.self();
  }

  @Override
  public boolean leads() {
    return broadcast.leading();
  }

  @Override
  public List<NodeId> replicas() {
    TreeSet<NodeId> all = new TreeSet<>(members.get());
    all.addAll(joining.get());
    return List.copyOf(all);
  }

  @Override
  public boolean takesNotes() {
    return Feature.NOTES.isIn(applier.logFormat());
  }

  @Override
  public int logFormat() {
    return applier.logFormat();
  }

  @Override
  public long timeMillis() {
    return applier.timeMillis();
  }

  @Override
  public long nanos() {
    return context.clock().nanos();
  }

  /** The note that is under way may be lost, because another node or ballot leads. */
  public void askAgain() {
    pause = null;
  }

  /** Whether a note is sent and not applied, so that it may have to be repeated. */
  public boolean isUnderWay() {
    return pause != null && pause.afterNote();
  }

  /** Whether the state machine waits for notes, and all replicas can send them. */
  public boolean areAwaited() {
    try {
      if (!machine.awaitsNotes(this)) {
        return false;
      }
    } catch (Throwable e) { // user code may throw anything
      warn("awaitsNotes()", e);
      return false;
    }
    return replicas().stream().allMatch(id -> id.equals(self()) || answers.test(id));
  }

  /** Leaves the command enough of its time to succeed. */
  private boolean holdsCommand() {
    heldNanos = OptionalLong.of(heldNanos.orElse(nanos()));
    return nanos() - heldNanos.getAsLong() < requestTimeout() / 2 && areAwaited();
  }

  /** Called before this node's own commands of the turn. */
  public void endOfTurn() {
    boolean unanswered = pause != null && pause.applied() == applier.notes();
    if (unanswered && nanos() - pause.sinceNanos() < pause.nanos()) {
      return;
    }
    long patience = unanswered ? 2 * pause.nanos() : Durations.COSTLY_RESEND;
    pause = null;
    Optional<byte[]> entry;
    try {
      entry = machine.note(this).map(LogEntry::note);
    } catch (Throwable e) { // as above
      warn("note()", e);
      pause = new Pause(nanos(), requestTimeout(), applier.notes(), false);
      return;
    }
    if (entry.isPresent() && takesNotes() && forwarder.offer(entry.get())) {
      pause = new Pause(nanos(), Math.min(patience, requestTimeout()), applier.notes(), true);
    }
  }

  private void warn(String method, Throwable thrown) {
    context.log().warn("the node continues: " + UserCode.threw(method, thrown)
        + ". Correct the state machine", thrown);
  }

  private long requestTimeout() {
    return context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
  }
}
