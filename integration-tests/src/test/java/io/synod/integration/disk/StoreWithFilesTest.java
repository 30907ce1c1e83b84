package io.synod.integration.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.files.DamagedCopyException;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.files.Manifest;
import io.synod.files.SnapshotCopy;
import io.synod.files.SnapshotFile;
import io.synod.files.StoreWithFiles;
import io.synod.files.UnforcedDisk;
import io.synod.files.WorkingDirectory;
import io.synod.storage.memory.MemoryStoragePlugin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreWithFilesTest {
  private static final NodeId SOURCE = NodeId.of("n1");
  private static final int CHUNK = 100;
  private static final int FILE = 10_000;

  @TempDir
  private Path directory;
  private StoreWithFiles source;
  private StoreWithFiles target;
  private InstanceId last = InstanceId.NONE;

  @BeforeEach
  void open() throws IOException {
    source = store("source");
    target = store("target");
  }

  private FilePool pool(String name) {
    return FilePool.in(directory.resolve(name), new UnforcedDisk());
  }

  private StoreWithFiles store(String name) throws IOException {
    return new StoreWithFiles(new MemoryStoragePlugin().open(directory, "c", SOURCE,
        new Incarnation(1), Settings.DEFAULTS).snapshots(), pool(name));
  }

  /** The files are named by their places, and their contents follow from the seeds. */
  private void snapshot(int... seeds) throws IOException {
    Path staging = Files.createTempDirectory(directory, "staging");
    List<SnapshotFile> files = new ArrayList<>();
    for (int seed : seeds) {
      byte[] content = new byte[seed == 0 ? 0 : FILE];
      new Random(seed).nextBytes(content);
      Path file = Files.write(staging.resolve("f" + files.size()), content);
      files.add(new SnapshotFile("f" + files.size(), content.length, Disk.hash(file)));
    }
    last = last.next();
    try (var sink = source.create(last, new WorkingDirectory.Staged(Manifest.of(files), staging))) {
      sink.stream().write(new byte[] {1, 2, 3});
      sink.commit();
    }
    source.deleteOlderThan(last);
  }

  /** Copies at most so many bytes, and returns how many files they make up. */
  private double copy(int limit) throws IOException {
    long length = source.newest().orElseThrow().length();
    int moved = 0;
    try (SnapshotCopy copy = target.receive(SOURCE, last)) {
      for (long offset = 0; offset < length && moved < limit; moved += CHUNK) {
        byte[] chunk = new byte[CHUNK];
        int count = source.read(last, offset, ByteBuffer.wrap(chunk));
        offset = copy.append(Arrays.copyOf(chunk, count));
      }
      if (moved < limit) {
        copy.commit();
        assertThat(whole(target)).isEqualTo(whole(source));
      }
    }
    return (double) moved / FILE;
  }

  private static byte[] whole(StoreWithFiles store) throws IOException {
    try (InputStream in = store.openWhole(damage -> {})) {
      return in.readAllBytes();
    }
  }

  private static void damage(Path file) throws IOException {
    Files.write(file, new byte[8], StandardOpenOption.WRITE);
  }

  @Test
  void aCopyMovesOnlyTheContentsThatAreMissing() throws IOException {
    snapshot(1, 0, 2, 1, 0);
    assertThat(copy(Integer.MAX_VALUE)).isBetween(2.0, 2.1);
    snapshot(3, 2, 1);
    assertThat(copy(Integer.MAX_VALUE)).isBetween(1.0, 1.1);
  }

  @Test
  void aCopyContinuesAfterARestartAndANewerSnapshot() throws IOException {
    snapshot(1, 2, 3);
    copy(FILE * 5 / 2);
    target = store("target");
    assertThat(target.unfinishedCopy().orElseThrow().source()).isEqualTo(SOURCE);
    snapshot(4, 2, 3);
    assertThat(copy(Integer.MAX_VALUE)).isBetween(1.5, 1.6);
    assertThat(target.unfinishedCopy()).isEmpty();
  }

  @Test
  void aPartThatACrashHasDamagedIsFetchedAgain() throws IOException {
    snapshot(1);
    copy(FILE / 2);
    String hash = source.newestFiles().get(0).hash();
    damage(pool("target").root().resolve("incoming").resolve(hash + ".part"));
    assertThat(copy(Integer.MAX_VALUE)).isBetween(1.5, 1.6);
  }

  @Test
  void aDamagedFileReachesNeitherAPeerNorABackup() throws IOException {
    snapshot(1);
    damage(Disk.list(pool("source").directory()).get(0));
    assertThatThrownBy(() -> copy(Integer.MAX_VALUE)).isInstanceOf(DamagedCopyException.class);
    assertThat(target.newest()).isEmpty();
    assertThatThrownBy(() -> whole(source)).hasMessageContaining("(f0) has a wrong checksum");
  }

  @Test
  void aBackupOutlastsItsSnapshotWhoseFilesAreDeleted() throws IOException {
    snapshot(1, 2);
    byte[] expected = whole(source);
    try (InputStream backup = source.openWhole(damage -> {})) {
      snapshot(3);
      assertThat(Disk.list(pool("source").directory())).hasSize(1);
      assertThat(backup.readAllBytes()).isEqualTo(expected);
    }
    assertThat(pool("source").root().resolve("reading")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "/x", "a\\", "c:", "a\n"})
  void aNameWithAPathIsRefused(String name) throws IOException {
    snapshot(1);
    byte[] bytes = source.manifest(last).bytes().clone();
    int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("f0");
    ByteBuffer.wrap(bytes).put(at, name.getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> target.receive(SOURCE, last).append(bytes))
        .hasMessageContaining("no plain path");
  }
}
