package io.synod.transport.shm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A file that is mapped into memory. After {@link #close} it must not be accessed: the JVM would
 * crash.
 */
final class MappedFile implements AutoCloseable {
  private static final int BLOCK = 64 << 10;

  private final Path path;
  private final MappedByteBuffer bytes;

  private MappedFile(Path path, MappedByteBuffer bytes) {
    this.path = path;
    this.bytes = bytes;
  }

  /** Why this JVM does not let Agrona access mapped files; empty if it does. */
  static Optional<String> accessError() {
    try {
      new UnsafeBuffer(new byte[Long.BYTES]).putLong(0, 0);
      return Optional.empty();
    } catch (LinkageError e) {
      return Optional.of("shared memory needs the JVM flag"
          + " --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED (on the module path: =org.agrona)"
          + " and the library Agrona: add the flag, or choose the transport netty ("
          + e.getClass().getSimpleName() + ")");
    }
  }

  /**
   * Creates a file of zeros under a temporary name; {@link #publish} renames it. All bytes are
   * written, so that a full disk causes an exception here and not a signal later.
   */
  static MappedFile create(Path path, long length) throws IOException {
    Path aside = aside(path);
    try (FileChannel channel = FileChannel.open(aside, StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ,
        StandardOpenOption.WRITE)) {
      ByteBuffer zeros = ByteBuffer.allocate(BLOCK);
      for (long at = 0; at < length; at += zeros.position()) {
        channel.write(zeros.clear().limit((int) Math.min(BLOCK, length - at)), at);
      }
      return new MappedFile(path, channel.map(FileChannel.MapMode.READ_WRITE, 0, length));
    } catch (IOException e) {
      Files.deleteIfExists(aside);
      throw e;
    }
  }

  private static Path aside(Path path) {
    return path.resolveSibling(path.getFileName() + ".new");
  }

  /** Maps an existing file; refuses one that is too short for a header. */
  static MappedFile open(Path path) throws IOException {
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long length = channel.size();
      if (length < SharedFileHeader.BYTES || length > Integer.MAX_VALUE) {
        throw new CorruptFileException(path, Math.min(length, SharedFileHeader.BYTES),
            "it is not a file of this transport: its length is " + length);
      }
      return new MappedFile(path, channel.map(FileChannel.MapMode.READ_WRITE, 0, length));
    }
  }

  /** Gives the file its final name, and replaces an existing file of that name. */
  void publish() throws IOException {
    Files.move(aside(path), path, StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
  }

  Path path() {
    return path;
  }

  int length() {
    return bytes.capacity();
  }

  UnsafeBuffer part(int offset, int length) {
    return new UnsafeBuffer(bytes, offset, length);
  }

  /** Another view of the whole file. */
  ByteBuffer view() {
    return bytes.duplicate();
  }

  /** Whether the name still belongs to this file, and the file still has its full length. */
  boolean inPlace(Object key) {
    try {
      return key.equals(key(path)) && Files.size(path) == length();
    } catch (IOException e) {
      return false;
    }
  }

  /** Distinguishes a file from another one of the same name. */
  static Object key(Path path) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
    Object key = attributes.fileKey();
    return key == null ? attributes.creationTime() : key;
  }

  @Override
  public void close() {
    IoUtil.unmap(bytes);
  }
}
