package io.synod.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** An open file of the operating system. */
public record ChannelFile(FileChannel channel) implements DiskFile {
  private static final Optional<OpenOption> DIRECT = directOption();

  /**
   * Opens an existing file for reading and for {@code access}, without the cache of the system.
   *
   * @throws IOException also if the file system or the Java runtime has no direct I/O
   */
  public static ChannelFile direct(Path path, StandardOpenOption access) throws IOException {
    OpenOption direct = DIRECT.orElseThrow(() -> new IOException(
        "direct I/O needs the module jdk.unsupported, which this Java runtime lacks"));
    try {
      return new ChannelFile(FileChannel.open(path, StandardOpenOption.READ, access, direct));
    } catch (UnsupportedOperationException e) {
      throw new IOException("the file system has no direct I/O", e);
    }
  }

  private static Optional<OpenOption> directOption() {
    try {
      return Optional.of((OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null));
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  @Override
  public void write(ByteBuffer from, long at) throws IOException {
    long next = at;
    while (from.hasRemaining()) {
      next += channel.write(from, next);
    }
  }

  @Override
  public void read(ByteBuffer into, long at) throws IOException {
    long next = at;
    while (into.hasRemaining()) {
      int count = channel.read(into, next);
      if (count < 0) {
        return;
      }
      next += count;
    }
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public void truncate(long length) throws IOException {
    channel.truncate(length);
  }

  @Override
  public void force(boolean metadata) throws IOException {
    channel.force(metadata);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
