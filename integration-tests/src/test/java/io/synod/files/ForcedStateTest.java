package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.AppliedValue;
import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.replication.DiskStateMachine;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a state on disk, and the log files, after a loss of all that was not forced. */
class ForcedStateTest {
  private static final byte[] CONTENT = {1, 2, 3};

  private final SimulatedFiles disk = new SimulatedFiles();
  private final FilePool pool = FilePool.in(disk.root(), disk);

  /** Leaves it to the node to force its snapshot. */
  private static final class Dumping implements DiskStateMachine {
    @Override
    public void open(Path directory) {}

    @Override
    public Remainder snapshotFiles(Path target) throws IOException {
      Files.write(target.resolve("dump"), CONTENT);
      return Remainder.NONE;
    }

    @Override
    public boolean isImmutable(String name) {
      return false;
    }

    @Override
    public void close() {}

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[0];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }
  }

  @Test
  void theFilesOfASnapshotStay() throws IOException {
    pool.create();
    WorkingDirectory work = new WorkingDirectory(new Dumping(), pool);
    work.open(Manifest.NONE);
    WorkingDirectory.Staged staged = work.stage(Feature.HIGHEST_LEVEL).finish();
    pool.add(staged.manifest(), file -> staged.directory().resolve(file.name()));
    disk.loseAllUnforced();

    assertThat(pool.of(staged.manifest().files().get(0))).hasBinaryContent(CONTENT);
  }

  @Test
  void theFilesFromAPeerStay() throws IOException {
    SnapshotFile file = new SnapshotFile(
        "dump", CONTENT.length, Disk.hash(Files.write(disk.root().resolve("sent"), CONTENT)));
    pool.create();
    IncomingFiles incoming = new IncomingFiles(pool);
    incoming.append(file, CONTENT, 0);
    pool.add(Manifest.of(List.of(file)), incoming::complete);
    disk.loseAllUnforced();

    assertThat(pool.of(file)).hasBinaryContent(CONTENT);
  }

  @Test
  void aLargeFileFromAPeerIsForcedInParts() throws IOException {
    SnapshotFile file = new SnapshotFile("dump", 1L << 30, "0".repeat(64));
    IncomingFiles incoming = new IncomingFiles(pool);
    incoming.append(file, CONTENT, 0);
    disk.forceAll();
    incoming.append(file, new byte[16 << 20], 0);
    disk.loseAllUnforced();

    assertThat(incoming.present(file)).isGreaterThan(16 << 20);
  }

  /** With the smaller limit, the value fills its file. */
  @ParameterizedTest
  @ValueSource(longs = {1, 1 << 20})
  void theLogUpToASnapshotStays(long keepBytes) throws IOException {
    LogFiles log = log(InstanceId.NONE, keepBytes);
    log.append(List.of(new AppliedValue(0, new LogPoint(InstanceId.FIRST, 1), 1,
        Batch.encode(1, List.of(CONTENT)), BitSet.valueOf(new long[] {1}), List.of())));
    log.force();
    disk.loseAllUnforced();

    assertThat(log(InstanceId.FIRST, keepBytes).read(1, 1)).hasSize(1);
  }

  private LogFiles log(InstanceId snapshot, long keepBytes) throws IOException {
    return new LogFiles(disk, disk.root(), snapshot, () -> keepBytes, () -> false, line -> {});
  }
}
