package io.synod.replication.apply;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.peers.timing.Durations;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineRunner.Hook;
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
public final class MachineNotes {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final MachineSide machine;
  private final LeaderForwarder forwarder;
  private final Supplier<Collection<NodeId>> members;
  /** The replicas that a change in progress adds. */
  private final Supplier<Collection<NodeId>> joining;
  /** From which peers a note can be expected soon. */
  private final Predicate<NodeId> answers;
  /** Since when the first command has waited for notes. */
  private OptionalLong heldNanos = OptionalLong.empty();
  /** Null if a note may be sent. */
  private Pause pause;
  /** Null if the next question is due. */
  private View asked;
  /** The last result of {@link #replicas}, which is asked for each instance. */
  private List<NodeId> sorted = List.of();
  private boolean isAsking;
  private boolean awaitsNotes;

  /** Lasts for {@code nanos}, or until the log has more notes than {@code applied}. */
  private record Pause(long sinceNanos, long nanos, long applied, boolean afterNote) {}

  /** For the machine's thread, when it has applied the log up to {@code after}. */
  private record View(NodeId self, boolean leads, List<NodeId> replicas, long nanos,
      InstanceId after, Applier applier) implements StateMachine.Cluster {
    @Override
    public boolean takesNotes() {
      return Feature.NOTES.isIn(logFormat());
    }

    @Override
    public int logFormat() {
      return applier.logFormat();
    }

    @Override
    public long timeMillis() {
      return applier.timeMillis();
    }
  }

  public MachineNotes(NodeContext context, TotalOrderBroadcast broadcast, MachineSide machine,
      LeaderForwarder forwarder, Supplier<Collection<NodeId>> members,
      Supplier<Collection<NodeId>> joining, Predicate<NodeId> answers) {
    this.joining = joining;
    this.answers = answers;
    this.context = context;
    this.broadcast = broadcast;
    this.machine = machine;
    this.forwarder = forwarder;
    this.members = members;
    this.awaitsNotes = machine.calls().overrides(Hook.NOTES);
    forwarder.holdFirstCommandWhile(this::holdsCommand);
  }

  private List<NodeId> replicas() {
    Collection<NodeId> present = members.get();
    if (!joining.get().isEmpty() || present.size() != sorted.size()
        || !sorted.containsAll(present)) {
      TreeSet<NodeId> all = new TreeSet<>(present);
      all.addAll(joining.get());
      sorted = List.copyOf(all);
    }
    return sorted;
  }

  private long nanos() {
    return context.clock().nanos();
  }

  /** The note that is under way may be lost, because another node or ballot leads. */
  public void askAgain() {
    pause = null;
    asked = null;
  }

  /** Called many times a second, because the members and the clock change without the log. */
  public void tick() {
    asked = null;
  }

  /** Whether a note is sent and not applied, so that it may have to be repeated. */
  public boolean isUnderWay() {
    return pause != null && pause.afterNote();
  }

  /** Whether the state machine waits for notes, or has not said so yet, and all can send them. */
  public boolean areAwaited() {
    return awaitsNotes
        && replicas().stream().allMatch(id -> id.equals(context.self()) || answers.test(id));
  }

  /** Leaves the command enough of its time to succeed. */
  private boolean holdsCommand() {
    heldNanos = OptionalLong.of(heldNanos.orElse(nanos()));
    return nanos() - heldNanos.getAsLong() < requestTimeout() / 2 && areAwaited();
  }

  /** Called before this node's own commands of the turn. */
  public void endOfTurn() {
    if (isAsking || !machine.calls().overrides(Hook.NOTES) || isAnswerFresh()) {
      return;
    }
    View view = new View(context.self(), broadcast.leading(), replicas(), nanos(),
        machine.handed(), machine.applier());
    StateMachine user = machine.applier().machine();
    asked = view;
    isAsking = true;
    boolean isRoutine = !awaitsNotes && machine.hasBacklog();
    machine.calls().append(Call.of("awaitsNotes()", () -> user.awaitsNotes(view),
        answer -> awaitsNotes = answer).onFailure(thrown -> {
          if (awaitsNotes) {
            warn("awaitsNotes()", thrown);
          }
          awaitsNotes = false;
        }).awaited(!isRoutine));
    if (isPaused() && view.after().equals(machine.applied())) {
      machine.calls().append(Call.marker(() -> isAsking = false));
    } else {
      machine.calls().append(
          Call.of("note()", () -> user.note(view).map(LogEntry::note), this::send)
              .onFailure(this::failed).awaited(!isRoutine));
    }
  }

  private boolean isAnswerFresh() {
    return asked != null && asked.after().equals(machine.handed())
        && asked.leads() == broadcast.leading();
  }

  private boolean isUnanswered() {
    return pause != null && pause.applied() == machine.state().notes();
  }

  private boolean isPaused() {
    return isUnanswered() && nanos() - pause.sinceNanos() < pause.nanos();
  }

  private void send(Optional<byte[]> entry) {
    isAsking = false;
    if (isPaused()) {
      return;
    }
    long patience = isUnanswered() ? 2 * pause.nanos() : Durations.COSTLY_RESEND;
    pause = null;
    if (entry.isPresent() && Feature.NOTES.isIn(machine.state().format())
        && forwarder.offer(entry.get())) {
      pause =
          new Pause(nanos(), Math.min(patience, requestTimeout()), machine.state().notes(), true);
    }
  }

  private void failed(Throwable thrown) {
    isAsking = false;
    if (!isPaused()) {
      warn("note()", thrown);
      pause = new Pause(nanos(), requestTimeout(), machine.state().notes(), false);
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
