package io.synod.tools.bench.peers;

import io.synod.tools.load.Arrivals;
import io.synod.tools.load.BlockingThreads;
import io.synod.tools.load.Traffic;
import io.synod.tools.load.Window;
import io.synod.tools.report.Numbers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a system is measured under.
 *
 * @param number of outstanding commands, of threads, or of arrivals in a second
 * @param payload bytes of a command
 */
public record Load(Kind kind, int number, int payload) {
  /** The default loads of a comparison. */
  public static final List<Load> USUAL = List.of(
      window(1, 128), window(64, 128), window(1_024, 128), window(1_024, 1_024),
      window(64, 16 << 10), window(16, 256 << 10));

  /** Who sends the commands. The names are those in JSON. */
  public enum Kind { window, threads, arrivals }

  static Load window(int outstanding, int payload) {
    return new Load(Kind.window, outstanding, payload);
  }

  /** Each load once. The rates come last and rise, so that an overload follows all others. */
  public static List<Load> all(
      List<Integer> windows, List<Integer> threads, List<Integer> rates, int payload) {
    return Stream.of(windows.stream().map(n -> window(n, payload)),
            threads.stream().map(n -> new Load(Kind.threads, n, payload)),
            rates.stream().sorted().map(n -> new Load(Kind.arrivals, n, payload)))
        .flatMap(loads -> loads).distinct().toList();
  }

  /** Reads what {@link #text} has written. */
  static Load of(String text) {
    String[] parts = text.split(",", -1);
    return new Load(Kind.valueOf(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
  }

  String text() {
    return kind + "," + number + "," + payload;
  }

  boolean hasRate() {
    return kind == Kind.arrivals;
  }

  Traffic begin(ComparedSystem system, Duration think) {
    Traffic traffic = switch (kind) {
      case window -> new Window(system::submit, number, payload, think);
      case threads -> new BlockingThreads(system::submit, number, payload, think);
      case arrivals -> new Arrivals(system::submit, number, payload);
    };
    return traffic.begin();
  }

  /** The load as people read it. */
  @Override
  public String toString() {
    String unit = switch (kind) {
      case window -> "";
      case threads -> number == 1 ? " thread" : " threads";
      case arrivals -> "/s";
    };
    String bytes = payload % 1_024 == 0 ? payload / 1_024 + " KiB" : payload + " B";
    return Numbers.whole(number) + unit + " × " + bytes;
  }
}
