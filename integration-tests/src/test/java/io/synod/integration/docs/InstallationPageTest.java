package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.Examples;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ShellWords;
import io.synod.integration.packaging.ThisBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The Debian package under systemd, and the container image. Needs root, podman, and the archive of
 * a Debian system that {@code .ci/containers} creates. That system also takes the place of the
 * base image, so that the test needs no registry in the internet.
 */
@Tag("packages")
class InstallationPageTest extends PageTest {
  private static final Path DEBIAN = Examples.root().resolve("target/debian.tar");
  private static final String MACHINE = "podman exec machine ";

  @BeforeAll
  static void assumeContainers() {
    assumeTrue(Files.exists(DEBIAN) && "root".equals(System.getProperty("user.name")),
        "run .ci/containers and this test as root");
    RedisBenchmark.assumeInstalled("podman");
    RedisBenchmark.assumeInstalled("runc");
  }

  /** The images and containers of the test are separate from those of the user. */
  @BeforeEach
  void importDebian() throws IOException {
    shell.write("storage.conf", List.of("[storage]", "driver = 'overlay'",
        "graphroot = '" + directory + "/images'", "runroot = '" + directory + "/run'"));
    shell.write("containers.conf", List.of("[engine]", "runtime = 'runc'", "[containers]",
        "netns = 'none'", "default_ulimits = ['nofile=4096:4096', 'nproc=4096:4096']"));
    shell.run(List.of(
        "export CONTAINERS_STORAGE_CONF=\"$PWD/storage.conf\"",
        "export CONTAINERS_CONF=\"$PWD/containers.conf\"",
        "mkdir target && cp -r " + quoted(ThisBuild.packages()) + " target",
        "mkdir apps && cp -r " + ShellWords.root() + "/apps/packaging apps",
        "podman import --quiet " + quoted(DEBIAN) + " localhost/debian"));
  }

  @AfterEach
  void removeContainers() {
    shell.run("podman --root \"$PWD/images\" --runroot \"$PWD/run\" rm --all --force --time 0;"
        + " umount images/overlay || true");
  }

  @Test
  void systemdRunsThePackageAlsoWithCertificates() {
    // Without this capability systemd would ignore the restrictions of the unit.
    shell.run("podman run --detach --name machine --cap-add SYS_ADMIN --workdir /packages"
        + " --volume \"$PWD/target/packages:/packages\" --timeout 600 localhost/debian /sbin/init");
    shell.runUntil(MACHINE + "systemctl is-system-running --wait", "running");
    shell.run(List.of("./synod keys init", "./synod keys node n1",
        "./synod keys user --role write --password bob", "cp -r keys target/packages"));
    shell.run(Section.DEBIAN.commands("VERSION", "*", ".+", MACHINE + "sh -c '$0'"));
    String redis = MACHINE + "redis-cli -p 63''71 "; // the shell must not replace this port
    shell.runUntil(redis + "set greeting hello", "OK");
    assertThat(shell.run(
        MACHINE + "stat -c '%a %G' /etc/default/synod /etc/synod/synod.properties"))
        .contains("600 root", "640 synod");

    shell.run(MACHINE + "sed -i -e '$a synod.keys = /etc/synod/n1'"
        + " -e '$a synod.kv.state = disk'"
        + " -e '$a synod.users = /etc/synod/users' /etc/synod/synod.properties");
    shell.run(MACHINE + "systemctl restart synod");
    shell.runUntil(
        redis + "--tls --cacert keys/ca.crt --user bob --pass PASSWORD get greeting", "hello");
    assertThat(shell.run(MACHINE + "journalctl -u synod"))
        .contains("ready node=n1").doesNotContain("Failed with result");

    aBusyPortDelaysTheStartAndDataMayBeAnywhere(redis);
    aClockThatIsNeverSetOnlyDelaysTheStart(redis);

    shell.run(MACHINE + "apt purge --yes synod");
    shell.run("! " + MACHINE + "systemctl is-active synod");
    shell.run(MACHINE + "test -d /var/lib/synod/data");
  }

  private void aBusyPortDelaysTheStartAndDataMayBeAnywhere(String redis) {
    shell.run(List.of(MACHINE + "systemctl stop synod",
        MACHINE + "cp -a /var/lib/synod/data /mnt/a",
        MACHINE + "sed -i 's,^synod.data.*,synod.data = /mnt/a,' /etc/synod/synod.properties",
        MACHINE + "systemd-run --unit other systemd-socket-activate -l 127.0.0.1:63''71 true"));
    shell.runUntil(MACHINE + "journalctl -u other", "Listening");
    shell.run(MACHINE + "systemctl start synod");
    shell.runUntil(MACHINE + "journalctl -u synod", "in use");
    shell.run(MACHINE + "systemctl stop other");
    shell.runUntil(
        redis + "--tls --cacert keys/ca.crt --user bob --pass PASSWORD get greeting", "hello");
  }

  /** {@code systemd-time-wait-sync} does not run in containers, so a unit like it stands in. */
  private void aClockThatIsNeverSetOnlyDelaysTheStart(String redis) {
    assertThat(DocumentedCommands.below("docs/installation.md", "## Run it as a service", "ini"))
        .filteredOn(line -> line.contains("time-sync") && !line.startsWith("#")).singleElement()
        .isIn(shell.run(MACHINE + "systemctl cat synod").lines().toList());
    shell.run(List.of(MACHINE + "systemctl stop synod",
        MACHINE + "sed -i 's/timeout 60/timeout 3/' /lib/systemd/system/synod.service",
        MACHINE + "systemctl daemon-reload",
        MACHINE + "systemctl stop time-sync.target",
        MACHINE + "systemd-run --no-block --unit clock -p Type=oneshot -p Wants=time-sync.target"
            + " -p Before=time-sync.target sleep infinity",
        "SECONDS=0; " + MACHINE + "timeout 60 systemctl start synod && ((SECONDS >= 3))"));
    shell.runUntil(
        redis + "--tls --cacert keys/ca.crt --user bob --pass PASSWORD get greeting", "hello");
    assertThat(shell.run(MACHINE + "systemctl list-jobs")).contains("time-sync.target");
  }

  @Test
  void theImageRunsANodeAndIsPushedToARegistry() {
    RedisBenchmark.assumeInstalled("docker-registry");
    shell.write("registry.yml", List.of("version: 0.1",
        "storage: {filesystem: {rootdirectory: registry}}", "http: {addr: '127.0.0.1:5000'}"));
    shell.run(List.of("docker-registry serve registry.yml >registry.log 2>&1 &",
        "podman tag localhost/debian $(sed -n 's/^FROM //p' apps/packaging/Containerfile)",
        "export SYNOD_JAVA_OPTS=-XX:TieredStopAtLevel=1",
        "export SYNOD_KV_STATE=disk SYNOD_MEMBERS=n1@127.0.0.1:7371 SYNOD_LISTEN=127.0.0.1:7371"
            + " SYNOD_RESP_LISTEN=127.0.0.1:6371 SYNOD_ADMIN_LISTEN=127.0.0.1:8371"));
    assertThat(shell.run(Section.CONTAINER.commands("run (.*)",
        "run --timeout 600 --env 'SYNOD_*' $1 &", "build", "build --network none --quiet",
        "registry.example.com", "--tls-verify=false 127.0.0.1:5000"))).contains("ready node=n1");
    assertThat(shell.run("redis-cli -p 6371 set greeting hello")).contains("OK");
    assertThat(directory.resolve("target/synod.tar")).isNotEmptyFile();
  }
}
