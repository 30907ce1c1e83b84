package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Examples;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ShellWords;
import io.synod.integration.harness.ThisJvm;
import io.synod.integration.harness.Waiting;
import io.synod.integration.packaging.PublishedArtifacts;
import io.synod.integration.packaging.ThisBuild;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shell in which a reader of the documentation runs its commands one after the other. The
 * directory has {@code ./synod} and the example cluster. Each port of the examples is replaced by a
 * free one. Closing the shell ends the servers.
 */
final class ReaderShell implements AutoCloseable {
  private static final Pattern PORT =
      Pattern.compile("\\b([678]3[67][1-8]|80[89][1-3]|7401|5000)\\b");
  private static final Pattern PASSWORD = Pattern.compile("the password of \\w+ is (\\S+)");
  private static final Pattern REFUSED = Pattern.compile(
      "(?m)^(ERR|NOAUTH|WRONGPASS|TIMEOUT|UNAVAILABLE|Could not connect|Error:).*");
  /**
   * Answers after which a reader tries again. A change of members ends when a quorum knows it, so a
   * new member may know it a bit later. And on a busy machine, a change may lose its leader, and a
   * request may wait for a new leader or a new shard until its time is up.
   */
  private static final Pattern TRY_AGAIN = Pattern.compile(
      "(?m)^UNAVAILABLE nothing was done: (\\S+ is not a member|no answer within)"
      + "|^(TIMEOUT|TRYAGAIN|CLUSTERDOWN) "
      + "|^synod: .*no quorum of the acceptors answers the leader");
  private static final Pattern SERVER = Pattern.compile(".*(\\./synod|podman run) .*&");
  private static final Pattern READY = Pattern.compile("(?m)^(ready node=|ready: disks|open http)");
  /** A command that names no file and has nothing for the shell to expand. */
  private static final Pattern SELF_CONTAINED = Pattern.compile("\\./synod ((?:sim|explain|config"
      + "|variants|status|members|leader|limits|verify|snapshot)(?:[\\w :@,=+-]|\\.\\d)*)");
  private static final String FLAGS = ThisBuild.SHORT_LIVED + ThisBuild.QUICK_START;
  private static final String DONE = "@exit ";
  /** Some commands build a project and run its tests. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Path output;
  private final Process shell;
  private final Writer keyboard;
  private int servers;
  private int commands;

  ReaderShell(Path directory) {
    RedisBenchmark.assumeInstalled("redis-cli");
    try {
      prepare(directory);
      output = directory.resolve("output");
      shell = new ProcessBuilder("env", "JAVA_TOOL_OPTIONS=" + FLAGS,
          "JAVA_HOME=" + System.getProperty("java.home"), "bash").directory(directory.toFile())
          .redirectErrorStream(true).redirectOutput(output.toFile()).start();
      keyboard = shell.outputWriter(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void prepare(Path directory) throws IOException {
    for (String example : List.of("examples/cluster", "examples/geo", "examples/hosts")) {
      Path copy = Files.createDirectories(directory.resolve(example));
      try (Stream<Path> files = Files.list(Examples.root().resolve(example))) {
        for (Path file : files.toList()) {
          Files.writeString(
              copy.resolve(file.getFileName()), withFreePorts(Files.readString(file)));
        }
      }
    }
    String flags = FLAGS + " -Xmx512m -Djava.awt.headless=true " + ThisBuild.sharedClasses();
    Path synod = Files.write(directory.resolve("synod"), List.of("#!/bin/sh",
        "export SYNOD_PLUGINS=plugins JAVA_TOOL_OPTIONS=" + quoted(flags),
        "exec " + quoted(ThisBuild.launcher()) + " \"$@\""));
    assertThat(synod.toFile().setExecutable(true)).isTrue();
  }

  private String withFreePorts(String text) {
    return PORT.matcher(text).replaceAll(port -> ports.computeIfAbsent(
        port.group(), unused -> FreePorts.find(1).get(0)).toString());
  }

  /**
   * Runs the commands, and returns what they have printed. A reader waits until a server is ready,
   * and each command must succeed.
   */
  String run(List<String> lines) {
    assertThat(lines).isNotEmpty();
    return lines.stream().map(this::run).collect(Collectors.joining());
  }

  /** Runs one command, and returns what it has printed. */
  String run(String line) {
    Matcher command = SELF_CONTAINED.matcher(withFreePorts(line));
    return command.matches() && !Files.exists(output.resolveSibling("plugins"))
        ? runInThisJvm(command.group(1)) : runInShell(line);
  }

  private static String runInThisJvm(String arguments) {
    ChildProcess.Result result = Waiting.until(
        () -> ThisJvm.synod(arguments.split(" +", -1)), attempt -> isFinal(attempt.err()));
    String printed = result.err() + result.out();
    assertThat(result.exit()).as("%s: %s", arguments, printed).isZero();
    assertThat(printed).doesNotContainPattern(REFUSED);
    return printed;
  }

  private String runInShell(String line) {
    String printed = Waiting.until(() -> enter(line), ReaderShell::isFinal);
    assertThat(printed).as(line).contains(DONE + "0").doesNotContainPattern(REFUSED);
    return printed;
  }

  private static boolean isFinal(String printed) {
    return !TRY_AGAIN.matcher(printed).find();
  }

  private String enter(String line) {
    int before = output().length();
    // No command may read the next lines as its input.
    type("{ " + withFreePorts(withPassword(line)) + "\n} </dev/null\n"
        + "printf '\\n" + DONE + "%s\\n' $?\n");
    commands++;
    servers += SERVER.matcher(line).matches() ? 1 : 0;
    await().atMost(TIMEOUT).pollInterval(POLL)
        .until(() -> count(DONE) == commands || !shell.isAlive());
    awaitOutput(READY, servers);
    return output().substring(before);
  }

  /** Waits until commands in the background have printed this pattern so many times. */
  void awaitOutput(Pattern pattern, int times) {
    await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(POLL)
        .untilAsserted(() -> assertThat(pattern.matcher(output()).results().count())
            .as("%s in %s", pattern, output()).isGreaterThanOrEqualTo(times));
  }

  /** Repeats a command until it prints this text. */
  void runUntil(String line, String text) {
    await().atMost(PATIENCE).pollInterval(POLL)
        .untilAsserted(() -> assertThat(run(line)).contains(text));
  }

  /** From now on Maven finds the artifacts of this build, as after {@code mvn install}. */
  void use(PublishedArtifacts artifacts) {
    run("mvn() { command mvn -Dmaven.repo.local=" + quoted(artifacts.repository()) + " \"$@\"; }");
  }

  /**
   * Lets Maven check a command that would build Synod again, and returns the names of the artifacts
   * that it would build.
   */
  List<String> planBuild(String line) {
    assertThat(line).matches("mvn -q -Dquick (install|package) .*");
    String printed = run("(cd " + ShellWords.root() + " && "
        + line.replaceFirst("-q -Dquick \\w+", "-B -Dquick validate") + ")");
    return Pattern.compile("< io\\.synod:(\\S+) >").matcher(printed).results()
        .map(module -> module.group(1)).toList();
  }

  /** Creates a file as with an editor. */
  void write(String file, List<String> lines) {
    run("cat > " + file + " <<'END'\n" + String.join("\n", lines) + "\nEND");
  }

  /** The documentation has PASSWORD instead of the one that was printed. */
  private String withPassword(String line) {
    Matcher printed = PASSWORD.matcher(output());
    return printed.find() ? line.replace("PASSWORD", printed.group(1)) : line;
  }

  private long count(String begin) {
    return output().lines().filter(line -> line.startsWith(begin)).count();
  }

  private String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void type(String text) {
    try {
      keyboard.write(text);
      keyboard.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("the shell has ended: " + output(), e);
    }
  }

  @Override
  public void close() {
    String printed = output();
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    if (shell.isAlive()) {
      // The servers must have ended before their directory is deleted.
      type("wait; exit\n");
      shell.onExit().completeOnTimeout(shell, 10, TimeUnit.SECONDS).join();
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    shell.destroyForcibly();
    shell.onExit().join();
    assertThat(printed).doesNotContain(ChildProcess.UNCAUGHT);
  }
}
