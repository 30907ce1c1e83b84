package io.synod.replication;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.replication.SnapshotPolicy.SnapshotSource;
import io.synod.replication.apply.MachineSnapshots;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The old journal is deleted only after the checkpoint and the snapshot. */
class SnapshotPolicyTest {
  private static final Settings OFTEN =
      Settings.DEFAULTS.with(ReplicationSettings.SNAPSHOT_EVERY_BYTES, 1024L);
  private static final Checkpoint CHECKPOINT = new Checkpoint(
      1, true, Map.of(), Ballot.BOTTOM, Optional.empty(), at(6), at(6), Era.ZERO,
      KnownConfigurations.initial(LayerHarness.THREE), Ballot.BOTTOM, at(5), List.of());

  private final LayerHarness harness = new LayerHarness();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final List<InstanceId> taken = new ArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private final Snapshots.Writing asked = new Snapshots.Writing() {
    @Override
    public void written(SnapshotInfo info) {
      answers.add("written");
    }

    @Override
    public void failed(String why, Throwable cause) {
      answers.add(why);
    }
  };
  private long lastApplied = 5;
  private long backlog;
  private MachineSnapshots.Capture waiting;
  private boolean quiet = true;
  private boolean released;
  private long deletions;
  private int captureMillis;
  private byte[] content = {};
  private Optional<RuntimeException> thrownBySnapshot = Optional.empty();
  private Optional<RuntimeException> thrownByRelease = Optional.empty();

  private SnapshotContent content() {
    released = false;
    return new SnapshotContent() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        assertThat(released).isFalse();
        out.write(content);
      }

      @Override
      public void release() {
        assertThat(released).isFalse();
        released = true;
        thrownByRelease.ifPresent(e -> {
          throw e;
        });
      }
    };
  }

  private SnapshotPolicy policy(Settings settings) {
    return new SnapshotPolicy(harness.context(settings), snapshots, new SnapshotSource() {
      @Override
      public boolean quiet() {
        return quiet;
      }

      @Override
      public InstanceId position() {
        return at(lastApplied);
      }

      @Override
      public InstanceId applied() {
        return at(lastApplied - backlog);
      }

      @Override
      public Checkpoint checkpoint() {
        return CHECKPOINT;
      }

      @Override
      public void checkpointed() {}

      @Override
      public void advanceLog() {
        lastApplied++;
      }

      @Override
      public long deletions() {
        return deletions;
      }

      @Override
      public void capture(boolean isWritten, MachineSnapshots.Capture then) {
        if (backlog > 0) {
          waiting = then;
        } else {
          harness.advance(captureMillis);
          long used = Duration.ofMillis(captureMillis).toNanos();
          thrownBySnapshot.ifPresentOrElse(
              thrown -> then.failed(thrown, used), () -> then.captured(content(), used));
        }
      }

      @Override
      public void release(SnapshotContent view) {
        NodeContext context = harness.context(settings);
        new MachineSnapshots(context, Machines.side(context, new ListMachine()), snapshots)
            .release(view);
      }

      @Override
      public void taken(InstanceId last) {
        taken.add(last);
      }
    });
  }

  @Test
  void theJournalIsDeletedAfterTheCheckpointAndTheSnapshot() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    assertThat(policy.take(asked)).isTrue();
    assertThat(harness.takePersisted()).hasSize(1);
    harness.forced();
    assertThat(harness.dropped()).as("no snapshot yet").isZero();
    assertThat(taken).isEmpty();
    snapshots.written();
    assertThat(taken).containsExactly(at(5));
    assertThat(released).isTrue();
    assertThat(harness.dropped()).as("the checkpoint may not be on disk").isZero();
    harness.forced();
    assertThat(harness.dropped()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0,false,'',true", "0,true,full,true", "5,true,'',true", "5,false,'',false",
      "5,true,full,false"})
  void itKnowsWhetherCompactingPersistsACheckpointAtOnce(
      long position, boolean isQuiet, String refusal, boolean persists) {
    lastApplied = position;
    quiet = isQuiet;
    snapshots.refusalReason(refusal);
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    assertThat(policy.mayCompact()).isEqualTo(persists);
    policy.compact();
    assertThat(harness.takePersisted().contains(CHECKPOINT)).isEqualTo(persists);
  }

  @Test
  void aSnapshotIsTakenWhenTheLogHasGrown() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.applied(1023);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    policy.applied(1);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void afterALargeSnapshotTheLogGrowsByAQuarterOfItFirst() {
    SnapshotPolicy policy = policy(OFTEN);
    content = new byte[8000];
    policy.applied(1024);
    policy.endOfTurn();
    snapshots.written();
    harness.forced();
    lastApplied++;
    policy.applied(1999);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    policy.applied(1);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void recordsOfPluginsAloneCauseACheckpointButNoSnapshot() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.take(Snapshots.Writing.NOBODY);
    snapshots.written();
    harness.forced();
    policy.applied(1024);
    policy.endOfTurn();
    harness.forced();
    assertThat(snapshots.writing()).isFalse();
    assertThat(harness.dropped()).isEqualTo(2);
  }

  @Test
  void aLargeStateIsWrittenAgainWhenTheLogHasAQuarterOfItsSize() {
    SnapshotPolicy policy = policy(OFTEN);
    content = new byte[8000];
    policy.take(Snapshots.Writing.NOBODY);
    snapshots.written();
    harness.forced();
    lastApplied++;
    policy.applied(1999);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    policy.applied(1);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void noSnapshotIsTakenWhileDecisionsWait() {
    SnapshotPolicy policy = policy(OFTEN);
    quiet = false;
    policy.applied(2000);
    policy.endOfTurn();
    assertThat(policy.take(asked)).isFalse();
    assertThat(harness.takePersisted()).isEmpty();
    quiet = true;
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void theNextSnapshotWaitsUntilTheJournalIsDeleted() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.applied(2000);
    policy.endOfTurn();
    harness.takePersisted();
    policy.applied(2000);
    policy.endOfTurn();
    assertThat(policy.take(asked)).isFalse();
    snapshots.written();
    policy.endOfTurn();
    assertThat(harness.takePersisted())
        .as("the drop that waits would take a newer checkpoint for its own").isEmpty();
    harness.forced();
    assertThat(harness.dropped()).isEqualTo(1);
    policy.endOfTurn();
    assertThat(harness.takePersisted()).hasSize(1);
  }

  @Test
  void anInstalledSnapshotIsFollowedByACheckpointAndADrop() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.applied(2000);
    policy.installed();
    assertThat(harness.takePersisted()).hasSize(1);
    assertThat(harness.dropped()).isZero();
    policy.endOfTurn();
    assertThat(snapshots.writing()).as("it holds what was applied").isFalse();
    harness.forced();
    assertThat(harness.dropped()).isEqualTo(1);
  }

  @Test
  void aReplicaThatLivesOnSnapshotsOfPeersStillDropsItsJournal() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    backlog = 3;
    policy.installedBehind();
    policy.endOfTurn();
    assertThat(harness.takePersisted()).hasSize(1);
    harness.forced();
    assertThat(harness.dropped()).as("no snapshot covers the checkpoint").isZero();

    lastApplied += 10;
    policy.installedBehind();
    waiting.outdated();
    policy.endOfTurn();
    harness.forced();
    assertThat(harness.dropped()).isOne();
  }

  @Test
  void theJournalStaysIfNeitherTheMachineNorAPeerHasReachedTheCheckpoint() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    backlog = 3;
    policy.take(asked);
    waiting.outdated();
    harness.forced();

    assertThat(harness.dropped()).isZero();
  }

  @Test
  void aPendingDeletionWaitsForALaterCheckpoint() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    policy.installed();
    policy.take(asked);
    harness.forced();
    assertThat(harness.dropped()).as("the later one has no snapshot yet").isZero();
    snapshots.written();
    harness.forced();
    assertThat(harness.dropped()).isEqualTo(1);
  }

  @Test
  void anOldSnapshotIsReplacedIfSomethingWasAppliedSince() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS.with(
        ReplicationSettings.SNAPSHOT_EVERY, Duration.ofSeconds(1)));
    harness.advance(1000);
    policy.endOfTurn();
    assertThat(snapshots.writing()).as("nothing was applied").isFalse();
    policy.applied(1);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  private void applyForASecond(SnapshotPolicy policy) {
    harness.advance(1000);
    lastApplied++;
    policy.applied(1);
    policy.spent(Duration.ofSeconds(1).toNanos());
    policy.endOfTurn();
  }

  /** The state machine is always busy, also while a snapshot is written or waits for a thread. */
  @ParameterizedTest
  @CsvSource({"40, 0, nothing", "0, 40, nothing", "20, 20, nothing", "40, 0, snapshot()",
      "0, 40, writeTo()"})
  void snapshotsThatOnlyShortenAReplayTakeATenthOfTheTime(
      int captureSeconds, int writeSeconds, String failing) {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    captureMillis = captureSeconds * 1000;
    thrownBySnapshot =
        Optional.of(new RuntimeException()).filter(any -> failing.equals("snapshot()"));
    int attempts = 0;
    for (int second = 0; second < 1900; second++) {
      applyForASecond(policy);
      attempts += harness.takePersisted().size();
      if (snapshots.writing()) {
        for (int i = 0; i < writeSeconds; i++, second++) {
          applyForASecond(policy);
        }
        if (failing.equals("writeTo()")) {
          snapshots.failed("it threw");
        } else {
          snapshots.written();
        }
      }
      harness.forced();
    }
    assertThat(attempts).as("of 40 s each").isEqualTo(5);
  }

  @Test
  void theWaitForTheBacklogIsNoCostOfASnapshot() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    backlog = 3;
    policy.take(asked);
    harness.advance(60_000);
    waiting.captured(content(), 0);
    snapshots.written();
    harness.forced();
    backlog = 0;
    for (int second = 0; second < 15; second++) {
      assertThat(snapshots.writing()).isFalse();
      applyForASecond(policy);
    }
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void aFailedSnapshotLeavesTheReplayAsLongAsItWas() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    policy.spent(Duration.ofSeconds(15).toNanos());
    applyForASecond(policy);
    snapshots.failed("it threw");
    harness.advance(5000);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void afterFailedSnapshotsTheDelayGrowsAndTheLogIsKept() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.applied(2000);
    for (int seconds : new int[] {5, 10, 20, 40}) {
      policy.endOfTurn();
      assertThat(snapshots.writing()).isTrue();
      snapshots.failed("disk of the user is full");
      assertThat(released).isTrue();
      assertThat(policy.problem()).hasValueSatisfying(
          text -> assertThat(text).contains("disk of the user is full"));
      harness.forced();
      harness.advance(seconds * 1000 - 1);
      policy.endOfTurn();
      assertThat(snapshots.writing()).isFalse();
      harness.advance(1);
    }
    assertThat(harness.dropped()).isZero();
    assertThat(taken).isEmpty();
    policy.endOfTurn();
    snapshots.written();
    harness.forced();
    assertThat(harness.dropped()).isEqualTo(1);
    assertThat(policy.problem()).isEmpty();
  }

  @Test
  void noSnapshotIsStartedWhileTheDiskIsTooFull() {
    SnapshotPolicy policy = policy(OFTEN);
    policy.applied(2000);
    snapshots.refusalReason("free some space");
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    assertThat(harness.takePersisted()).as("a checkpoint takes space in the journal").isEmpty();
    assertThat(policy.problem()).hasValueSatisfying(
        text -> assertThat(text).contains("free some space"));
    snapshots.refusalReason("");
    harness.advance(5000);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void aRequestedSnapshotReportsItsFailure() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    thrownBySnapshot = Optional.of(new IllegalStateException("not now"));
    assertThat(policy.take(asked)).isTrue();
    assertThat(answers).hasSize(1).first().asString()
        .startsWith("snapshot() threw java.lang.IllegalStateException: not now");
    assertThat(snapshots.writing()).isFalse();
    thrownBySnapshot = Optional.empty();
    assertThat(policy.take(asked)).isTrue();
    snapshots.failed("writeTo() threw");
    assertThat(answers).element(1).isEqualTo("writeTo() threw");
  }

  @Test
  void anExceptionInReleaseHasNoEffect() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    thrownByRelease = Optional.of(new IllegalStateException("released before"));
    policy.take(asked);
    snapshots.written();
    harness.forced();
    assertThat(answers).containsExactly("written");
    assertThat(harness.dropped()).isEqualTo(1);
  }

  @Test
  void aSlowSnapshotIsShownInTheStatus() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    policy.take(asked);
    assertThat(policy.problem()).isEmpty();
    harness.advance(20_000);
    assertThat(policy.problem()).isPresent();
  }

  @Test
  void aSnapshotIsTakenBeforeTheLogFillsItsMemory() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    policy.applied(3000);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    snapshots.logSpace(4000, Long.MAX_VALUE);
    policy.endOfTurn();
    assertThat(snapshots.writing()).as("without any further command").isTrue();
  }

  @Test
  void aShortDiskCausesASnapshotIfThatFreesSomething() {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    snapshots.logSpace(Long.MAX_VALUE, 0);
    policy.applied(1000);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isFalse();
    policy.applied(1 << 20);
    policy.endOfTurn();
    assertThat(snapshots.writing()).isTrue();
  }

  @Test
  void aNodeThatStartsOnAShortDiskDropsItsOldRecordsOnce() {
    snapshots.logSpace(Long.MAX_VALUE, 0);
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    policy.endOfTurn();
    snapshots.written();
    for (int i = 0; i < 3; i++) {
      harness.forced();
      policy.endOfTurn();
    }
    assertThat(harness.dropped()).isEqualTo(1);
  }

  private SnapshotPolicy afterASnapshotOf(int bytes) {
    SnapshotPolicy policy = policy(Settings.DEFAULTS);
    content = new byte[bytes];
    policy.take(asked);
    snapshots.written();
    harness.forced();
    harness.takePersisted();
    harness.advance(5_000);
    return policy;
  }

  @Test
  void deletedFilesLeaveAFullDiskAlsoWithAnIdleLogAndNoRoomForACheckpoint() {
    SnapshotPolicy policy = afterASnapshotOf(100);
    snapshots.fullDisk(0, true);
    policy.endOfTurn();
    policy.endOfTurn();
    snapshots.written();
    harness.forced();
    assertThat(taken).containsExactly(at(5), at(6));
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(harness.dropped()).isOne();
  }

  @Test
  void aFullDiskGetsASnapshotAsSoonAsDeletionsMakeItFit() {
    SnapshotPolicy policy = afterASnapshotOf(100);
    snapshots.fullDisk(10, false);
    for (int size : List.of(50, 5)) {
      content = new byte[size];
      deletions++;
      policy.endOfTurn();
      assertThat(snapshots.writing()).isEqualTo(size == 5);
      harness.advance(5_000);
    }
  }
}
