package io.synod.integration.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Earlier releases, built from the history of the project. */
public final class PreviousRelease {
  /** The last commit before format 2 of the log. */
  private static final String BEFORE_FORMAT_2 = "8aeb978fa5616fce386d802a64f329e55b73bc4b";

  private PreviousRelease() {}

  /** The class path of the last release before format 2 of the log. */
  public static String classPath() {
    return classPath(BEFORE_FORMAT_2);
  }

  public static String classPath(String commit) {
    return jars(commit).stream().map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * The jars of the server and its libraries, with the client. Builds them the first time. Skips
   * the test if the history has no such commit, which fails CI.
   */
  public static synchronized List<Path> jars(String commit) {
    Path sources = Examples.root().resolve("target/releases").resolve(commit);
    try {
      Files.createDirectories(sources);
      // Tests in other JVMs may need the same release.
      try (FileChannel lock = FileChannel.open(
          sources.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        if (!Files.exists(sources.resolve("built"))) {
          build(commit, sources);
          Files.createFile(sources.resolve("built"));
        }
      }
      Path server = sources.resolve(server(sources));
      List<Path> jars = new ArrayList<>();
      for (String directory : List.of("target/quick", "target/quick/lib")) {
        try (DirectoryStream<Path> found =
            Files.newDirectoryStream(server.resolve(directory), "*.jar")) {
          found.forEach(jars::add);
        }
      }
      return jars;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String server(Path sources) {
    return Files.exists(sources.resolve("apps/server")) ? "apps/server" : "server";
  }

  private static void build(String commit, Path sources) throws IOException {
    Path log = sources.resolve("build.log");
    String archive = sources.resolve("sources.tar").toString();
    assumeTrue(Files.exists(Examples.root().resolve(".git"))
        && run(Examples.root(), log, "git", "archive", "--output", archive, commit),
        "the git history does not have the release " + commit + ": nothing was tested");
    if (!run(sources, log, "tar", "-xf", archive) || !run(sources, log,
        "mvn", "-B", "-ntp", "-q", "-Dquick", "package", "-pl", server(sources), "-am")) {
      throw new IllegalStateException(
          "the release cannot be built in " + sources + ":\n" + Files.readString(log));
    }
  }

  private static boolean run(Path directory, Path log, String... command) throws IOException {
    return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
        .redirectOutput(log.toFile()).start().onExit().join().exitValue() == 0;
  }
}
