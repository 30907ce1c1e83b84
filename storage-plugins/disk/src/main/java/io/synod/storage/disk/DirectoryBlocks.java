package io.synod.storage.disk;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.storage.file.DirectoryLock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of a disk in a directory. Files of other processes are opened again for each reading,
 * because a network file system asks its server on opening for the current file and its length.
 */
final class DirectoryBlocks implements DiskBlocks {
  private static final String AREA = "area-";

  private final Disk disk;
  private final Path root;
  private final Path area;
  private final NodeId self;
  private final Incarnation incarnation;
  private final Lock lock;
  private DiskFile header;
  private DiskFile log;
  private long logGeneration = HEADER;
  /** Whether the log was created and not forced since. */
  private boolean logIsNew;

  /** Keeps other processes out of the area. */
  private interface Lock {
    void release();
  }

  private DirectoryBlocks(
      Disk disk, Path area, NodeId self, Incarnation incarnation, Lock lock) {
    this.disk = disk;
    this.root = area.getParent();
    this.area = area;
    this.self = self;
    this.incarnation = incarnation;
    this.lock = lock;
  }

  /**
   * Opens the disk and prepares an empty directory. It does not create the directory itself: if a
   * file system is not mounted, the missing directory must not look like an empty disk.
   */
  static DirectoryBlocks open(Disk disk, Path directory, PassiveClient use)
      throws StorageException {
    Path root = real(directory);
    Incarnation incarnation = SharedIdentity.of(SharedIdentity.DISK, disk, root, use).incarnation();
    Path area = root.resolve(AREA + use.process());
    try {
      createArea(area);
      // This also makes the name of the identity file durable, whichever process created it.
      disk.forceDirectory(root);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(area, e);
    }
    DirectoryLock lock = DirectoryLock.take(area);
    lock.nameOwner();
    return new DirectoryBlocks(disk, area, use.process(), incarnation, lock::close);
  }

  /**
   * Opens an area that several processes write to. No lock protects it: the writers must exclude
   * each other by other means.
   */
  static DirectoryBlocks openShared(
      Disk disk, Path root, NodeId owner, Incarnation incarnation) throws StorageException {
    Path area = root.resolve(AREA + owner);
    try {
      createArea(area);
    } catch (IOException e) {
      throw DiskErrorMessages.unwritable(area, e);
    }
    return new DirectoryBlocks(disk, area, owner, incarnation, () -> {});
  }

  /** Votes contain commands. The group may read them, because nodes can run as several users. */
  private static void createArea(Path area) throws IOException {
    if (area.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createDirectories(area,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxrwx---")));
    } else {
      Files.createDirectories(area);
    }
  }

  /** The real path of the directory, which must exist. */
  static Path real(Path directory) throws StorageException {
    if (!Files.isDirectory(directory)) {
      throw new StorageException("disk directory " + directory + " is missing: make it, or mount"
          + " the file system that it is on");
    }
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(directory, e);
    }
  }

  @Override
  public String place() {
    return root.toString();
  }

  @Override
  public Incarnation incarnation() {
    return incarnation;
  }

  @Override
  public Map<NodeId, ByteBuffer> exchange(List<BlockWrite> blocks) throws StorageException {
    for (BlockWrite block : blocks) {
      Path path = path(self, block.generation());
      try {
        write(block, path);
      } catch (IOException e) {
        throw DiskErrorMessages.unwritable(path, e);
      }
    }
    return heads();
  }

  private void write(BlockWrite block, Path path) throws IOException {
    if (block.generation() == HEADER) {
      if (header == null && !openHeader(block, path)) {
        return;
      }
      put(header, block, false);
    } else {
      openLog(block.generation(), block.at() == 0, path);
      put(log, block, logIsNew);
      if (logIsNew && block.force()) {
        disk.forceDirectory(area);
        logIsNew = false;
      }
    }
  }

  private static void put(DiskFile file, BlockWrite block, boolean metadata) throws IOException {
    file.write(block.bytes().duplicate(), block.at());
    if (block.force()) {
      file.force(metadata);
    }
  }

  /** Creates the header with {@code first} if it is missing; returns false if it did so. */
  private boolean openHeader(BlockWrite first, Path path) throws IOException {
    boolean found = Files.exists(path);
    if (!found) {
      disk.replace(path, area.resolve("header.new"),
          file -> file.write(first.bytes().duplicate(), first.at()));
    }
    header = disk.update(path);
    return found;
  }

  private void openLog(long generation, boolean anew, Path path) throws IOException {
    if (anew || logGeneration != generation) {
      close(log);
      log = null;
      logGeneration = HEADER;
      log = anew ? disk.create(path) : disk.update(path);
      logIsNew = anew;
      logGeneration = generation;
    }
  }

  private Map<NodeId, ByteBuffer> heads() throws StorageException {
    Map<NodeId, ByteBuffer> heads = new TreeMap<>();
    for (Path directory : list(root, AREA + "*")) {
      Optional<NodeId> process = process(directory);
      if (process.isPresent()) {
        head(process.get(), directory).ifPresent(head -> heads.put(process.get(), head));
      }
    }
    return heads;
  }

  /**
   * The process whose area this directory is; empty if it cannot be an area, such as a copy made by
   * a user.
   */
  private static Optional<NodeId> process(Path directory) {
    try {
      return Optional.of(
          NodeId.of(directory.getFileName().toString().substring(AREA.length())));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The header of an area; empty if the area is still being created. */
  private Optional<ByteBuffer> head(NodeId process, Path directory) throws StorageException {
    Path path = path(process, HEADER);
    try (DiskFile file = disk.read(path)) {
      ByteBuffer all = ByteBuffer.allocate(2 * PART_DISTANCE + PART_BYTES);
      file.read(all, 0);
      ByteBuffer head = ByteBuffer.allocate(3 * PART_BYTES);
      for (int part = 0; part < 3; part++) {
        head.put(all.slice(part * PART_DISTANCE, PART_BYTES));
      }
      return Optional.of(head.flip());
    } catch (NoSuchFileException e) {
      if (!list(directory, "log-*").isEmpty() && !Files.exists(path)) {
        throw DiskErrorMessages.at(path.toString(), 0, "it is missing though there are records");
      }
      return Optional.empty();
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(path, e);
    }
  }

  @Override
  public Optional<ByteBuffer> log(NodeId process, long generation, long from)
      throws StorageException {
    Path path = path(process, generation);
    try (DiskFile file = disk.read(path)) {
      long left = Math.max(0, file.size() - from);
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(CHUNK, left));
      file.read(bytes, from);
      return Optional.of(bytes.flip());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(path, e);
    }
  }

  @Override
  public void keepOnly(long generation) throws StorageException {
    Path kept = path(self, generation);
    for (Path path : list(area, "log-*")) {
      if (!path.equals(kept)) {
        try {
          disk.delete(path);
        } catch (IOException e) {
          throw DiskErrorMessages.unwritable(path, e);
        }
      }
    }
  }

  private Path path(NodeId process, long generation) {
    return root.resolve(DiskBlocks.file(process, generation));
  }

  private static List<Path> list(Path directory, String glob) throws StorageException {
    List<Path> paths = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
      stream.forEach(paths::add);
      return paths;
    } catch (DirectoryIteratorException e) {
      throw DiskErrorMessages.unreadable(directory, e.getCause());
    } catch (IOException e) {
      throw DiskErrorMessages.unreadable(directory, e);
    }
  }

  @Override
  public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
    return Optional.of(SharedIdentity.claim(disk, root, self, cluster));
  }

  @Override
  public Optional<ProcessNote> note() {
    return Optional.of(new NoteFile(disk, area.resolve("note")));
  }

  @Override
  public void close() {
    close(header);
    close(log);
    header = null;
    log = null;
    logGeneration = HEADER;
    lock.release();
  }

  private static void close(DiskFile file) {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      // All data that must be durable was forced before.
      return;
    }
  }
}
