package io.synod.integration.harness;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Members that are no processes, below a directory. */
public final class PassiveAddresses {
  private PassiveAddresses() {}

  public static Path disk(Path directory, int number) {
    return directory.resolve("disks").resolve("d" + number);
  }

  public static Stream<String> disks(Path directory, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> "d" + i + "@disk://" + disk(directory, i));
  }

  /** The first process that uses a disk serves it to the others. */
  public static String database(Path directory, int number) {
    return "jdbc:h2:" + directory.resolve("b" + number) + ";AUTO_SERVER=TRUE";
  }

  public static Stream<String> databases(Path directory, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> "b" + i + "@" + database(directory, i));
  }
}
