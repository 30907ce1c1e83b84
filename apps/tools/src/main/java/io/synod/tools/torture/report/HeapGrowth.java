package io.synod.tools.torture.report;

import io.synod.tools.network.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the objects in the heap of a server with those of its first minute. Faults end many
 * servers before; these are not compared. The JVM collects its garbage first, because otherwise the
 * size of the heap says little. Needs the program jcmd of a JDK.
 */
public final class HeapGrowth {
  private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final int TIMES = 2;
  private static final long MORE = 20L << 20;

  /** What a process had; 0 bytes if it was not measured yet. */
  private record Measured(long process, long at, long bytes) {}

  private final Map<Integer, Measured> first = new HashMap<>();

  /** Call it from time to time while the server is healthy; returns what is wrong. */
  public Optional<String> check(int node, long process) {
    long now = System.nanoTime();
    Measured before = first.get(node);
    if (before == null || before.process != process) {
      first.put(node, new Measured(process, now, 0));
    } else if (before.bytes == 0 && now - before.at > FIRST_NANOS) {
      bytes(process).ifPresent(bytes -> first.put(node, new Measured(process, now, bytes)));
    } else if (before.bytes > 0 && now - before.at > AGAIN_NANOS) {
      return bytes(process).flatMap(bytes -> growth(before.bytes, bytes));
    }
    return Optional.empty();
  }

  static Optional<String> growth(long first, long now) {
    return now <= TIMES * first + MORE ? Optional.empty()
        : Optional.of((now >> 20) + " MB of objects; in its first minute " + (first >> 20) + " MB");
  }

  /** The size of all objects that are in use; empty if it cannot be measured. */
  static Optional<Long> bytes(long process) {
    if (!Files.isExecutable(JCMD)) {
      return Optional.empty();
    }
    // With streaming, the default of JDK 25, the process stands still until the output is read.
    Matcher total = TOTAL.matcher(Programs.output(JCMD.toString(), "-J-XX:TieredStopAtLevel=1",
        "-J-XX:+UseSerialGC", "-J-Djdk.attach.allowStreamingOutput=false",
        "" + process, "GC.class_histogram"));
    return total.find() ? Optional.of(Long.valueOf(total.group(1))) : Optional.empty();
  }
}
