package io.synod.runtime.node.monitor;

import io.synod.api.effect.Snapshots;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotInfo;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the last answers of {@link StateMachine.Extras}. Loop thread only, unless noted. */
public final class MachineExtras {
  /** A restore needs up to 1.3 times the state, and the log needs some of the rest. */
  private static final int WARNING_PERCENT = 60;
  /** Of the groups of a host, only those warn that have this part of all states. */
  private static final int NOTABLE_PART = 16;

  private final MachineCalls calls;
  private final StateMachine machine;
  private final Snapshots snapshots;
  private final AtomicLong ofProcess;
  private Optional<SnapshotInfo> askedAfter = Optional.empty();
  private boolean wasAsked;
  private long heapBytes;
  private volatile boolean ignoresDataLimit;
  private volatile Optional<String> codeVersion = Optional.empty();

  private record Answers(long heapBytes, boolean ignoresDataLimit, String codeVersion) {}

  /** {@code ofProcess} counts the bytes of all states that share this node's heap. */
  public MachineExtras(
      MachineCalls calls, StateMachine machine, Snapshots snapshots, AtomicLong ofProcess) {
    this.calls = calls;
    this.machine = machine;
    this.snapshots = snapshots;
    this.ofProcess = ofProcess;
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
          extras.codeVersion());
    }, this::take).onFailure(thrown -> take(new Answers(0, false, ""))));
  }

  private void take(Answers answers) {
    count(answers.heapBytes);
    ignoresDataLimit = answers.ignoresDataLimit;
    codeVersion = Optional.of(String.valueOf(answers.codeVersion));
  }

  private void count(long bytes) {
    ofProcess.addAndGet(bytes - heapBytes);
    heapBytes = bytes;
  }

  /** Empty until the state machine has answered. Any thread. */
  public Optional<String> codeVersion() {
    return codeVersion;
  }

  /** The node has stopped. */
  public void close() {
    count(0);
  }

  /** Any thread. */
  public boolean ignoresDataLimit() {
    return ignoresDataLimit;
  }

  /** The estimate is as old as the last snapshot, so the heap must confirm it. */
  public Optional<String> warning() {
    long all = ofProcess.get();
    long heap = Runtime.getRuntime().maxMemory();
    if (all < heap / 100 * WARNING_PERCENT || heapBytes < all / NOTABLE_PART
        || HeapUse.now().used() < heap / 2) {
      return Optional.empty();
    }
    return Optional.of((all == heapBytes ? "the state needs" : "the states of this process need")
        + " about " + (all >> 20) + " MB of a heap of " + (heap >> 20) + " MB, and a restore needs"
        + " up to a third more. Give the node more memory (-Xmx), delete data, or keep it on disk");
  }
}
