package io.synod.testkit.contracts;

import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A second JVM that tries to open the store of a test. It gets the plugin from a new instance of
 * the test's class. It ends with its input, so it does not outlive the tests.
 */
final class OtherProcess implements AutoCloseable {
  static final String OPENED = "opened";
  static final String REFUSED = "refused: ";
  /** Tells an answer from the log. */
  private static final String ANSWER = "answer of the other process: ";
  private static final long MINUTES = 3;

  private final Process process;
  private final BufferedReader output;

  OtherProcess(StorageFixture test) throws IOException {
    String classPath = System.getProperty("java.class.path") + File.pathSeparator
        + System.getProperty("jdk.module.path", "");
    // In a file, because it may be longer than a command line.
    Path options = Files.writeString(test.directory.resolve("options"),
        "-cp \"" + classPath.replace("\\", "\\\\") + "\"");
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+IgnoreUnrecognizedVMOptions", "-XX:TieredStopAtLevel=1", "@" + options));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--add-opens=") || flag.startsWith("-D"))
        .forEach(command::add);
    command.addAll(List.of(
        OtherProcess.class.getName(), test.getClass().getName(), test.store().toString()));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.onExit().orTimeout(MINUTES, TimeUnit.MINUTES)
        .exceptionally(late -> process.destroyForcibly());
    output = process.inputReader(StandardCharsets.UTF_8);
  }

  /** {@link #OPENED}, {@link #REFUSED} with the reason, or the last words of the process. */
  String tryToOpen() throws IOException {
    StringBuilder log = new StringBuilder("it has ended: ");
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException ended) {
      log.append(ended.getMessage());
    }
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.contains(ANSWER)) {
        return line.substring(line.indexOf(ANSWER) + ANSWER.length());
      }
      log.append('\n').append(line);
    }
    return log.toString();
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
    output.close();
  }

  /** Opens and closes the store for each line of the input. */
  public static void main(String[] arguments) {
    PrintStream out = System.out;
    int exit = 1;
    try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      var test = (StorageFixture) ReflectionSupport.newInstance(Class.forName(arguments[0]));
      while (in.readLine() != null) {
        out.println(ANSWER + open(test, Path.of(arguments[1])));
      }
      exit = 0;
    } catch (Exception | LinkageError e) {
      out.println(e);
    } finally {
      System.exit(exit); // The plugin may have left threads.
    }
  }

  private static String open(StorageFixture test, Path store) {
    try (Storage storage =
        test.open(store, StorageFixture.CLUSTER, StorageFixture.NODE, StorageFixture.FIRST)) {
      return storage.fresh() ? "it has made another store" : OPENED;
    } catch (StorageException e) {
      return REFUSED + e.getMessage();
    }
  }
}
