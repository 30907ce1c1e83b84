package io.synod.tools.bench.groups;

import io.synod.tools.report.Numbers;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Fork;
import io.synod.tools.scenario.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * The process of one part: {@code PartProcess PART SYSTEM SECONDS DIRECTORY WARM_UP_MILLIS
 * GROUPS...}.
 */
public final class PartProcess {
  static final String SYNOD = "synod";

  private PartProcess() {}

  public static void main(String[] args) {
    Fork.runAndExit(Path.of(args[3]), run -> measure(run, Part.valueOf(args[0]), args[1],
        Long.parseLong(args[2]) * 1_000, Long.parseLong(args[4]),
        Stream.of(args).skip(5).map(Integer::valueOf).toList()));
  }

  /** Sends one result for this number of groups. */
  static void send(int groups, String what, double value) {
    Fork.send(new Row().put(Numbers.whole(groups) + " groups: " + what, value));
  }

  private static void measure(Run run, Part part, String system, long millis, long warmUpMillis,
      List<Integer> sizes) throws Exception {
    switch (part) {
      case throughput -> new BusyGroups(run, millis).throughput(
          system.equals(SYNOD) ? new SynodGroups(run) : named(system), sizes, warmUpMillis);
      case single -> new BusyGroups(run, millis).single();
      case idle -> new IdleGroups(run, millis).measure(sizes);
      default -> {
        for (int size : sizes) {
          try (Run own = run.part()) {
            switch (part) {
              case copies -> new BusyGroups(own, millis).copies(size);
              case failure -> new LeavingHost(own).failure(size);
              default -> new LeavingHost(own).drain(size);
            }
          }
        }
      }
    }
  }

  private static ManyGroups named(String system) {
    return ServiceLoader.load(ManyGroups.class).stream()
        .map(ServiceLoader.Provider::get).filter(other -> other.name().equals(system))
        .findFirst().orElseThrow();
  }
}
