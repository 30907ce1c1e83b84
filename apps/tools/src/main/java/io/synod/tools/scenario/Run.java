package io.synod.tools.scenario;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Progress;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.HostCluster;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.cluster.SynodStarter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * One run of a scenario, or a part of it. It starts clusters in its directory, tells the user what
 * happens, and at its end closes what it owns, the newest first. For one thread; blocks.
 */
public final class Run implements AutoCloseable {
  /** The name of a cluster, unless its scenario chooses another one. */
  public static final String CLUSTER = "bench";
  private static final int FOUNDING_HOSTS = 3;

  private final Path directory;
  private final Progress progress;
  private final PrintWriter lines;
  private final Deque<AutoCloseable> owned = new ArrayDeque<>();

  private Run(Path directory, Progress progress, PrintWriter lines) {
    this.directory = directory;
    this.progress = progress;
    this.lines = lines;
  }

  static Run in(Path directory, PrintWriter lines) {
    NodeLogs.errorsOnly();
    Run run = new Run(directory, Progress.onTerminal(false), lines);
    run.own(run.progress);
    return run;
  }

  Run temporary() {
    own(() -> Directories.delete(directory));
    return this;
  }

  /** A run in a new directory, for one of several clusters. Closing it deletes its files. */
  public Run part() throws IOException {
    return own(new Run(Files.createTempDirectory(directory, "part"), progress, lines).temporary());
  }

  public Path directory() {
    return directory;
  }

  /** Closes this at the end. */
  public <T extends AutoCloseable> T own(T resource) {
    owned.push(resource);
    return resource;
  }

  /** Describes nodes in this process, of which so many are the first members. */
  public Nodes nodes(int members) {
    return new Nodes(this, members);
  }

  /** Starts key-value servers, each in its own process, and waits for a leader. */
  public ServerCluster servers(int members, int spare, Map<String, String> keys, long heapBytes)
      throws IOException, InterruptedException {
    show("starting " + (members + spare) + " servers");
    return own(ServerCluster.start(members, spare, directory, keys, heapBytes));
  }

  /**
   * Starts at least three hosts in this process, and waits until they know each other.
   *
   * @param setup gets a builder that already has the keys of its host, and these keys. It must add
   *     the state machines
   */
  public HostCluster hosts(int count, BiConsumer<HostBuilder, Map<String, String>> setup)
      throws Exception {
    HostCluster hosts = own(new HostCluster(directory, count, FOUNDING_HOSTS, keys -> {
      HostBuilder builder = Synod.host().set("synod.cluster", CLUSTER);
      keys.forEach(builder::set);
      setup.accept(builder, keys);
      return SynodStarter.explained(builder::start);
    }));
    hosts.start();
    return hosts;
  }

  /** Shows on a terminal what is happening, until the next call. */
  public void show(String step) {
    progress.show(step);
  }

  void hideProgress() {
    progress.close();
  }

  /** Prints a line that stays. */
  public void say(String line) {
    say(lines, line);
  }

  /** The same elsewhere, for a line that is no result. */
  public void say(PrintWriter to, String line) {
    hideProgress();
    to.println(line);
    to.flush();
  }

  /** The milliseconds since this value of {@link System#nanoTime}. */
  public static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  /** The same in seconds. */
  public static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** Goes on after a failure, so that no process or directory is left behind. */
  @Override
  public void close() {
    List<Exception> failures = new ArrayList<>();
    while (!owned.isEmpty()) {
      try {
        owned.pop().close();
      } catch (Exception e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw CommandFailedException.failed(
          "cannot clean up: " + failures + "; delete what is left of " + directory,
          failures.get(0));
    }
  }
}
