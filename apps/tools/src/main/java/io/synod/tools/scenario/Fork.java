package io.synod.tools.scenario;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.report.Row;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A measurement in a JVM of its own, which may have other flags or another class path. It hands its
 * rows back as lines of JSON among its other output.
 *
 * @param exitCode empty if the process did not end in time
 * @param lastWords the end of its other output, for the message of a failure
 */
public record Fork(List<Row> rows, Optional<Integer> exitCode, String lastWords) {
  /** For a process whose own waits are limited. */
  public static final Duration NO_LIMIT = Duration.ofDays(365);
  private static final String MARK = "{\"row\"";
  private static final long POLL_MILLIS = 500;
  private static final int SHOWN_LINES = 15;
  private static final int SHOWN_FRAMES = 6;

  /** What the other JVM does. */
  public interface Child {
    void measure(Run run) throws Exception;
  }

  /** Runs the command, and blocks until it ends. The listener gets each row when it is known. */
  public static Fork run(Run run, List<String> command, Duration limit, Consumer<Row> listener)
      throws IOException, InterruptedException {
    List<Row> rows = new ArrayList<>();
    long end = System.nanoTime() + limit.toNanos();
    try (ServerProcess process = ServerProcess.startHere(run.directory(), command)) {
      Optional<Integer> code;
      do {
        code = process.exitCode(POLL_MILLIS);
        for (Row row : read(process.out(), rows.size())) {
          rows.add(row);
          listener.accept(row);
        }
      } while (code.isEmpty() && end - System.nanoTime() > 0);
      List<String> said =
          (process.out() + process.err()).lines().filter(line -> !line.startsWith(MARK)).toList();
      return new Fork(rows, code,
          String.join(" | ", said.subList(Math.max(0, said.size() - SHOWN_LINES), said.size())));
    }
  }

  /** The rows in an output, without the known ones and a last one that is still being written. */
  public static List<Row> read(String output, int known) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String line : output.substring(0, output.lastIndexOf('\n') + 1).lines()
        .filter(each -> each.startsWith(MARK)).skip(known).toList()) {
      Map<String, Object> fields =
          new ObjectMapper().readerForMapOf(Object.class).at("/row").readValue(line);
      Row row = new Row();
      fields.forEach(row::put);
      rows.add(row);
    }
    return rows;
  }

  public boolean succeeded() {
    return exitCode.equals(Optional.of(ExitCodes.DONE));
  }

  /** In the other JVM: hands a row back. */
  public static void send(Row row) {
    new JsonLine().put("row", row).print(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
  }

  /**
   * In the other JVM: measures, and ends the process, because other systems leave threads. That
   * also ends what the run still owns.
   */
  public static void runAndExit(Path directory, Child child) {
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int code = ExitCodes.FAILED;
    try {
      child.measure(Run.in(directory, err));
      code = ExitCodes.DONE;
    } catch (Exception | Error e) { // the causes come last, because the last lines are shown
      Stream.of(e.getStackTrace()).limit(SHOWN_FRAMES).forEach(err::println);
      Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).forEach(err::println);
    } finally {
      System.exit(code);
    }
  }
}
