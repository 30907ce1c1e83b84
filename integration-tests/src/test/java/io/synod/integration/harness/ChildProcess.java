package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The command line in a JVM of its own, which never outlives the JVM of the tests. */
public final class ChildProcess implements AutoCloseable {
  /** Long enough for a machine that is busy with other things; nothing waits for it to pass. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);
  /** How the JVM reports that a thread has died of an exception. */
  public static final String UNCAUGHT = "Exception in thread ";
  /** The variables for the bucket of the tests. */
  static final Map<String, String> LOGIN =
      Map.of("AWS_ACCESS_KEY_ID", S3Server.KEY, "AWS_SECRET_ACCESS_KEY", S3Server.SECRET);

  /** The result of a command. */
  public record Result(int exit, String out, String err) {
    /** The JSON object of {@code --json}. */
    public String lastLine() {
      List<String> lines = out.lines().toList();
      return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    }

    /** What the command itself says on stderr, without the log. */
    public List<String> sentences() {
      return err.lines().filter(line -> line.startsWith("synod: ")).toList();
    }
  }

  private final ServerProcess process;

  ChildProcess(ServerProcess process) {
    this.process = process;
  }

  /** Starts a command in a directory, where its output is kept too. */
  public static ChildProcess start(Path directory, String... arguments) {
    return start(directory, List.of(), arguments);
  }

  /** The same with other people's plugins on the class path. */
  public static ChildProcess start(Path directory, List<Path> plugins, String... arguments) {
    return new ChildProcess(
        ServerProcess.start(directory, SharedClasses.command(plugins, arguments), LOGIN));
  }

  /** The same with another release. */
  public static ChildProcess startRelease(Path directory, String classPath, String... arguments) {
    return new ChildProcess(ServerProcess.start(
        directory, ServerProcess.command(classPath, arguments), Map.of()));
  }

  /** Runs a command to its end. */
  public static Result run(Path directory, String... arguments) {
    try (ChildProcess child = start(directory, arguments)) {
      return child.result();
    }
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the line that says that all ports listen. */
  public String awaitReady() {
    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(50))
        .until(() -> process.readyLine().isPresent() || !process.isAlive());
    return process.readyLine().orElseThrow(() -> new AssertionError("not ready: " + result()));
  }

  /** Waits for the end. */
  public Result result() {
    return result(TIMEOUT);
  }

  Result result(Duration limit) {
    try {
      int exit = process.exitCode(limit.toMillis()).orElseThrow(
          () -> new AssertionError("still runs after " + limit + ": " + process.err()));
      return new Result(exit, process.out(), process.err());
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** The output on stderr so far. */
  public String log() {
    return process.err();
  }

  /** SIGTERM, and waits for the end. */
  public Result terminate() {
    process.terminate();
    return result();
  }

  @Override
  public void close() {
    process.close();
    assertThat(log()).doesNotContain(UNCAUGHT);
  }

  /** Runs a command of the shell. Returns what it complains about; empty if it succeeds. */
  public static String complaint(Path directory, String command) throws InterruptedException {
    try (ServerProcess shell =
        ServerProcess.start(directory, List.of("bash", "-c", command), Map.of())) {
      int exit = shell.exitCode(TIMEOUT.toMillis()).orElse(-1);
      return exit == 0 ? "" : "exit code " + exit + ": " + shell.err();
    }
  }
}
