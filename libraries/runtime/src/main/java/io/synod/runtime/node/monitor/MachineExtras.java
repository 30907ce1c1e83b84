package io.synod.runtime.node.monitor;

import io.synod.api.effect.Snapshots;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.Preadmission;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Keeps the last answers of {@link StateMachine.Extras}. Loop thread only, unless noted. */
public final class MachineExtras {
  /** A restore needs up to 1.3 times the state, and the log needs some of the rest. */
  private static final int WARNING_PERCENT = 60;

  private final MachineCalls calls;
  private final StateMachine machine;
  private final Snapshots snapshots;
  private final Optional<StateMachine> admitter;
  private Optional<SnapshotInfo> askedAfter = Optional.empty();
  private boolean wasAsked;
  private LongConsumer onSize = bytes -> {};
  private volatile Answers last = Answers.NONE;

  private record Answers(long heapBytes, boolean ignoresDataLimit, Predicate<byte[]> admits) {
    static final Answers NONE = new Answers(0, false, command -> false);
  }

  private static final class Counter extends OutputStream {
    private long bytes;

    @Override
    public void write(int one) {
      bytes++;
    }

    @Override
    public void write(byte[] many, int offset, int length) {
      bytes += length;
    }
  }

  /**
   * {@code machine} is that of the user, so that observers do not see it being weighed.
   *
   * @param admitter the machine whose {@link Preadmission} the threads that submit may run
   */
  public MachineExtras(MachineCalls calls, StateMachine machine, Snapshots snapshots,
      Optional<StateMachine> admitter) {
    this.admitter = admitter;
    this.calls = calls;
    this.machine = machine;
    this.snapshots = snapshots;
  }

  /** Asks the state machine, unless it was asked since the newest snapshot. */
  public void renew() {
    if (wasAsked && askedAfter.equals(snapshots.newest())) {
      return;
    }
    wasAsked = true;
    askedAfter = snapshots.newest();
    calls.ask(Call.of("extras()", () -> {
      StateMachine.Extras extras = machine.extras();
      return new Answers(Math.max(0, extras.heapBytes()), extras.ignoresDataLimit(),
          extras instanceof Preadmission own && admitter.filter(own::isFor).isPresent()
              ? own::admitsUnchanged : Answers.NONE.admits);
    }, this::take).onFailure(thrown -> take(Answers.NONE)));
  }

  private void take(Answers answers) {
    last = answers;
    onSize.accept(stateBytes());
  }

  /**
   * The heap that the state needs as of the newest snapshot, whose length stands in if the state
   * machine says nothing.
   */
  public long stateBytes() {
    return last.heapBytes > 0 || machine instanceof DiskStateMachine ? last.heapBytes
        : inHeap(askedAfter.map(SnapshotInfo::length).orElse(0L));
  }

  /** A snapshot that is longer than all objects of the process is of data that is elsewhere. */
  private static long inHeap(long snapshotBytes) {
    Runtime process = Runtime.getRuntime();
    return snapshotBytes > process.totalMemory() - process.freeMemory() ? 0 : snapshotBytes;
  }

  /** The listener gets {@link #stateBytes} whenever the state machine has answered. */
  public void onSize(LongConsumer listener) {
    onSize = listener;
  }

  /**
   * Finds the size of the state as it is now, from a snapshot that is only counted: small commands
   * can build a large state long before its first snapshot. No other snapshot may be under way.
   *
   * @param then gets nothing if the state is on disk, or the state machine has failed
   */
  public void weigh(Consumer<OptionalLong> then) {
    if (machine instanceof DiskStateMachine) {
      then.accept(OptionalLong.empty());
      return;
    }
    calls.ask(Call.of("snapshot()", () -> {
      SnapshotContent view = machine.snapshot();
      try (Counter out = new Counter()) {
        view.writeTo(out);
        long told = machine.extras().heapBytes();
        return OptionalLong.of(told > 0 ? told : inHeap(out.bytes));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        view.release();
      }
    }, then).onFailure(thrown -> then.accept(OptionalLong.empty())));
  }

  /** Any thread. */
  public boolean ignoresDataLimit() {
    return last.ignoresDataLimit;
  }

  /** Whether that command needs no call of {@link StateMachine#admit}. Any thread. */
  public boolean admitsUnchanged(byte[] command) {
    return last.admits.test(command);
  }

  /** The estimate is as old as the last snapshot, so the heap must confirm it. */
  public Optional<String> warning() {
    long heap = Runtime.getRuntime().maxMemory();
    long heapBytes = last.heapBytes;
    if (heapBytes < heap / 100 * WARNING_PERCENT || HeapUse.now().used() < heap / 2) {
      return Optional.empty();
    }
    return Optional.of("the state needs about " + (heapBytes >> 20) + " MB of a heap of "
        + (heap >> 20) + " MB, and a restore needs up to a third more. Give the node more memory"
        + " (-Xmx), delete data, or keep it on disk");
  }
}
