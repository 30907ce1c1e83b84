package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.PreviousRelease;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;

/**
 * Upgrades all members, takes snapshots and a backup, returns them to the earlier release, upgrades
 * them again, and finalizes. Writes go on all the time, and one member is killed.
 */
abstract class ThereAndBack implements AutoCloseable {
  final Cluster cluster;
  /** The class path of the earlier release. */
  final String earlier;
  /** The keys that keep the way back open, which the earlier release may not know. */
  final Map<String, String> holding;
  private final int level;

  /** {@code level} is the highest of that commit. */
  ThereAndBack(Path directory, String commit, int level) {
    this.earlier = PreviousRelease.classPath(commit);
    this.cluster = new Cluster(directory, Map.of());
    this.level = level;
    this.holding = level < LevelSettings.AUTOMATIC_BY_DEFAULT
        ? Map.of(LevelSettings.FINALIZE.key(), LevelSettings.MANUAL) : Map.of();
  }

  abstract void startOld(int member);

  abstract void startNew(int member);

  /** Waits until any one member may be stopped. */
  abstract void awaitHealth();

  /** See {@link SteadyWrites}. */
  abstract void write(int number);

  /** That of each replica. */
  abstract List<Integer> levels() throws IOException;

  abstract void takeSnapshotsAndBackup();

  /** Restores the backup with the earlier release. It must have the first so many writes. */
  abstract void checkBackup(int writes) throws IOException;

  /** Asks the first member. Returns why it refuses; empty if the upgrade is final. */
  abstract Optional<String> finalizeUpgrade() throws IOException;

  /** The replicas must be equal, and have the first so many writes. */
  abstract void checkData(int writes);

  final void run() throws IOException {
    run(cluster.members());
  }

  /** Only these members go back. */
  final void run(List<Integer> returning) throws IOException {
    List<Integer> all = cluster.members();
    all.forEach(this::startOld);
    awaitHealth();
    assertLevel(level);
    try (SteadyWrites writes = new SteadyWrites(this::write)) {
      restart(all.subList(0, 1), this::startNew, writes);
      if (level < Feature.HIGHEST_LEVEL) {
        eventually(() -> assertThat(finalizeUpgrade().orElseThrow())
            .contains(Cluster.id(1) + " runs an earlier release"));
      }
      restart(all.subList(1, all.size()), this::startNew, writes);
      int saved = writes.awaitMore();
      takeSnapshotsAndBackup();
      writes.awaitMore();
      assertLevel(level);

      cluster.kill(returning.subList(0, 1));
      restart(returning, this::startOld, writes);
      checkBackup(saved);

      restart(returning, this::startNew, writes);
      assertLevel(level);
      eventually(() -> assertThat(finalizeUpgrade()).isEmpty());
      assertLevel(Feature.HIGHEST_LEVEL);
      writes.awaitMore();
      checkData(writes.end());
    }
    all.forEach(member -> RollingUpgrade.assertNoComplaint(cluster.node(member).log()));
  }

  private void restart(List<Integer> members, IntConsumer start, SteadyWrites writes) {
    for (int member : members) {
      writes.awaitMore();
      RollingUpgrade.assertNoComplaint(cluster.node(member).terminate().err());
      start.accept(member);
      awaitHealth();
    }
  }

  private void assertLevel(int expected) {
    eventually(() -> assertThat(levels()).containsOnly(expected));
  }

  /** Repeats the request until it succeeds, and returns the body of the answer. */
  final String post(int member, String path) {
    AtomicReference<String> body = new AtomicReference<>();
    eventually(() -> {
      assertThat(cluster.isAlive(member)).as(cluster.node(member)::log).isTrue();
      HttpResponse<String> answer = cluster.post(member, path);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      body.set(answer.body());
    });
    return body.get();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
