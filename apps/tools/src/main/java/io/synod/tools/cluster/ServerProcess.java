package io.synod.tools.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A process that runs the command line of Synod, such as a server. It ends at the latest when this
 * JVM ends in an orderly way.
 */
public final class ServerProcess implements AutoCloseable {
  private final Process process;
  private final Path out;
  private final Path err;
  private final Thread end;

  private ServerProcess(Process process, Path out, Path err) {
    this.process = process;
    this.out = out;
    this.err = err;
    this.end = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(end);
  }

  /**
   * Starts a command in a directory; its output goes to new files there.
   *
   * @param command the program and its arguments, such as {@link #command}
   * @param environment variables besides those of this process
   */
  public static ServerProcess start(
      Path directory, List<String> command, Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().putAll(environment);
    return launch(directory, builder);
  }

  /** The same in the working directory of this process, so that the user's paths stay valid. */
  public static ServerProcess startHere(Path forOutput, List<String> command) {
    return launch(forOutput, new ProcessBuilder(command));
  }

  private static ServerProcess launch(Path directory, ProcessBuilder builder) {
    try {
      Path out = Files.createTempFile(directory, "synod-", ".out");
      Path err = Files.createTempFile(directory, "synod-", ".err");
      builder.redirectOutput(out.toFile()).redirectError(err.toFile());
      return new ServerProcess(builder.start(), out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The command line of Synod with the classes of this JVM, and with the jars of plugins. */
  public static List<String> command(List<Path> plugins, String... arguments) {
    StringBuilder classPath = new StringBuilder(System.getProperty("java.class.path"));
    plugins.forEach(jar -> classPath.append(File.pathSeparator).append(jar));
    return command(classPath.toString(), arguments);
  }

  /** The command line of the release that is on this class path. */
  public static List<String> command(String classPath, String... arguments) {
    return program(classPath, "io.synod.server.Main", arguments);
  }

  /** A program on this class path, with the options that servers need. */
  public static List<String> program(String classPath, String main, String... arguments) {
    // These processes do not live long, so fast compilation matters more than fast code.
    // That compiler is cheap enough to pay after a few dozen calls of a method.
    return java(List.of("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=0.3",
        "-XX:+UseSerialGC", "-Xmx256m"), classPath, main, arguments);
  }

  /**
   * A program of this class path whose speed is measured, with the options of a real server. If the
   * user has chosen a garbage collector for this JVM, it gets the same.
   */
  public static List<String> measured(long heapBytes, Class<?> main, String... arguments) {
    return measured(heapBytes, System.getProperty("java.class.path"), main.getName(), arguments);
  }

  /** The same for a program on another class path. */
  public static List<String> measured(
      long heapBytes, String classPath, String main, String... arguments) {
    String collector = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.matches("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC")).findFirst()
        .orElse("-XX:+UseParallelGC");
    List<String> options = new ArrayList<>(List.of(collector, "-XX:+PerfDisableSharedMem",
        "-XX:CompileThresholdScaling=3", "-Xmx" + (heapBytes >> 20) + "m"));
    if (Runtime.getRuntime().availableProcessors() <= 4) { // as in jvm-options.sh
      options.addAll(List.of("-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500"));
    }
    return java(options, classPath, main, arguments);
  }

  private static List<String> java(
      List<String> options, String classPath, String main, String... arguments) {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
        "--enable-native-access=ALL-UNNAMED", "-Dguice_bytecode_gen_option=DISABLED",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, main));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Whether it runs. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** Its process id. */
  public long pid() {
    return process.pid();
  }

  /** The line in which a server says that all its ports listen. */
  public Optional<String> readyLine() {
    return out().lines().filter(line -> line.startsWith("ready ")).findFirst();
  }

  /** What it has written to stdout. */
  public String out() {
    return text(out);
  }

  /** What it has written to stderr. */
  public String err() {
    return text(err);
  }

  /** Waits for its end; empty if it still runs after this time. */
  public Optional<Integer> exitCode(long millis) throws InterruptedException {
    return process.waitFor(millis, TimeUnit.MILLISECONDS)
        ? Optional.of(process.exitValue()) : Optional.empty();
  }

  /** Sends SIGTERM. */
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGKILL. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGKILL, and waits until the process has ended. */
  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
    if (Thread.currentThread() != end) {
      Runtime.getRuntime().removeShutdownHook(end);
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
