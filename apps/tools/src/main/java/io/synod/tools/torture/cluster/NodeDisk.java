package io.synod.tools.torture.cluster;

import io.synod.tools.cluster.Directories;
import io.synod.tools.network.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data directory of a node. In the {@link Sandbox} it is a small file system of its own, which
 * can be full and can lose its power.
 */
public final class NodeDisk implements AutoCloseable {
  private static final long BYTES = 96L << 20;
  /** Ends a file system like a power failure: nothing more is written, not even its journal. */
  private static final String POWER_FAILURE = "open(my $d, '<', $ARGV[0]) or die $!;"
      + " my $flags = pack('I', 2); defined(ioctl($d, 0x8004587d, $flags)) or die $!";

  private final Path image;
  private final Path mount;
  private final boolean real;

  /** Creates the directory, and its file system if {@code real}. */
  NodeDisk(Path directory, String name, boolean real) throws IOException {
    this.image = directory.resolve(name + ".ext4");
    this.mount = Files.createDirectories(directory.resolve(name));
    this.real = real;
    if (real) {
      try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
        file.setLength(BYTES);
      }
      // Without blocks that only root may use: the servers of this test run as root.
      Programs.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
      mount();
    }
  }

  private void mount() {
    Programs.run("mount", "-o", "loop", image.toString(), mount.toString());
  }

  /** The node's files. */
  public Path data() {
    return mount.resolve("data");
  }

  /** From now on, nothing reaches the disk. What was not forced to it before is lost. */
  public void failPower() {
    Programs.run("perl", "-e", POWER_FAILURE, mount.toString());
  }

  /** Makes the file system usable again. The node must not run. */
  public void restorePower() {
    Programs.run("umount", mount.toString());
    mount();
  }

  /**
   * Leaves only this many bytes free, also if it was called before. If the node takes space at the
   * same time, the program fails, but takes what is left.
   */
  public void fill(long free) throws IOException {
    long more = Files.getFileStore(mount).getUsableSpace() - free;
    if (more > 0) {
      Programs.succeeds("fallocate", "-l", Long.toString(filler().toFile().length() + more),
          filler().toString());
    }
  }

  /** Frees the space that {@link #fill} has taken. */
  public void free() throws IOException {
    Files.deleteIfExists(filler());
  }

  private Path filler() {
    return mount.resolve("filler");
  }

  /** Deletes the node's files. The node must not run. */
  void empty() throws IOException {
    if (Files.exists(data())) {
      Directories.delete(data());
    }
  }

  /** Copies the node's files. */
  public void backUp() throws IOException {
    discardBackup();
    Directories.copy(data(), backup());
  }

  /** Replaces the node's files by the copy. The node must not run. */
  public void restoreBackup() throws IOException {
    empty();
    Directories.copy(backup(), data());
    discardBackup();
  }

  private void discardBackup() throws IOException {
    if (Files.exists(backup())) {
      Directories.delete(backup());
    }
  }

  private Path backup() {
    return mount.resolveSibling(mount.getFileName() + "-backup");
  }

  /** Takes the file system away, so that the directory can be deleted. */
  @Override
  public void close() {
    if (real) {
      Programs.run("umount", mount.toString());
    }
  }
}
