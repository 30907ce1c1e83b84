package io.synod.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Limits;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.shards.HostLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manifest, with the certificates that the manual makes for it. */
class KubernetesFilesTest {
  private static final Path MANIFEST = Path.of("../packaging/kubernetes/synod.yaml");

  @TempDir
  Path directory;

  private static String find(Path file, String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(file));
    assertThat(found.find()).as(file + " has " + pattern).isTrue();
    return found.group(1);
  }

  private String announcedBy(String pod) throws Exception {
    Path file = Files.writeString(directory.resolve("synod.properties"),
        find(MANIFEST, "(?s)synod.properties: \\|(.*?)---").replace("#synod.", "synod.")
            .replace("${HOSTNAME}", pod));
    NodeConfig config = ConfigurationLoader.withoutKeys(file, Map.of("synod.users", ""));
    return PeerAddress.parse(HostLabels.of(config).get(HostLabels.REDIS)).host();
  }

  @Test
  void theCertificateOfAHostHasTheNameToWhichClientsAreRedirected() throws Exception {
    for (String pod : List.of("synod-0", "synod-1", "synod-2")) {
      String names = find(Path.of("../../docs/kubernetes.md"), "keys node.* " + pod + "@(\\S+)");
      assertThat(names.split(",", -1)).contains(announcedBy(pod));
    }
  }

  @Test
  void aFourthPodHasAnAddressAndItsKeys() throws Exception {
    assertThat(announcedBy("synod-3")).isEqualTo("synod-3.synod-nodes");
    assertThat(MANIFEST).content().contains("path: synod-3/tls.key");
  }

  @Test
  void podsAndContainersGetTheTimeThatAShutdownMayTake() throws IOException {
    int needed = Integer.parseInt(
        find(Path.of("../../docs/user-code.md"), "(\\d+) seconds for a shutdown"));
    assertThat(find(MANIFEST, "terminationGracePeriodSeconds: (\\d+)"))
        .asInt().isGreaterThanOrEqualTo(needed);
    assertThat(find(Path.of("../../docs/redis.md"), "podman run .*--stop-timeout (\\d+)"))
        .asInt().isGreaterThanOrEqualTo(needed);
  }

  @Test
  void theMemoryHoldsTheDataAndLeavesRoomForRocksDb() throws IOException {
    long limit = Long.parseLong(find(MANIFEST, "limits: \\{memory: (\\d+)Gi}")) << 30;
    long heap = Long.parseLong(find(MANIFEST, "-Xmx(\\d+)g")) << 30;
    assertThat(RunningServer.heapWarning(heap, Limits.DEFAULT)).isEmpty();
    assertThat(limit - heap).isGreaterThan(heap / 8 + (1L << 30));
  }
}
