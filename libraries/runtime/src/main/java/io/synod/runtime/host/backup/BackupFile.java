package io.synod.runtime.host.backup;

import io.synod.files.OwnerOnlyFiles;
import io.synod.runtime.node.BackupHeader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPOutputStream;

/** A file with the backup of one node or group, which has been read to its end. */
public record BackupFile(Path path, BackupHeader header, int checksum) {
  private static final int BUFFER = 64 << 10;

  /** Writes a backup. */
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** A new file that only its owner can read. */
  public static FileChannel create(Path path) throws IOException {
    return FileChannel.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        OwnerOnlyFiles.file());
  }

  /** Compresses the content into the file, which is durable and closed afterwards. */
  public static void write(FileChannel file, Content content) throws IOException {
    try (file) {
      GZIPOutputStream gzip = new GZIPOutputStream(Channels.newOutputStream(file), BUFFER);
      content.writeTo(gzip);
      gzip.finish();
      file.force(true);
      gzip.close(); // only now, or an incomplete backup would get the end of a complete one
    }
  }

  /** Refuses a file that is damaged or incomplete. Blocks. */
  public static BackupFile check(Path path) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(path), new CRC32C())) {
      BackupHeader header = BackupHeader.check(in);
      in.transferTo(OutputStream.nullOutputStream());
      return new BackupFile(path, header, (int) in.getChecksum().getValue());
    }
  }

  /** The group that it was made of; empty for a single node. */
  public Optional<String> group() {
    // The cluster of a group is its name and its generation.
    return Optional.of(header.cluster()).filter(name -> name.matches(".+\\.[0-9]+"))
        .map(name -> name.substring(0, name.lastIndexOf('.')));
  }
}
