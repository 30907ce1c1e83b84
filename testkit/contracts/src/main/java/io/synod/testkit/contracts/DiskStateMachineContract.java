package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.DiskStateMachine;
import io.synod.files.Disk;
import io.synod.files.SnapshotFile;
import io.synod.testkit.contracts.DiskMachineRun.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a node relies on in a {@link DiskStateMachine}. Extend it in a test. The suite sees the
 * state through results, events and queries only, so let commands and queries use the same few
 * keys. It does not cause I/O errors.
 */
@Timeout(120)
public abstract class DiskStateMachineContract {
  private static final int COMMANDS = 300;
  private static final int BATCH = 7;
  private static final int SNAPSHOTS = 3;

  private final RandomGenerator random = new SplittableRandom(Long.getLong("seed", 1));
  private int number;

  /** For subclasses. */
  protected DiskStateMachineContract() {}

  /** A new state machine that is not opened yet. */
  protected abstract DiskStateMachine create();

  /** Any command. Some should be rejected, if the state machine ever rejects one. */
  protected abstract byte[] command(RandomGenerator random);

  /** Any query that the state machine can answer, also while it is empty. */
  protected abstract byte[] query(RandomGenerator random);

  private List<Step> commands() {
    return Stream.generate(() -> new Step(++number, command(random))).limit(COMMANDS).toList();
  }

  private List<byte[]> queries() {
    return Stream.generate(() -> query(random)).limit(COMMANDS).toList();
  }

  private DiskMachineRun open(Path directory) throws IOException {
    return new DiskMachineRun(create(), directory);
  }

  @Test
  void aSnapshotShowsTheMomentAtWhichItBegan(@TempDir Path directory) throws Exception {
    List<byte[]> queries = queries();
    try (DiskMachineRun first = open(directory); DiskMachineRun copy = open(directory)) {
      first.apply(commands(), BATCH);
      List<String> answers = first.answers(queries);
      assertThat(answers).as("the queries of this test must notice its commands")
          .isNotEqualTo(copy.answers(queries));
      DiskMachineRun.Saving saving = first.save();
      List<Step> later = commands();
      List<String> results = first.apply(later, BATCH);
      copy.restore(saving.finish());
      assertThat(copy.answers(queries)).as("answers of the restored state").isEqualTo(answers);
      assertThat(copy.apply(later, BATCH)).as("results in the replay").isEqualTo(results);
      assertThat(copy.answers(queries)).as("answers after it").isEqualTo(first.answers(queries));
    }
  }

  @Test
  void openingAgainLeavesNothingOfTheStateBefore(@TempDir Path directory) throws Exception {
    List<byte[]> queries = queries();
    try (DiskMachineRun run = open(directory)) {
      for (int i = 0; i < SNAPSHOTS; i++) {
        List<String> answers = run.answers(queries);
        DiskMachineRun.Saved saved = run.save().finish();
        List<Step> later = commands();
        List<String> results = run.apply(later, BATCH);
        run.restore(saved);
        assertThat(run.answers(queries)).as("answers of the restored state").isEqualTo(answers);
        assertThat(run.apply(later, BATCH)).as("results in the replay").isEqualTo(results);
      }
    }
  }

  @Test
  void theFilesOfASnapshotNeverChange(@TempDir Path directory) throws Exception {
    List<DiskMachineRun.Saved> all = new ArrayList<>();
    try (DiskMachineRun run = open(directory)) {
      for (int i = 0; i < SNAPSHOTS; i++) {
        all.add(run.save().finish());
        run.apply(commands(), BATCH);
      }
      run.restore(all.get(1));
      run.apply(commands(), BATCH);
    }
    for (DiskMachineRun.Saved saved : all) {
      for (SnapshotFile file : saved.files().files()) {
        assertThat(Disk.hash(saved.pool().directory().resolve(file.hash())))
            .as("the hash of %s, which isImmutable() has named", file.name())
            .isEqualTo(file.hash());
      }
    }
  }

  @Test
  void neitherRejectedCommandsNorTheEndsOfBatchesHaveAnEffect(@TempDir Path directory)
      throws IOException {
    List<byte[]> queries = queries();
    List<Step> steps = commands();
    try (DiskMachineRun all = open(directory); DiskMachineRun fewer = open(directory)) {
      List<String> results = all.apply(steps, COMMANDS);
      for (int i = 0; i < COMMANDS; i++) {
        if (!results.get(i).equals(DiskMachineRun.REJECTED) || i == COMMANDS - 1) {
          assertThat(fewer.apply(steps.subList(i, i + 1), 1)).as("result of command %s", i + 1)
              .containsExactly(results.get(i));
        }
      }
      assertThat(fewer.answers(queries)).as("answers").isEqualTo(all.answers(queries));
    }
  }
}
