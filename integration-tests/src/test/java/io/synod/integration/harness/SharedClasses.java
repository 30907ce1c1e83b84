package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Class data sharing for the JVMs that tests start. Most of them live for seconds, and would spend
 * much of that time loading classes.
 */
final class SharedClasses {
  private static final String ARCHIVE = "classes.jsa";

  private SharedClasses() {}

  /** The command line of Synod with the classes of this JVM, and with the jars of plugins. */
  static List<String> command(List<Path> plugins, String... arguments) {
    return command(System.getProperty("java.class.path"), plugins, arguments);
  }

  /** The same for the release on this class path. */
  static List<String> command(String classPath, List<Path> plugins, String... arguments) {
    List<String> entries = List.of(classPath.split(File.pathSeparator));
    // An archive covers only jars, and they must come first.
    List<String> jars = entries.stream().filter(entry -> entry.endsWith(".jar")).toList();
    List<String> all = Stream.of(jars, entries, plugins).flatMap(List::stream)
        .map(Object::toString).distinct().toList();
    // The quick tests start too few JVMs to gain from an archive.
    boolean shares = Boolean.getBoolean("test.thorough")
        && jars.stream().anyMatch(jar -> jar.endsWith("synod-server.jar"));
    return java(shares ? "-XX:SharedArchiveFile=" + archive(jars) : "-Xshare:auto", all, arguments);
  }

  private static Path archive(List<String> jars) {
    int build = Objects.hash(Runtime.version().toString(), jars,
        jars.stream().map(jar -> new File(jar).lastModified()).toList());
    return MadeOnce.directory(
        Examples.root().resolve("target/shared-classes").resolve(Integer.toHexString(build)),
        directory -> archiveAServer(jars, directory)).resolve(ARCHIVE);
  }

  private static void archiveAServer(List<String> jars, Path directory) {
    int redisPort = FreePorts.one();
    String listen = FreePorts.HOST + ":" + FreePorts.one();
    String admin = FreePorts.HOST + ":" + FreePorts.one();
    List<String> command = java("-XX:ArchiveClassesAtExit=" + ARCHIVE, jars, "server",
        "--config", Examples.root().resolve("examples/cluster/n1.properties").toString(),
        "-D", "synod.members=n1@" + listen, "-D", "synod.listen=" + listen,
        "-D", "synod.resp.listen=" + FreePorts.HOST + ":" + redisPort,
        "-D", "synod.admin.listen=" + admin, "-D", "synod.data=" + directory.resolve("data"));
    try (var server = new ChildProcess(ServerProcess.start(directory, command, Map.of()))) {
      server.awaitReady();
      Waiting.eventually(() -> {
        try (Jedis redis = new Jedis(FreePorts.HOST, redisPort)) {
          redis.incr("key");
        }
        URI.create("http://" + admin + "/status").toURL().openStream().close();
      });
      ChildProcess.Result ended = server.terminate();
      assertThat(directory.resolve(ARCHIVE)).as("%s", ended).exists();
    }
  }

  private static List<String> java(String flag, List<String> classPath, String... arguments) {
    List<String> command = new ArrayList<>(
        ServerProcess.command(String.join(File.pathSeparator, classPath), arguments));
    command.add(1, flag);
    return command;
  }
}
