package io.synod.replication.apply;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.log.LogDigests;
import io.synod.replication.machine.Call;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets the machine's thread take and restore {@link StateSnapshots}. Loop thread only. */
public final class MachineSnapshots {
  private final NodeContext context;
  private final MachineSide machine;
  private final Snapshots snapshots;
  private final StateSnapshots states;
  /** The view whose instance is decided, but not delivered yet. */
  private Optional<Wanted> wanted = Optional.empty();

  /** Receives a view of the state. One of the last three methods is called. */
  public interface Capture {
    /** The log before the view is delivered. */
    default void queued() {}

    void captured(SnapshotContent content, long usedNanos);

    void failed(Throwable thrown, long usedNanos);

    /** A snapshot of a peer has replaced the state before the view was taken. */
    void outdated();
  }

  /** What precedes the sessions in a snapshot. */
  public record Start(SnapshotHead head, LogDigests digests) {}

  public MachineSnapshots(NodeContext context, MachineSide machine, Snapshots snapshots) {
    this.context = context;
    this.machine = machine;
    this.snapshots = snapshots;
    this.states = new StateSnapshots(machine.applier());
  }

  /** For a stopped store, whose machine is idle. */
  public SnapshotContent takeNow(KnownConfigurations eras, LogDigests digests) {
    Invariant.check(machine.calls().isIdle(), "the state machine is at %s of %s", machine.applied(),
        machine.handed());
    return states.take(eras, digests);
  }

  /**
   * A view of the state.
   *
   * @param at a decided instance that the machine has not passed
   * @param eras those as of that instance
   * @param isWritten whether it will be the next snapshot, and so needs its files
   */
  public record Wanted(InstanceId at, KnownConfigurations eras, boolean isWritten, Capture then) {}

  /** Takes that view when the machine has got the log up to there. One at a time. */
  public void capture(Wanted view, LogDigests digests) {
    wanted = Optional.of(view);
    delivered(digests);
  }

  /** The values that these digests cover are delivered, or replaced by a snapshot. */
  public void delivered(LogDigests digests) {
    if (wanted.isPresent() && !digests.last().instance().before(wanted.get().at())) {
      Wanted view = wanted.get();
      wanted = Optional.empty();
      view.then().queued();
      append(view, digests);
    }
  }

  private void append(Wanted view, LogDigests digests) {
    Capture then = view.then();
    LogDigests upToHere = new LogDigests(context.settings());
    upToHere.replaceBy(digests);
    machine.calls().append(new Call() {
      private SnapshotContent content;
      private Throwable thrown;

      @Override
      protected String name() {
        return "snapshot()";
      }

      @Override
      protected void run() {
        if (!machine.applier().applied().equals(view.at())) {
          return;
        }
        try {
          content = states.take(view.eras(), upToHere);
        } catch (Invariant.Broken e) {
          throw e;
        } catch (Throwable e) { // user code may throw anything
          thrown = e;
        }
        if (content != null && view.isWritten()) {
          snapshots.captureFiles(machine.applier().logFormat());
        }
      }

      @Override
      protected void end(long usedNanos) {
        if (content != null) {
          then.captured(content, usedNanos);
        } else if (thrown != null) {
          then.failed(thrown, usedNanos);
        } else {
          then.outdated();
        }
      }
    });
  }

  public void release(SnapshotContent content) {
    machine.calls().ask(Call.of("release()", () -> {
      content.release();
      return content;
    }, any -> {}).onFailure(thrown -> context.log().warn("the node continues: "
        + UserCode.threw("release()", thrown)
        + ". Correct the snapshot code of the state machine; it may keep memory", thrown)));
  }

  /**
   * For a node that starts: returns the start of its newest snapshot at once, so that the node can
   * vote while the machine restores it.
   */
  public Start startFrom(InstanceId last, Consumer<Start> restored) {
    List<Start> start = new ArrayList<>(1);
    restore(last, snapshots::restoreLatest,
        result -> result.ifPresent(restored.andThen(start::add)));
    if (start.isEmpty()) { // a tool has restored it by now, and may have read a one-way stream
      snapshots.readLatest(content -> {
        LogDigests digests = new LogDigests(context.settings());
        start.add(new Start(DetachedSnapshots.head(content, last, digests), digests));
      });
      machine.beginsWith(start.get(0).head());
    }
    return start.get(0);
  }

  /** Restores the newest snapshot, which is that of a peer. Empty if the log has passed it. */
  public void restoreReceived(InstanceId last, Consumer<Optional<Start>> then) {
    restore(last, snapshots::restoreReceived, then);
  }

  private void restore(
      InstanceId last, Consumer<Snapshots.Reader> source, Consumer<Optional<Start>> then) {
    machine.calls().ask(Call.of("restore()", () -> {
      List<Runnable> result = new ArrayList<>(List.of(() -> then.accept(Optional.empty())));
      if (machine.applier().applied().before(last) || last.equals(InstanceId.NONE)) {
        source.accept(content -> result.set(0, read(content, last, then)));
      }
      return result.get(0);
    }, Runnable::run).beforeLog());
  }

  /** On the machine's thread. Returns what the loop must do. */
  private Runnable read(InputStream content, InstanceId last, Consumer<Optional<Start>> then)
      throws IOException {
    LogDigests digests = new LogDigests(context.settings());
    SnapshotHead head = machine.applier().head(states.restore(content, last, digests));
    Invariant.check(head.applied().equals(last), "snapshot restored %s, expected %s",
        head.applied(), last);
    AppliedState after = machine.applier().state();
    boolean isWhole = content.read() < 0;
    return () -> {
      if (!isWhole) {
        context.log().warn("restore() of the state machine did not read the whole snapshot, so a"
            + " part of the state may be missing: compare it with snapshot()");
      }
      machine.restored(head, after);
      then.accept(Optional.of(new Start(head, digests)));
    };
  }
}
