package io.synod.integration.packaging;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What {@code apps/packaging/build-packages} creates. */
@Tag("slow")
@Tag("packages")
class PackagesTest {
  private static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";

  @TempDir
  private static Path directory;
  private static String packages;

  @BeforeAll
  static void build() throws Exception {
    packages = quoted(ThisBuild.packages());
  }

  private static String run(String command) throws InterruptedException {
    try (ServerProcess shell = ServerProcess.start(
        directory, List.of("bash", "-c", command), Map.of("SYNOD_JAVA_OPTS", ONLY_C1))) {
      assertThat(shell.exitCode(ChildProcess.TIMEOUT.toMillis())).as(command + shell.err())
          .hasValue(0);
      return shell.out();
    }
  }

  /** Unpacks the archive into a new directory. */
  private static Path unpack(String name) throws Exception {
    Path home = Files.createDirectory(directory.resolve(name));
    run("tar -C " + name + " -xzf " + packages + "/synod-*.tar.gz --strip-components=1");
    return home;
  }

  @Test
  void theArchiveRestartsAServerAndWritesNoCacheOfClasses() throws Exception {
    Path home = unpack("classes");
    List<Integer> ports = FreePorts.find(3);
    setAndStop(home, ports, "first", Map.of());
    setAndStop(home, ports, "second", Map.of("SYNOD_CACHE", home.toString()));
    assertThat(run("find classes -name '*.jsa*'")).isEmpty();
  }

  @Test
  void theArchiveHasTheStorageRocksDbAndAcceptsASecondCopy() throws Exception {
    Path home = unpack("rocksdb");
    run("cd rocksdb; SYNOD_STORAGE=rocksdb bin/synod check-config conf/*");
    run("tar -C rocksdb -xzf " + packages + "/synod_plugins-*.tar.gz");
    setAndStop(home, FreePorts.find(3), "first",
        Map.of("SYNOD_STORAGE", "rocksdb", "SYNOD_JAVA_OPTS", "-Xmx2g -XX:+UseZGC"));
    assertThat(home.resolve("data")).isDirectoryRecursivelyContaining("glob:**/CURRENT");
  }

  @Test
  void theArchiveKeepsItsStateOnDiskOrSaysWhatIsMissing() throws Exception {
    Path home = unpack("disk");
    run("mv disk/lib/rocksdbjni-* .");
    for (String command : List.of("check-config", "server -D synod.kv.shards=2 --config")) {
      assertThat(run("cd disk; ! SYNOD_KV_STATE=disk bin/synod " + command + " conf/* 2>&1"))
          .contains("needs RocksDB", "'plugins'");
    }
    run("mv rocksdbjni-* disk/plugins");
    setAndStop(home, FreePorts.find(3), "first", Map.of("SYNOD_KV_STATE", "disk"));
    assertThat(home.resolve("data")).isDirectoryRecursivelyContaining("glob:**/CURRENT");
  }

  @Test
  void eachLibraryOfTheArchiveHasItsLicenceOrIsListed() throws Exception {
    String listed = Files.readString(unpack("licences").resolve("THIRD-PARTY"));
    // The names of a jar's files are not compressed.
    assertThat(run("cd licences/lib; grep -LiE 'META-INF/[a-z./-]*licen[sc]e' *.jar").lines())
        .isNotEmpty().allMatch(jar -> listed.contains("\n" + jar.split("-")[0]));
  }

  /** Starts a server with the configuration of the package, uses it, and stops it. */
  private static void setAndStop(
      Path home, List<Integer> ports, String key, Map<String, String> environment)
      throws Exception {
    String address = "127.0.0.1:";
    List<String> command = List.of("env", "JAVA_TOOL_OPTIONS=" + ONLY_C1,
        "bin/synod", "server", "--config", "conf/synod.properties",
        "-D", "synod.listen=" + address + ports.get(0),
        "-D", "synod.members=n1@" + address + ports.get(0),
        "-D", "synod.resp.listen=" + address + ports.get(1),
        "-D", "synod.admin.listen=" + address + ports.get(2));
    try (ServerProcess server = ServerProcess.start(home, command, environment)) {
      await().atMost(ChildProcess.TIMEOUT)
          .until(() -> server.readyLine().isPresent() || !server.isAlive());
      try (Jedis redis =
          new Jedis("127.0.0.1", ports.get(1), (int) ChildProcess.TIMEOUT.toMillis())) {
        assertThat(redis.set(key, "value")).as(server.err()).isEqualTo("OK");
        assertThat(redis.get("first")).isEqualTo("value");
      }
      server.terminate();
      assertThat(server.exitCode(ChildProcess.TIMEOUT.toMillis())).as(server.err()).isPresent();
    }
  }

  @Test
  void theDebianPackageHasTheProgramItsServiceAndItsConfiguration() throws Exception {
    RedisBenchmark.assumeInstalled("dpkg-deb");
    Path root = Files.createDirectory(directory.resolve("debian"));
    run("dpkg-deb -R " + packages + "/synod_*.deb debian");
    assertThat(run("debian/usr/bin/synod --version")).contains("0.");
    assertThat(root.resolve("usr/share/doc/synod/SECURITY.md")).isNotEmptyFile();
    assertThat(Files.readString(root.resolve("etc/synod/synod.properties")))
        .contains("synod.data = /var/lib/synod/data");
    assertThat(run("debian/usr/bin/synod check-config debian/etc/synod/synod.properties"))
        .isNotEmpty();
    String service = Files.readString(root.resolve("lib/systemd/system/synod.service"));
    assertThat(program(service)).isExecutable();
    assertThat(Files.readAllLines(root.resolve("DEBIAN/conffiles")))
        .allSatisfy(file -> assertThat(root.resolve(file.substring(1))).exists());
  }

  @Test
  void othersCannotReadTheFilesOfTheDebianPackageThatMayHaveTheToken() throws Exception {
    RedisBenchmark.assumeInstalled("dpkg-deb");
    assertThat(run("dpkg-deb -c " + packages + "/synod_*.deb | grep '^-.* [.]/etc/'").lines())
        .hasSize(2).allMatch(file -> file.matches("-rw-.----- root/root .*"));
  }

  private static Path program(String service) throws IOException {
    String path = service.replaceAll("(?s).*ExecStart=/(\\S+).*", "$1");
    return directory.resolve("debian").resolve(path).toRealPath();
  }
}
