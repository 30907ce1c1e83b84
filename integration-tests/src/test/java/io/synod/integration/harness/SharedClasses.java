package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.tools.cluster.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Class data sharing for the JVMs that tests start. Most of them live for seconds, and would spend
 * much of that time loading classes.
 */
public final class SharedClasses {
  private static final String ARCHIVE = "classes.jsa";

  private SharedClasses() {}

  /** The command line of Synod with the classes of this JVM, and with the jars of plugins. */
  static List<String> command(List<Path> plugins, String... arguments) {
    String classPath = System.getProperty("java.class.path");
    List<String> entries = List.of(classPath.split(File.pathSeparator));
    // An archive covers only jars, and they must come first.
    List<String> jars = entries.stream().filter(entry -> entry.endsWith(".jar")).toList();
    String all = Stream.of(jars, entries, plugins).flatMap(List::stream).map(Object::toString)
        .distinct().collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>(ServerProcess.command(all, arguments));
    // The quick tests start too few JVMs to gain from an archive.
    if (Boolean.getBoolean("test.thorough") && classPath.contains("synod-server.jar")) {
      command.add(1, "-XX:SharedArchiveFile=" + archive(String.join(File.pathSeparator, jars)));
    }
    return command;
  }

  /** An archive of the classes of a server and a client, for class paths that begin with these. */
  public static Path archive(String jars) {
    String name = "classes-" + Integer.toHexString((Runtime.version() + jars).hashCode());
    List<Path> inputs = Stream.of(jars.split(File.pathSeparator))
        .map(entry -> Path.of(entry.replace("*", "."))).toList();
    return MadeOnce.directory(Examples.root().resolve("integration-tests/target/shared/" + name),
        inputs, directory -> dump(jars, directory)).resolve(ARCHIVE);
  }

  private static void dump(String jars, Path directory) throws IOException {
    listClasses(jars, directory);
    Set<String> classes = new LinkedHashSet<>();
    for (String list : List.of("server", "client")) {
      // The ids of two lists would collide, and only classes of other loaders need them.
      Files.readAllLines(directory.resolve(list)).stream()
          .filter(line -> !line.contains(" source: "))
          .forEach(line -> classes.add(line.replaceFirst(" id: .*", "")));
    }
    Files.write(directory.resolve("both"), classes);
    try (ChildProcess dump = start(directory, jars,
        "-Xshare:dump -XX:SharedClassListFile=both -XX:SharedArchiveFile=" + ARCHIVE)) {
      ChildProcess.Result result = dump.result(Duration.ofMinutes(10)); // it computes for long
      assertThat(directory.resolve(ARCHIVE)).as("%s", result).exists();
    }
  }

  private static void listClasses(String jars, Path directory) {
    NodeAddresses node = NodeAddresses.free(1).get(0);
    try (ChildProcess server = start(directory, jars, "-XX:DumpLoadedClassList=server", "server",
        "--config", Examples.root().resolve("examples/cluster/n1.properties").toString(),
        "-D", "synod.members=n1@" + node.listen(), "-D", "synod.listen=" + node.listen(),
        "-D", "synod.resp.listen=" + node.redis(), "-D", "synod.admin.listen=" + node.admin(),
        "-D", "synod.data=" + directory.resolve("data"))) {
      server.awaitReady();
      Waiting.eventually(() -> {
        try (Jedis redis = new Jedis(FreePorts.HOST, node.redis().port())) {
          redis.incr("key");
        }
      });
      try (ChildProcess client = start(directory, jars, "-XX:DumpLoadedClassList=client",
          "status", "--server", node.admin().toString())) {
        client.result();
      }
      server.terminate();
    }
  }

  private static ChildProcess start(
      Path directory, String jars, String flags, String... arguments) {
    return new ChildProcess(ServerProcess.start(
        directory, ServerProcess.command(jars, arguments), Map.of("JDK_JAVA_OPTIONS", flags)));
  }
}
