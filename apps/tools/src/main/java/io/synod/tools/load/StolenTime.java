package io.synod.tools.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How long a virtual machine has waited for the processors of its host, since its start. Other
 * machines on the host cause this, and can halve the speed of a measurement.
 *
 * @param stolen ticks of waiting
 * @param all ticks of all processors
 */
public record StolenTime(long stolen, long all) {
  /** A measurement with more stolen time should be repeated. */
  public static final int MAX_PERCENT = 3;

  private static final int FIELDS = 8;

  /** Zero if the operating system does not count it. */
  public static StolenTime now() {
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

  /** The stolen part of all processor time, from 0 to 100. */
  public double percentSince(StolenTime earlier) {
    return 100.0 * (stolen - earlier.stolen) / Math.max(1, all - earlier.all);
  }

  /** A sentence for the end of a report. */
  public String describeSince(StolenTime earlier) {
    double percent = percentSince(earlier);
    return String.format(Locale.ROOT, "The host gave %.1f %% of the processor time to other"
        + " virtual machines%s.", percent, percent > MAX_PERCENT ? ": repeat the run later" : "");
  }
}
