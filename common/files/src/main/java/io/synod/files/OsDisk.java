package io.synod.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/** The files of the operating system. */
public final class OsDisk implements Disk {
  private final FileAttribute<?>[] ofNewFiles;

  /** New files get the usual permissions, so that processes of several users can share them. */
  public OsDisk() {
    this(new FileAttribute<?>[0]);
  }

  private OsDisk(FileAttribute<?>[] ofNewFiles) {
    this.ofNewFiles = ofNewFiles;
  }

  /** Only their owner may read new files. */
  public static OsDisk ownerOnly() {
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
    if (!isPosix(path)) {
      // Java ends a mapping only when it collects garbage. Until then Windows would not let anybody
      // delete the file or rename its directory.
      return update(path);
    }
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      return new MappedFile(channel);
    } catch (IOException | UnsupportedOperationException e) {
      return new ChannelFile(channel); // not every file system can map files
    }
  }

  @Override
  public DiskFile direct(Path path) throws IOException {
    DiskFile file;
    try {
      file = ChannelFile.direct(path, StandardOpenOption.WRITE);
    } catch (IOException e) {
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

  @Override
  public DiskFile create(Path path) throws IOException {
    return new ChannelFile(FileChannel.open(path, Set.of(StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ,
        StandardOpenOption.WRITE), ofNewFiles));
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    if (!isPosix(to) && Files.isRegularFile(to)) {
      // The nearest that Windows has to a force of the directory.
      try (DiskFile renamed = update(to)) {
        renamed.force(true);
      }
    }
  }

  @Override
  public void link(Path existing, Path name) throws IOException {
    try {
      Files.createLink(name, existing);
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.copy(existing, name);
      force(name);
    }
  }

  @Override
  public void delete(Path path) throws IOException {
    Files.deleteIfExists(path);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    FileChannel channel;
    try {
      channel = FileChannel.open(directory, StandardOpenOption.READ);
    } catch (IOException e) {
      if (opensNoDirectories(directory, e)) {
        return;
      }
      throw e;
    }
    try (channel) {
      channel.force(true);
    }
  }

  @Override
  public long freeSpace(Path directory) throws IOException {
    // A FileStore needs the mount point, which Java does not find in a chroot.
    return directory.getFileSystem().equals(FileSystems.getDefault())
        ? directory.toFile().getUsableSpace() : Files.getFileStore(directory).getUsableSpace();
  }

  /** Windows denies access to every directory, whatever its permissions. */
  private static boolean opensNoDirectories(Path directory, IOException refusal) {
    return (refusal instanceof AccessDeniedException || !isPosix(directory))
        && Files.isDirectory(directory) && Files.isReadable(directory);
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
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
}
