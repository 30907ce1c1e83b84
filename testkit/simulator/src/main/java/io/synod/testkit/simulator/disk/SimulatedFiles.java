package io.synod.testkit.simulator.disk;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.files.ForwardingDisk;
import io.synod.files.ForwardingFile;
import io.synod.files.OsDisk;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A file system in memory that can lose its power: {@link DurableNames} and {@link DurableBytes}
 * say what stays. It also sees files that are written past this interface, as a state machine does.
 * Thread-safe.
 */
public final class SimulatedFiles extends ForwardingDisk {
  private static final Configuration POSIX = Configuration.unix().toBuilder()
      .setWorkingDirectory("/").setBlockSize(512).setAttributeViews("posix")
      .setDefaultAttributeValue("owner:owner", "root").build();

  private final Path root = Jimfs.newFileSystem(POSIX).getPath("/");

  /** By the key of each file that is no directory. Never iterated. */
  private final Map<Object, DurableBytes> contents = new HashMap<>();

  private DurableNames names = new DurableNames();
  private boolean failsNextForce;

  public SimulatedFiles() {
    super(new OsDisk());
  }

  public Path root() {
    return root;
  }

  private Object identity(Path path) throws IOException {
    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
    if (!file.isDirectory()) {
      contents.computeIfAbsent(file.fileKey(), key -> new DurableBytes());
    }
    return file.fileKey();
  }

  private void see(Path path) throws IOException {
    names.seen(List.of(entry(path, Optional.of(identity(path)))));
  }

  private DurableNames.Entry entry(Path path, Optional<Object> file) throws IOException {
    return new DurableNames.Entry(identity(path.getParent()), path.getFileName().toString(), file);
  }

  private void seeAllIn(Path directory) throws IOException {
    Set<String> gone = new TreeSet<>(names.seenIn(identity(directory)));
    for (Path path : Disk.list(directory)) {
      gone.remove(path.getFileName().toString());
      see(path);
    }
    for (String name : gone) {
      names.seen(List.of(entry(directory.resolve(name), Optional.empty())));
    }
  }

  @Override
  public synchronized DiskFile create(Path path) throws IOException {
    DiskFile file = super.create(path);
    see(path);
    return file;
  }

  @Override
  public synchronized void link(Path existing, Path name) throws IOException {
    if (existing.getFileSystem() != name.getFileSystem()) { // as between two devices
      Files.copy(existing, name);
      see(name);
      force(name);
      return;
    }
    super.link(existing, name);
    see(name);
  }

  @Override
  public synchronized void move(Path from, Path to) throws IOException {
    see(from);
    super.move(from, to);
    names.seen(List.of(entry(from, Optional.empty()), entry(to, Optional.of(identity(to)))));
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    if (Files.deleteIfExists(path)) {
      names.seen(List.of(entry(path, Optional.empty())));
    }
  }

  @Override
  public synchronized void forceDirectory(Path directory) throws IOException {
    seeAllIn(directory);
    names.forced(identity(directory));
  }

  @Override
  protected synchronized DiskFile wrap(Path path, DiskFile file) throws IOException {
    DurableBytes durable = contents.get(identity(path));
    return new ForwardingFile(file) {
      @Override
      public void write(ByteBuffer from, long at) throws IOException {
        synchronized (SimulatedFiles.this) {
          durable.written(at, from.remaining());
          file.write(from, at);
        }
      }

      @Override
      public void force(boolean metadata) throws IOException {
        forceContent(file, durable, metadata);
      }
    };
  }

  private synchronized void forceContent(DiskFile file, DurableBytes durable, boolean metadata)
      throws IOException {
    byte[] content = new byte[(int) file.size()];
    file.read(ByteBuffer.wrap(content), 0);
    if (failsNextForce && !metadata) {
      failsNextForce = false;
      durable.failedToForce(content);
      throw new IOException("Input/output error");
    }
    durable.forced(content);
  }

  /** The next fsync of records fails; the system takes them for written all the same. */
  public synchronized void failNextForce() {
    failsNextForce = true;
  }

  /** Makes everything durable, as time does. */
  public synchronized void forceAll() {
    each(path -> {
      if (Files.isDirectory(path)) {
        forceDirectory(path);
      } else {
        force(path);
      }
    });
  }

  /** With half of the crashes only the process ends, and all files stay. */
  void crash(SeededRandom random) {
    if (random.nextBoolean()) {
      losePower(random);
    }
  }

  /** The loss of power that keeps only what was forced. */
  public void loseAllUnforced() {
    losePower(() -> 0);
  }

  /** Leaves what a loss of power would. Files that are still open lead nowhere afterwards. */
  public synchronized void losePower(RandomGenerator random) {
    Map<Object, byte[]> left = new HashMap<>();
    each(path -> {
      Object key = identity(path);
      if (Files.isDirectory(path)) {
        seeAllIn(path);
      } else {
        left.put(key, contents.get(key).afterLoss(Files.readAllBytes(path), random));
      }
    });
    names.losePower(random);
    try {
      rebuild(new OsDisk().emptied(root), identity(root), left, new HashMap<>());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    names = new DurableNames();
    contents.clear();
    forceAll();
  }

  private void rebuild(Path directory, Object key, Map<Object, byte[]> left, Map<Object, Path> made)
      throws IOException {
    for (Map.Entry<String, Object> entry : names.durableIn(key).entrySet()) {
      Path path = directory.resolve(entry.getKey());
      Object file = entry.getValue();
      if (!contents.containsKey(file)) {
        rebuild(Files.createDirectory(path), file, left, made);
      } else if (made.containsKey(file)) {
        Files.createLink(path, made.get(file));
      } else {
        made.put(file, Files.write(path, left.getOrDefault(file, contents.get(file).lastForced())));
      }
    }
  }

  /** Damages a file that the state machine works with, and that no snapshot shares. */
  boolean flipLiveBit(SeededRandom random) {
    List<Path> live = new ArrayList<>();
    Set<Object> shared = new HashSet<>();
    each(path -> {
      if (path.equals(root) || !path.getParent().endsWith("work")) { // these come first
        shared.add(identity(path));
      } else if (Files.size(path) > 0 && !shared.contains(identity(path))) {
        live.add(path);
      }
    });
    if (live.isEmpty()) {
      return false;
    }
    try {
      Path file = live.get(random.nextInt(live.size()));
      byte[] bytes = Files.readAllBytes(file);
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      Files.write(file, bytes);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A durable copy, in which links have become files of their own. */
  SimulatedFiles copy() {
    SimulatedFiles copy = new SimulatedFiles();
    each(path -> {
      Path twin = copy.root.resolve(path.toString());
      if (Files.isDirectory(path)) {
        Files.createDirectories(twin);
      } else {
        Files.copy(path, twin);
      }
    });
    copy.forceAll();
    return copy;
  }

  private interface Step {
    void run(Path path) throws IOException;
  }

  private void each(Step step) {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.sorted().toList()) {
        step.run(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
