package io.synod.runtime.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.StorageException;
import io.synod.runtime.node.BackupHeader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupReaderTest {
  private static final StoredHeader HEADER = new StoredHeader("c", InstanceId.of(7), "", "");
  private static final int FRAME = (64 << 10) + 8;

  private static byte[] snapshot(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static byte[] backup(byte[] snapshot) throws IOException {
    return HEADER.pack(new ByteArrayInputStream(snapshot)).readAllBytes();
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  private static void assertContains(byte[] backup, byte[] snapshot) throws IOException {
    for (byte[] file : List.of(backup, gzip(backup))) {
      BackupReader reader = BackupReader.open(new ByteArrayInputStream(file));
      assertThat(reader.header()).isEqualTo(HEADER);
      assertThat(reader.content().readAllBytes()).isEqualTo(snapshot);
      reader.readToEnd();
    }
  }

  private static void assertRefused(byte[] backup) {
    assertThatThrownBy(() -> BackupHeader.check(new ByteArrayInputStream(backup)))
        .isInstanceOf(StorageException.class);
  }

  @Test
  void aBackupOfAnyLengthIsReadWithOrWithoutGzip() throws IOException {
    for (int length : List.of(0, 1, 64 << 10, (64 << 10) + 1)) {
      assertContains(backup(snapshot(length)), snapshot(length));
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 2", "4, 3"})
  void aBackupHasTheVersionOfItsLevel(int level, int version) throws IOException {
    byte[] backup = new StoredHeader("c", InstanceId.of(7), "paxos", "")
        .pack(new ByteArrayInputStream(snapshot(9)), level).readAllBytes();
    assertThat(StoredHeader.readVersion(new ByteArrayInputStream(backup))).isEqualTo(version);
    assertThat(BackupReader.open(new ByteArrayInputStream(backup)).content())
        .hasBinaryContent(snapshot(9));
  }

  @Test
  void theFirstVersionIsRead() throws IOException {
    byte[] header = HEADER.bytes();
    byte[] old = ByteBuffer.allocate(header.length + 9).put(header).put(snapshot(9))
        .putInt(Long.BYTES, 1).array();

    assertContains(old, snapshot(9));
    byte[] packed = gzip(old);
    packed[packed.length - 8] ^= 1;
    assertRefused(packed);
  }

  @Test
  void eachFlippedBitAndEachOtherLengthIsRefused() throws IOException {
    byte[] backup = backup(snapshot(5));
    for (int bit = 0; bit < backup.length * Byte.SIZE; bit++) {
      byte[] damaged = backup.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      assertRefused(damaged);
      assertRefused(Arrays.copyOf(backup, bit / Byte.SIZE));
    }
    assertRefused(Arrays.copyOf(backup, backup.length + 1));
  }

  @Test
  void afterAMissingFrameNoByteIsPassedOn() throws IOException {
    byte[] backup = backup(snapshot(100_000));
    int start = HEADER.bytes().length;
    InputStream content = BackupReader.open(new ByteArrayInputStream(
        ByteBuffer.allocate(backup.length - FRAME).put(backup, 0, start)
            .put(backup, start + FRAME, backup.length - start - FRAME).array())).content();

    assertThatThrownBy(content::read).hasMessageContaining("a checksum is wrong");
    assertThatThrownBy(content::read).hasMessageContaining("a checksum is wrong");
  }
}
