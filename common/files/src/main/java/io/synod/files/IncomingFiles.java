package io.synod.files;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that a peer has sent so far. They outlast a restart and a newer snapshot of that peer.
 * A file has the name of its hash once it is checked and forced.
 */
final class IncomingFiles {
  /** A large force would delay those of the journal. */
  private static final long FORCE_BYTES = 16L << 20;
  private static final Pattern MARKER = Pattern.compile("copy-(\\d{1,18})-from-(.+)");

  private final FilePool pool;
  private final Disk disk;
  private final Path directory;
  /** Parts of an earlier copy, which a power failure may have damaged. */
  private final Set<Path> inherited = new HashSet<>();
  private volatile Optional<Snapshots.UnfinishedCopy> unfinished = Optional.empty();
  private InstanceId wanted = InstanceId.NONE;

  IncomingFiles(FilePool pool) throws IOException {
    this.pool = pool;
    this.disk = pool.disk();
    this.directory = Files.createDirectories(pool.root().resolve("incoming"));
    survey();
  }

  private void survey() throws IOException {
    Optional<NodeId> source = Optional.empty();
    long bytes = 0;
    inherited.clear();
    for (Path file : Disk.list(directory)) {
      Matcher marker = MARKER.matcher(file.getFileName().toString());
      if (marker.matches()) {
        wanted = InstanceId.of(Long.parseLong(marker.group(1)));
        source = Optional.of(NodeId.of(marker.group(2)));
      }
      bytes += Files.size(file);
      inherited.add(file);
    }
    long all = bytes;
    unfinished = source.map(peer -> new Snapshots.UnfinishedCopy(peer, wanted, all));
  }

  Optional<Snapshots.UnfinishedCopy> unfinished() {
    return unfinished;
  }

  /** Deletes what this snapshot does not need, and takes over what the node's own ones have. */
  void expect(Manifest manifest, NodeId source, InstanceId last) throws IOException {
    Set<Path> useful = new HashSet<>();
    for (SnapshotFile file : manifest.files()) {
      if (!hasLength(complete(file), file) && hasLength(pool.of(file), file)) {
        disk.deleteTree(complete(file));
        disk.link(pool.of(file), complete(file));
      } else if (file.length() == 0) {
        append(file, new byte[0], 0);
      }
      if (hasLength(complete(file), file)) {
        useful.add(complete(file));
      } else if (present(file) < file.length()) {
        useful.add(partial(file));
      }
    }
    for (Path file : Disk.list(directory)) {
      if (!useful.contains(file)) {
        disk.deleteTree(file);
      }
    }
    Files.createFile(directory.resolve("copy-" + last.number() + "-from-" + source.name()));
    survey();
  }

  private static boolean hasLength(Path path, SnapshotFile file) throws IOException {
    return Files.exists(path) && Files.size(path) == file.length();
  }

  Path complete(SnapshotFile file) {
    return directory.resolve(file.hash());
  }

  private Path partial(SnapshotFile file) {
    return directory.resolve(file.hash() + ".part");
  }

  /** How many bytes of the file are here. */
  long present(SnapshotFile file) throws IOException {
    if (hasLength(complete(file), file)) {
      return file.length();
    }
    return Files.exists(partial(file)) ? Files.size(partial(file)) : 0;
  }

  /** Adds the bytes from {@code at} on, as far as they belong to the file. */
  void append(SnapshotFile file, byte[] bytes, int at) throws IOException {
    long before = present(file);
    int count = (int) Math.min(bytes.length - at, file.length() - before);
    try (OutputStream out = Files.newOutputStream(
        partial(file), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      out.write(bytes, at, count);
    }
    grown(count);
    if (before + count == file.length()) {
      finish(file);
    } else if ((before + count) / FORCE_BYTES > before / FORCE_BYTES) {
      disk.force(partial(file));
    }
  }

  private void grown(long bytes) {
    unfinished = unfinished.map(
        copy -> new Snapshots.UnfinishedCopy(copy.source(), wanted, copy.bytes() + bytes));
  }

  private void finish(SnapshotFile file) throws IOException {
    if (disk.matches(partial(file), file.hash())) {
      disk.force(partial(file));
      disk.move(partial(file), complete(file));
      return;
    }
    disk.deleteTree(partial(file));
    grown(-file.length());
    if (!inherited.remove(partial(file))) {
      throw new DamagedCopyException("the file " + file.name() + " has a wrong checksum");
    }
  }

  /** The node has a snapshot up to that instance, by this copy or in another way. */
  void reached(InstanceId last) throws IOException {
    if (!last.before(wanted)) {
      disk.emptied(directory);
      unfinished = Optional.empty();
    }
  }
}
