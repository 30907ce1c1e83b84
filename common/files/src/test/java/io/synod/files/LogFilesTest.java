package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.AppliedValue;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
  private static final int VALUE = 100_000;
  private static final int KEPT = 15;

  private final List<String> warnings = new ArrayList<>();
  private boolean diskIsShort;

  @TempDir
  private Path store;

  private LogFiles open(long snapshot) throws IOException {
    return new LogFiles(new UnforcedDisk(), store, InstanceId.of(snapshot),
        () -> (long) KEPT * VALUE,
        () -> diskIsShort, warnings::add);
  }

  private static LogFiles append(LogFiles log, long from, long to) throws IOException {
    for (long i = from; i <= to; i++) {
      log.append(List.of(new AppliedValue(i - 1, new LogPoint(InstanceId.of(i), i), i,
          Batch.encode(i, List.of(new byte[VALUE])), BitSet.valueOf(new long[] {1}),
          List.of(new AppliedValue.Event(0, new byte[] {(byte) i})))));
    }
    return log;
  }

  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[VALUE / 2]++;
    Files.write(file, bytes);
  }

  private Path file(int index) throws IOException {
    return Disk.list(store.resolve(LogFiles.NAME)).get(index);
  }

  @Test
  void aStartKeepsExactlyTheValuesUpToTheSnapshot() throws IOException {
    LogFiles before = append(open(0), 1, 12);
    before.force();
    append(before, 13, 20);
    LogFiles log = open(12);
    for (int i = 12; i >= 1; i--) {
      assertThat(log.read(i, 1).get(0).events().get(0).bytes()).containsExactly(i);
    }
    assertThat(log.read(13, 1)).isEmpty();
    assertThat(log.read(1, VALUE * 5 / 2)).hasSize(2);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aDeletedDirectoryOnlyShortensTheLog() throws IOException {
    LogFiles log = append(open(0), 1, 2);
    new OsDisk().deleteTree(store.resolve(LogFiles.NAME));
    append(log, 3, 4).force();
    assertThat(open(4).read(3, Integer.MAX_VALUE)).hasSize(2);
    assertThat(warnings).singleElement().asString().contains("was deleted");
  }

  @Test
  void neitherSnapshotsNorRestartsAddFiles() throws IOException {
    for (int snapshot = 0; snapshot < 3; snapshot++) {
      append(open(snapshot), snapshot + 1, snapshot + 2).force();
    }
    assertThat(open(3).read(1, Integer.MAX_VALUE)).hasSize(3);
    assertThat(Disk.list(store.resolve(LogFiles.NAME))).hasSize(1);
    assertThat(open(9).first()).as("after a gap").isEqualTo(10);
  }

  @Test
  void oldFilesGoUnlessAPeerNeedsThemAndTheDiskHasSpace() throws IOException {
    LogFiles log = append(open(0), 1, 101);
    log.trim(InstanceId.of(12));
    assertThat(log.first()).isEqualTo(11);
    log.trim(InstanceId.of(101));
    assertThat(log.first()).isBetween(102L - KEPT, 107L - KEPT);
    diskIsShort = true;
    log.force();
    log.trim(InstanceId.NONE);
    assertThat(log.first()).isEqualTo(102);
  }

  @Test
  void aDamagedFileShortensTheLog() throws IOException {
    LogFiles log = append(open(0), 1, 15);
    Path second = file(1);
    damage(second);
    assertThat(log.read(6, 1)).isEmpty();
    assertThat(log.first()).isEqualTo(11);
    assertThat(warnings).singleElement().asString().contains(second + " is damaged");
  }

  @Test
  void aStartNamesADamagedOpenFile() throws IOException {
    append(open(0), 1, 12);
    Path open = file(2);
    damage(open);
    assertThat(open(12).first()).isEqualTo(13);
    assertThat(warnings).singleElement().asString().contains(open + " is damaged");
  }

  @Test
  void aStartReportsAMissingFile() throws IOException {
    append(open(0), 1, 17);
    Files.delete(file(2));
    assertThat(open(17).first()).isEqualTo(16);
    assertThat(warnings).singleElement().asString().contains("with instance 15 is missing");
  }

  @Test
  void filesThatEndBeforeThePeersSnapshotAreNoDamage() throws IOException {
    append(open(0), 1, 12);
    assertThat(LogFiles.check(store, InstanceId.of(20))).isEmpty();
    assertThat(open(20).first()).isEqualTo(21);
    assertThat(warnings).singleElement().asString().contains("as after a copy");
  }

  @Test
  void aCheckFindsDamageInWhatTheSnapshotHasForced() throws IOException {
    append(open(0), 1, 12);
    damage(file(0));
    damage(file(2));
    assertThat(LogFiles.check(store, InstanceId.of(12))).containsOnlyKeys(file(0), file(2));
    assertThat(LogFiles.check(store, InstanceId.of(10))).containsOnlyKeys(file(0));
  }
}
