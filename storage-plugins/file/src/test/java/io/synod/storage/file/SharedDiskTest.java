package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDiskTest {
  private final Disk disk = new SharedDisk();
  @TempDir
  private Path directory;

  @Test
  void everyRangeIsReadUpToTheEndOfTheFile() throws Exception {
    byte[] content = new byte[600_001];
    new Random(1).nextBytes(content);
    try (DiskFile file = disk.read(Files.write(directory.resolve("file"), content))) {
      for (int at : new int[] {0, 1, 4095, 4096, 262_143, 600_000, 600_001, 700_000}) {
        for (int length : new int[] {0, 1, 4096, 8448, 700_000}) {
          ByteBuffer into = ByteBuffer.allocate(length);
          file.read(into, at);
          assertThat(into.flip()).as("%d bytes at %d", length, at).isEqualTo(ByteBuffer.wrap(
              Arrays.copyOfRange(content, Math.min(at, content.length),
                  Math.min(at + length, content.length))));
        }
      }
    }
  }

  @Test
  void aMissingFileIsReportedAsSuch() {
    assertThatThrownBy(() -> disk.read(directory.resolve("missing")))
        .isInstanceOf(NoSuchFileException.class);
  }
}
