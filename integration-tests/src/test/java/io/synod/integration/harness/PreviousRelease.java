package io.synod.integration.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.tools.cluster.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
   * The jars of the server and its libraries, with the client. A commit never changes, so it is
   * built once and kept in the user's cache. Skips the test if the history has no such commit,
   * which fails CI.
   */
  public static List<Path> jars(String commit) {
    Path cached = Path.of(System.getProperty("user.home"), ".cache", "synod", "releases", commit);
    return jarsIn(MadeOnce.directory(cached, List.of(), directory -> build(commit, directory)));
  }

  private static List<Path> jarsIn(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void build(String commit, Path jars) throws IOException {
    Path sources = Examples.root().resolve("target/releases/" + commit);
    // Maven would take half a jar of an interrupted build for a finished one.
    Directories.delete(Files.createDirectories(sources));
    Path log = Files.createDirectories(sources).resolve("build.log");
    String archive = sources.resolve("sources.tar").toString();
    assumeTrue(Files.exists(Examples.root().resolve(".git"))
        && run(Examples.root(), log, "git", "archive", "--output", archive, commit),
        "the git history does not have the release " + commit + ": nothing was tested");
    if (!run(sources, log, "tar", "-xf", archive) || !run(sources, log,
        "mvn", "-B", "-ntp", "-q", "-T1", "-Dquick", "package", "-pl", server(sources), "-am")) {
      throw new IllegalStateException(
          "the release cannot be built in " + sources + ":\n" + Files.readString(log));
    }
    Path built = sources.resolve(server(sources)).resolve("target/quick");
    Files.copy(built.resolve("synod-server.jar"), jars.resolve("synod-server.jar"));
    for (Path jar : jarsIn(built.resolve("lib"))) {
      Files.copy(jar, jars.resolve(jar.getFileName()));
    }
  }

  private static String server(Path sources) {
    return Files.exists(sources.resolve("apps/server")) ? "apps/server" : "server";
  }

  private static boolean run(Path directory, Path log, String... command) throws IOException {
    return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
        .redirectOutput(log.toFile()).start().onExit().join().exitValue() == 0;
  }
}
