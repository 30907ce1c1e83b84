package io.synod.testkit.servers;

import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A real PgBouncer on a free port. Transactions take turns on its sessions of the database. */
public final class PgBouncerServer implements AutoCloseable {
  /** Where Debian has it; not every user has this directory on the PATH. */
  private static final Path DEBIAN = Path.of("/usr/sbin/pgbouncer");

  private final Process process;
  private final int port;

  private PgBouncerServer(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Whether {@link #start} can work here. */
  public static boolean installed() {
    return Files.isExecutable(DEBIAN) || EtcdServer.installed("pgbouncer");
  }

  /** Starts it with its files in {@code directory}; returns when it listens. */
  public static PgBouncerServer start(PostgresServer database, Path directory) throws Exception {
    int port = FreePorts.one();
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path configuration = Files.writeString(directory.resolve("pgbouncer.ini"), """
        [databases]
        postgres = host=127.0.0.1 port=%d user=synod
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = any
        pool_mode = transaction
        server_round_robin = 1
        """.formatted(database.port(), port));
    List<String> command =
        new ArrayList<>(List.of(Files.isExecutable(DEBIAN) ? DEBIAN.toString() : "pgbouncer"));
    if ("root".equals(System.getProperty("user.name"))) {
      command.addAll(List.of("-u", "nobody"));
    }
    command.add(configuration.toString());
    Path log = directory.resolve("pgbouncer.log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    EtcdServer.await(() -> listens(port), process, log);
    return new PgBouncerServer(process, port);
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false; // it is starting
    }
  }

  /** As {@link PostgresServer#url}. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=synod";
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
