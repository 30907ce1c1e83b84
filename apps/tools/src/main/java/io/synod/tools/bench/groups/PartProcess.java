package io.synod.tools.bench.groups;

import io.synod.server.cli.ExitCodes;
import io.synod.tools.cluster.NodeLogs;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The process of one part: {@code PartProcess PART SYSTEM SECONDS DIRECTORY GROUPS...}. */
public final class PartProcess {
  static final String SYNOD = "synod";

  private PartProcess() {}

  /** Ends the process explicitly, because the other systems leave threads. */
  public static void main(String[] args) {
    NodeLogs.errorsOnly();
    int code = ExitCodes.FAILED;
    try {
      measure(Part.valueOf(args[0]), args[1], Long.parseLong(args[2]) * 1_000, Path.of(args[3]),
          Stream.of(args).skip(4).map(Integer::valueOf).toList());
      code = ExitCodes.DONE;
    } catch (Exception | Error e) { // the command shows the last lines
      PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
      Stream.of(e.getStackTrace()).limit(6).forEach(err::println);
      Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause)
          .forEach(err::println);
    } finally {
      System.exit(code);
    }
  }

  private static void measure(Part part, String system, long millis, Path directory,
      List<Integer> sizes) throws Exception {
    Results results = new Results(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    switch (part) {
      case throughput ->
          new BusyGroups(results, millis).throughput(named(system), directory, sizes);
      case single -> new BusyGroups(results, millis).single(directory);
      case idle -> new IdleGroups(results, millis).measure(directory, sizes);
      default -> {
        for (int size : sizes) {
          Path own = directory.resolve("" + size);
          switch (part) {
            case copies -> new BusyGroups(results, millis).copies(own, size);
            case failure -> new LeavingHost(results).failure(own, size);
            default -> new LeavingHost(results).drain(own, size);
          }
        }
      }
    }
  }

  private static ManyGroups named(String system) {
    return system.equals(SYNOD) ? new SynodGroups() : ServiceLoader.load(ManyGroups.class).stream()
        .map(ServiceLoader.Provider::get).filter(other -> other.name().equals(system))
        .findFirst().orElseThrow();
  }
}
