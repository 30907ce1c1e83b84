package io.synod.storage.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Optional;
import java.util.Set;

/** The files of the operating system. */
public final class OsDisk implements Disk {
  private static final Optional<OpenOption> DIRECT = directOption();

  private final FileAttribute<?>[] ofNewFiles;

  /** New files get the usual permissions, so that processes of several users can share them. */
  public OsDisk() {
    this(new FileAttribute<?>[0]);
  }

  private OsDisk(FileAttribute<?>[] ofNewFiles) {
    this.ofNewFiles = ofNewFiles;
  }

  /** Only their owner may read new files. */
  static OsDisk ownerOnly() {
    return new OsDisk(OwnerOnlyFiles.file());
  }

  @Override
  public DiskFile read(Path path) throws IOException {
    return new ChannelFile(FileChannel.open(path, StandardOpenOption.READ));
  }

  @Override
  public DiskFile update(Path path) throws IOException {
    return new ChannelFile(
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  @Override
  public DiskFile map(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      return new MappedFile(channel);
    } catch (IOException | UnsupportedOperationException e) {
      return new ChannelFile(channel); // not every file system can map files
    }
  }

  @Override
  public DiskFile direct(Path path) throws IOException {
    if (DIRECT.isEmpty()) {
      return update(path);
    }
    DiskFile file;
    try {
      file = new ChannelFile(FileChannel.open(
          path, StandardOpenOption.READ, StandardOpenOption.WRITE, DIRECT.get()));
    } catch (IOException | UnsupportedOperationException e) {
      return update(path); // not every file system allows direct access
    }
    try {
      file.read(Disk.alignedBuffer(BLOCK), 0);
      return file;
    } catch (IOException e) {
      file.close();
      return update(path); // the file system has larger blocks
    }
  }

  /** The option belongs to the module {@code jdk.unsupported}, which a runtime need not have. */
  private static Optional<OpenOption> directOption() {
    try {
      return Optional.of((OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null));
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  @Override
  public DiskFile create(Path path) throws IOException {
    return new ChannelFile(FileChannel.open(path, Set.of(StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ,
        StandardOpenOption.WRITE), ofNewFiles));
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public void delete(Path path) throws IOException {
    Files.deleteIfExists(path);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Writes to memory of the operating system, which needs no system call. */
  private static final class MappedFile extends ForwardingFile {
    private final MappedByteBuffer memory;

    MappedFile(FileChannel channel) throws IOException {
      super(new ChannelFile(channel));
      memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
    }

    @Override
    public void write(ByteBuffer from, long at) throws IOException {
      if (at + from.remaining() <= memory.capacity()) {
        memory.position((int) at).put(from);
      } else {
        super.write(from, at);
      }
    }

    @Override
    public void force(boolean metadata) throws IOException {
      try {
        memory.force();
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      super.force(metadata);
    }
  }

  private record ChannelFile(FileChannel channel) implements DiskFile {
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
}
