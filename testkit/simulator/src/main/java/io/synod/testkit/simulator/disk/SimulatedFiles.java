package io.synod.testkit.simulator.disk;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.synod.files.Volume;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of one node, in memory. A crash may take each name whose directory was not forced, and
 * each byte that was not. What is deleted stays deleted.
 */
public final class SimulatedFiles {
  private final Path root = Jimfs.newFileSystem(
      Configuration.unix().toBuilder().setWorkingDirectory("/").setBlockSize(512).build())
      .getPath("/");
  /** By the identity of a file, so that all its links share it. Never iterated. */
  private final Map<Object, Long> forcedBytes = new HashMap<>();
  private final Map<Path, List<Path>> forcedNames = new HashMap<>();

  /** The directory of the store. */
  public Path root() {
    return root;
  }

  public void force(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      forcedNames.put(path, Volume.list(path));
    } else {
      forcedBytes.put(identity(path), Files.size(path));
    }
  }

  private static Object identity(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  /** With half of the crashes only the process ends, and all files stay. */
  void crash(SeededRandom random) {
    if (random.nextBoolean()) {
      each(path -> lose(path, random));
    }
  }

  private void lose(Path path, SeededRandom random) throws IOException {
    boolean named = forcedNames.getOrDefault(path.getParent(), List.of()).contains(path);
    if (!named && random.nextInt(3) == 0) {
      Volume volume = this::force;
      volume.delete(path);
    } else if (Files.isRegularFile(path)) {
      byte[] bytes = Files.readAllBytes(path);
      int forced = (int) Math.min(bytes.length, forcedBytes.getOrDefault(identity(path), 0L));
      int kept = forced + random.nextInt(bytes.length - forced + 1);
      Arrays.fill(bytes, kept, bytes.length, (byte) 0);
      Files.write(path, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, kept));
    }
  }

  /** Damages a file that the state machine works with, and that no snapshot shares. */
  boolean flipLiveBit(SeededRandom random) {
    List<Path> live = new ArrayList<>();
    Set<Object> shared = new HashSet<>();
    each(path -> {
      if (!path.getParent().endsWith("work")) { // these come first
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
      copy.force(Files.isDirectory(path) ? Files.createDirectories(twin) : Files.copy(path, twin));
      copy.force(twin.getParent());
    });
    return copy;
  }

  private interface Step {
    void run(Path path) throws IOException;
  }

  private void each(Step step) {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.skip(1).sorted().toList()) {
        step.run(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
