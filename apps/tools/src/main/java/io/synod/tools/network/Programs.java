package io.synod.tools.network;

import io.synod.commands.cli.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs programs of the system, such as ip and mount, and waits for their end. */
public final class Programs {
  private record Result(int exit, String output) {}

  private Programs() {}

  /** Runs a program; throws an exception with its output if it fails. */
  public static String run(String... command) {
    Result result = result(command);
    if (result.exit != 0) {
      throw CommandFailedException.failed("'" + String.join(" ", command) + "' failed: "
          + result.output.strip());
    }
    return result.output;
  }

  /** Runs a program; returns its output, also if it fails. */
  public static String output(String... command) {
    return result(command).output;
  }

  /** Whether the program exists and succeeds. */
  public static boolean succeeds(String... command) {
    return result(command).exit == 0;
  }

  /** Names the first of these programs that is missing, and its Debian package. */
  public static Optional<String> missing(Map<String, String> packages) {
    List<Path> directories =
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).map(Path::of).toList();
    return packages.entrySet().stream()
        .filter(program -> directories.stream()
            .noneMatch(directory -> Files.isExecutable(directory.resolve(program.getKey()))))
        .map(program -> "the program " + program.getKey()
            + " is missing; install the Debian package " + program.getValue())
        .findFirst();
  }

  private static Result result(String... command) {
    try {
      Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
      process.getOutputStream().close();
      try (InputStream output = process.getInputStream()) {
        String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), text);
      }
    } catch (IOException e) {
      return new Result(-1, "" + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Result(-1, "interrupted");
    }
  }
}
