package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The launcher and the packages with the jars of the running build, so that no test compiles Synod
 * again. Each is made once for all JVMs of the tests, and again when one of its inputs has changed.
 */
public final class ThisBuild {
  /** Flags for a JVM that ends before the optimizing compiler and parallel collections pay. */
  public static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** Saves work at the start. PackagesTest and PublishedArtifactsTest run without these flags. */
  public static final String QUICK_START = " -XX:+UnlockDiagnosticVMOptions"
      + " -XX:-BytecodeVerificationRemote -Dguice_bytecode_gen_option=DISABLED ";

  private static final String TOOLS = "apps/tools/target/";
  /** A server and a client name the classes that they load, and the JVM stores these. */
  private static final String LAUNCHER = """
      mkdir -p target/launch/1
      cp "$ROOT/synod" .
      ln -s "$ROOT"/apps/tools/target/{synod-tools.jar,lib,jvm-options.sh} target/launch/1
      touch target/launch/1/commit
      echo 1 >target/launch/current
      read -r member admin redis <<<"$PORTS"
      printf 'synod.%s\\n' node=n1 data=data {members=n1@,listen=}127.0.0.1:$member \\
        admin.listen=127.0.0.1:$admin resp.listen=127.0.0.1:$redis >n1.properties
      export SYNOD_JAVA_OPTS=-XX:DumpLoadedClassList=server.list
      exec 3< <(exec ./synod server --config n1.properties)
      server=$!
      trap 'kill $server || true' EXIT
      grep -m 1 ^ready <&3
      export SYNOD_JAVA_OPTS=-XX:DumpLoadedClassList=client.list
      ./synod status --server 127.0.0.1:$admin || true
      kill $server
      cat <&3
      trap - EXIT
      sed '/ source: /d; s/ id: .*//' *.list | awk '!seen[$0]++' >classes
      SYNOD_JAVA_OPTS='-Xshare:dump -XX:SharedClassListFile=classes -XX:SharedArchiveFile=jsa' \\
        ./synod
      """;

  private ThisBuild() {}

  /** A copy of {@code ./synod} that finds nothing to build. */
  public static Path launcher() throws IOException {
    return once("launcher", LAUNCHER,
        "synod", TOOLS + "synod-tools.jar", TOOLS + "lib", TOOLS + "jvm-options.sh")
        .resolve("synod");
  }

  /** The class path of {@link #launcher}. */
  public static String classPath() throws IOException {
    Path home = launcher().resolveSibling("target/launch/1");
    return home + "/synod-tools.jar:" + home + "/lib/*";
  }

  /** For JAVA_TOOL_OPTIONS: a faster start if the class path begins with {@link #classPath}. */
  public static String sharedClasses() throws IOException {
    return "\"-XX:SharedArchiveFile=" + launcher().resolveSibling("jsa") + "\" -Xlog:cds=off";
  }

  /** The directory with the results of {@code build-packages}. Tests must not change it. */
  public static Path packages() throws IOException {
    return once("packages",
        "\"$ROOT/apps/packaging/build-packages\" \"$ROOT/apps/server/target\" .",
        "apps/packaging", "docs", "LICENSE", "pom.xml", "apps/server/target/synod-server.jar",
        "apps/server/target/lib").resolve("packages");
  }

  /** Returns the directory in which the script has run. */
  private static synchronized Path once(String name, String script, String... inputs)
      throws IOException {
    Examples.assumeJars();
    Path all = Files.createDirectories(Examples.root().resolve("integration-tests/target/shared"));
    Path home = all.resolve(name);
    Path done = home.resolve("inputs");
    String state = script + Runtime.version() + state(inputs);
    try (FileChannel lock = FileChannel.open(
        all.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      if (!Files.exists(done) || !Files.readString(done).equals(state)) {
        Directories.delete(Files.createDirectories(home));
        run(Files.createDirectories(home), script);
        Files.writeString(done, state);
      }
    }
    return home;
  }

  private static List<String> state(String... inputs) throws IOException {
    List<String> state = new ArrayList<>();
    for (String input : inputs) {
      try (Stream<Path> files = Files.walk(Examples.root().resolve(input))) {
        files.sorted().map(Path::toFile)
            .forEach(file -> state.add(file + " " + file.length() + " " + file.lastModified()));
      }
    }
    return state;
  }

  private static void run(Path directory, String script) {
    try (ServerProcess bash = ServerProcess.start(directory, List.of("bash", "-ec", script), Map.of(
        "ROOT", Examples.root().toString(), "JAVA_HOME", System.getProperty("java.home"),
        "JAVA_TOOL_OPTIONS", SHORT_LIVED + " -Xmx512m", "PORTS",
        FreePorts.find(3).stream().map(Object::toString).collect(Collectors.joining(" "))))) {
      assertThat(bash.exitCode(TimeUnit.MINUTES.toMillis(10))).as("%s%s", bash.out(), bash.err())
          .hasValue(0);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }
}
