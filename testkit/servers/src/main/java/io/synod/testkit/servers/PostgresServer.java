package io.synod.testkit.servers;

import io.synod.testkit.cluster.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real PostgreSQL on a free port; it must be installed. It does not run as root, so root runs it
 * as another user.
 *
 * <p>One thread at a time; every method waits until the server has done what it says.
 */
public final class PostgresServer implements AutoCloseable {
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final long TIMEOUT_SECONDS = 180;

  private final Path directory;
  private final Path programs;
  private final Optional<String> user;
  private final int port;
  private boolean running;

  private PostgresServer(Path directory, Path programs, Optional<String> user, int port) {
    this.directory = directory;
    this.programs = programs;
    this.user = user;
    this.port = port;
  }

  /** Whether {@link #start} can work here. */
  public static boolean installed() throws IOException {
    return programs().isPresent();
  }

  /** Starts a server with an empty database. */
  public static PostgresServer start() throws IOException, InterruptedException {
    Path programs = programs().orElseThrow(
        () -> new IOException("PostgreSQL is not installed: there is no initdb"));
    Path directory = Files.createTempDirectory("synod-postgres");
    try {
      Optional<String> user = otherUser(directory);
      PostgresServer server = new PostgresServer(directory, programs, user, FreePorts.one());
      server.make();
      server.up();
      return server;
    } catch (IOException | InterruptedException | RuntimeException e) {
      delete(directory);
      throw e;
    }
  }

  /** Where initdb and pg_ctl are; Debian does not put them on the PATH. */
  private static Optional<Path> programs() throws IOException {
    List<Path> directories = new ArrayList<>();
    if (Files.isDirectory(DEBIAN)) {
      try (Stream<Path> versions = Files.list(DEBIAN)) {
        versions.map(version -> version.resolve("bin")).sorted(Comparator.reverseOrder())
            .forEach(directories::add);
      }
    }
    Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(Path::of)
        .forEach(directories::add);
    return directories.stream()
        .filter(directory -> Files.isExecutable(directory.resolve("initdb"))).findFirst();
  }

  /** The user who gets the directory, if this process runs as root. */
  private static Optional<String> otherUser(Path directory) throws IOException {
    if (!"root".equals(System.getProperty("user.name"))) {
      return Optional.empty();
    }
    var users = FileSystems.getDefault().getUserPrincipalLookupService();
    String name = Files.isDirectory(Path.of("/var/lib/postgresql")) ? "postgres" : "nobody";
    Files.setOwner(directory, users.lookupPrincipalByName(name));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    return Optional.of(name);
  }

  private void make() throws IOException, InterruptedException {
    run("initdb", "-D", data(), "-U", "synod", "-A", "trust", "-E", "UTF8", "--locale=C",
        "--no-sync");
    Files.writeString(directory.resolve("data").resolve("postgresql.conf"),
        "\nport = " + port + "\nlisten_addresses = '127.0.0.1'\nunix_socket_directories = ''\n"
            + "shared_buffers = 16MB\n", StandardOpenOption.APPEND);
  }

  private String data() {
    return directory.resolve("data").toString();
  }

  /** Starts it, again if it was stopped. */
  public void up() throws IOException, InterruptedException {
    run("pg_ctl", "-D", data(), "-w", "-t", "120", "-l", directory.resolve("data/log").toString(),
        "start");
    running = true;
  }

  /** Stops it at once, as if the power went. */
  public void down() throws IOException, InterruptedException {
    run("pg_ctl", "-D", data(), "-w", "-m", "immediate", "stop");
    running = false;
  }

  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    user.ifPresent(name -> command.addAll(List.of("runuser", "-u", name, "--")));
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    File said = directory.resolve(program + ".out").toFile();
    Process process = new ProcessBuilder(command).directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(said).start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException(String.join(" ", command) + ": " + Files.readString(said.toPath()));
    }
  }

  int port() {
    return port;
  }

  /** The database that is there from the start, as the user who may do everything. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=synod";
  }

  @Override
  public void close() throws IOException, InterruptedException {
    try {
      if (running) {
        down();
      }
    } finally {
      delete(directory);
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }
}
