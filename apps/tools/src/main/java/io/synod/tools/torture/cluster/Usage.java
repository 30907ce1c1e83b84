package io.synod.tools.torture.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a server uses. Linux only.
 *
 * @param memory megabytes of memory
 * @param files how many files its data directory has
 */
public record Usage(long memory, long threads, long openFiles, long files) {
  private static final int KILO = 1024;
  private static final int TIMES = 2;
  private static final int MORE = 50;

  /** Empty if the process ends meanwhile, or on other systems. */
  static Optional<Usage> of(long process, Path data) {
    Path directory = Path.of("/proc", Long.toString(process));
    try {
      long kilobytes = Files.readAllLines(directory.resolve("status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
      return Optional.of(new Usage(kilobytes / KILO, entries(directory.resolve("task")),
          openFiles(directory.resolve("fd")), files(data)));
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }

  private static long entries(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.count();
    }
  }

  /** Without jars, because two releases have different class paths. */
  private static long openFiles(Path descriptors) throws IOException {
    try (Stream<Path> all = Files.list(descriptors)) {
      return all.filter(descriptor -> !isJar(descriptor)).count();
    }
  }

  private static boolean isJar(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().endsWith(".jar");
    } catch (IOException e) { // it was closed meanwhile
      return false;
    }
  }

  private static long files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  /**
   * What has grown too much since the service was healthy for the first time: threads, open files
   * and files may double. {@code HeapGrowth} checks the memory.
   */
  public Optional<String> growth(Usage first) {
    return Stream.of(growth("threads", first.threads, threads),
        growth("open files", first.openFiles, openFiles), growth("files", first.files, files))
        .flatMap(Optional::stream).findFirst();
  }

  private static Optional<String> growth(String what, long first, long now) {
    return now <= TIMES * first + MORE ? Optional.empty()
        : Optional.of(now + " " + what + "; at the start " + first);
  }
}
