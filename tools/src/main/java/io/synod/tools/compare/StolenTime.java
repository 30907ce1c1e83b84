package io.synod.tools.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * How long a virtual machine has waited for the processors of its host, since its start. Other
 * machines on the host cause this, and can halve the speed of a measurement.
 *
 * @param stolen ticks of waiting
 * @param all ticks of all processors
 */
record StolenTime(long stolen, long all) {
  private static final int FIELDS = 8;

  /** Zero if the operating system does not count it. */
  static StolenTime now() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
      return of(lines.findFirst().orElse(""));
    } catch (IOException e) {
      return new StolenTime(0, 0);
    }
  }

  /** Reads the first line of Linux's {@code /proc/stat}. */
  static StolenTime of(String line) {
    long[] ticks = Stream.of(line.split(" +")).skip(1).limit(FIELDS)
        .mapToLong(Long::parseLong).toArray();
    return ticks.length < FIELDS ? new StolenTime(0, 0)
        : new StolenTime(ticks[FIELDS - 1], Arrays.stream(ticks).sum());
  }

  double percentSince(StolenTime earlier) {
    return 100.0 * (stolen - earlier.stolen) / Math.max(1, all - earlier.all);
  }
}
