package io.synod.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingFile;
import io.synod.files.OsDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Bytes reach a direct file unchanged and in whole blocks, whatever the file held before. */
class BlockWriterTest {
  private static final int OLD_BYTES = 4 << 20;

  private final BlockWriter writer = new BlockWriter();
  private final ByteArrayOutputStream expected = new ByteArrayOutputStream();
  private final Random random = new Random(5);
  private final List<Integer> writes = new ArrayList<>();

  @TempDir
  private Path directory;

  private Path path() {
    return directory.resolve("segment");
  }

  private DiskFile openUsedFile() throws IOException {
    byte[] old = new byte[OLD_BYTES];
    Arrays.fill(old, (byte) -1);
    DiskFile file = new ForwardingFile(new OsDisk().direct(Files.write(path(), old))) {
      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        assertThat(List.of(at, (long) from.remaining())).allMatch(n -> n % Disk.BLOCK == 0);
        writes.add(from.remaining());
        super.write(from, at);
      }
    };
    expected.reset();
    writer.open(file, next(FileHeader.SIZE));
    return file;
  }

  private ByteBuffer next(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    expected.writeBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  private void flushAndCompare() throws IOException {
    writer.flush();
    byte[] withZeros = Arrays.copyOf(expected.toByteArray(), expected.size() + Frames.END);
    byte[] found = Arrays.copyOf(Files.readAllBytes(path()), withZeros.length);
    assertThat(Arrays.mismatch(found, withZeros)).as("first difference").isEqualTo(-1);
  }

  @Test
  void zerosFollowTheBytesAtEveryDistanceFromTheEndOfABlock() throws IOException {
    try (DiskFile file = openUsedFile()) {
      writer.append(next(Disk.BLOCK - FileHeader.SIZE - Frames.END - 2));
      for (int i = 0; i < Frames.END + 4; i++) {
        writer.append(next(1));
        flushAndCompare();
      }
      assertThat(file.size()).isEqualTo(OLD_BYTES);
    }
  }

  @Test
  void moreBytesThanTheBufferHoldsArriveUnchanged() throws IOException {
    for (int count : List.of((1 << 20) - FileHeader.SIZE, 1 << 20, (2 << 20) + 777)) {
      try (DiskFile file = openUsedFile()) {
        writer.append(next(count));
        flushAndCompare();
        writer.append(next(100));
        flushAndCompare();
        assertThat(file.size()).isEqualTo(OLD_BYTES);
      }
    }
  }

  @Test
  void appendsShareOneWriteAndFullBlocksAreNotWrittenAgain() throws IOException {
    try (DiskFile file = openUsedFile()) {
      for (int i = 0; i < 3; i++) {
        writer.append(next(Disk.BLOCK));
      }
      writer.flush();
      writer.flush();
      writer.append(next(1));
      writer.flush();
      file.force(false);
    }
    assertThat(writes).containsExactly(4 * Disk.BLOCK, Disk.BLOCK);
  }

  /** Linux refuses to open this device for direct access. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aFileWithoutDirectAccessIsOpenedAsUsual() throws IOException {
    try (DiskFile file = new OsDisk().direct(Path.of("/dev/zero"))) {
      ByteBuffer lessThanABlock = ByteBuffer.wrap(new byte[] {1, 2, 3});
      file.read(lessThanABlock, 0);
      assertThat(lessThanABlock.array()).containsOnly(0);
    }
  }
}
