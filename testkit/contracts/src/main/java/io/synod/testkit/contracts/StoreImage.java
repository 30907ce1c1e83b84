package io.synod.testkit.contracts;

import io.synod.files.OsDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of a store at one moment, by their paths within it. The image of an open store is what
 * a kill of its process would leave. Immutable.
 */
record StoreImage(List<Path> directories, SortedMap<Path, byte[]> files) {
  private static final int TRIES = 100;
  /** So many random bytes occur nowhere else, and seldom straddle the pages of a database. */
  private static final int MARKER_BYTES = 12;

  /** An offset in a file. */
  record Place(Path file, int offset) {}

  /** Reads until it finds the same twice, because threads of the store may still change files. */
  static StoreImage of(Path store) throws IOException {
    if (Files.notExists(store)) { // a remote store need not create it
      return new StoreImage(List.of(), new TreeMap<>());
    }
    Optional<StoreImage> before = Optional.empty();
    for (int i = 0; i < TRIES; i++) {
      Optional<StoreImage> now = read(store);
      if (now.isPresent() && before.filter(now.get()::hasFilesOf).isPresent()) {
        return now.get();
      }
      before = now;
    }
    throw new IOException("the files in " + store + " keep changing, although nothing is written");
  }

  private static Optional<StoreImage> read(Path store) throws IOException {
    try (Stream<Path> walk = Files.walk(store)) {
      List<Path> all = walk.toList();
      SortedMap<Path, byte[]> files = new TreeMap<>();
      for (Path path : all) {
        if (Files.isRegularFile(path) && Files.size(path) == 0) { // Windows reads no locked file
          files.put(store.relativize(path), new byte[0]);
        } else if (Files.isRegularFile(path)) {
          files.put(store.relativize(path), Files.readAllBytes(path));
        }
      }
      return Optional.of(new StoreImage(
          all.stream().filter(Files::isDirectory).map(store::relativize).toList(), files));
    } catch (NoSuchFileException | UncheckedIOException deletedMeanwhile) {
      return Optional.empty();
    }
  }

  boolean hasFilesOf(StoreImage other) {
    return files.keySet().equals(other.files.keySet()) && files.keySet().stream()
        .allMatch(file -> Arrays.equals(files.get(file), other.files.get(file)));
  }

  /** Replaces what is in that directory. */
  void writeTo(Path store) throws IOException {
    new OsDisk().emptied(store);
    for (Path directory : directories) {
      Files.createDirectories(store.resolve(directory));
    }
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      Files.write(store.resolve(file.getKey()), file.getValue());
    }
  }

  long bytes() {
    return files.values().stream().mapToLong(content -> content.length).sum();
  }

  /** The length of a file without its trailing zeros, which may be preallocated space. */
  int used(Path file) {
    byte[] content = files.getOrDefault(file, new byte[0]);
    int length = content.length;
    while (length > 0 && content[length - 1] == 0) {
      length--;
    }
    return length;
  }

  /** Where the last copy of these random bytes begins in each file that has them verbatim. */
  List<Place> find(byte[] random) {
    return files.keySet().stream().map(file -> new Place(file, lastIndex(file, random)))
        .filter(place -> place.offset() >= 0).toList();
  }

  private int lastIndex(Path file, byte[] random) {
    byte[] content = files.get(file);
    int at = Math.min(used(file), content.length - MARKER_BYTES);
    while (at >= 0 && !Arrays.equals(content, at, at + MARKER_BYTES, random, 0, MARKER_BYTES)) {
      at--;
    }
    return at;
  }

  /**
   * What a crash may leave while a record is appended to these files: one of them has a part of its
   * new bytes. Empty unless the {@code later} image has the record behind the end of a file.
   */
  List<StoreImage> tornBy(StoreImage later, byte[] record) {
    List<StoreImage> torn = new ArrayList<>();
    for (Place place : later.find(record)) {
      int end = used(place.file());
      if (end > 0 && end <= place.offset()) {
        for (int cut : new int[] {(end + place.offset()) / 2, place.offset() + MARKER_BYTES}) {
          byte[] old = files.get(place.file());
          byte[] content = Arrays.copyOf(old, Math.max(old.length, cut));
          System.arraycopy(later.files.get(place.file()), end, content, end, cut - end);
          torn.add(with(place.file(), content));
        }
      }
    }
    return torn;
  }

  StoreImage with(Path file, byte[] content) {
    SortedMap<Path, byte[]> changed = new TreeMap<>(files);
    changed.put(file, content);
    return new StoreImage(directories, changed);
  }

  StoreImage without(Path file) {
    SortedMap<Path, byte[]> changed = new TreeMap<>(files);
    changed.remove(file);
    return new StoreImage(directories, changed);
  }
}
