package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.HostChange;
import io.synod.api.host.HostChange.Configure;
import io.synod.api.membership.MemberSetup;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.integration.harness.ExamplePlugins;
import io.synod.runtime.host.ServerHost;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Groups run the variant that the master stores, and change it while they serve. */
@Tag("slow")
class GroupVariantsTest {
  @TempDir
  private Path directory;
  private CounterHosts hosts;

  @BeforeEach
  void prepare() {
    hosts = new CounterHosts(directory);
    hosts.keys.put("synod.passive.allowed", directory.toString());
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private void change(Configure... changes) {
    Stream.of(changes).forEach(change -> join(hosts.any().change(change)));
    hosts.untilAll(CounterHosts::isWhole);
  }

  private Configuration era(String group) {
    return join(hosts.replica(group).status()).configuration();
  }

  private String election(String group) {
    return setup(group).election();
  }

  private MemberSetup setup(String group) {
    Node replica = hosts.replica(group);
    NodeId self = join(replica.status()).node();
    return join(replica.membership().status()).memberStatuses().stream()
        .filter(member -> member.id().equals(self)).findFirst().flatMap(own -> own.setup())
        .orElseThrow();
  }

  @Test
  void aGroupKeepsItsVariantWithoutItsFileUnderOtherKeysAndAfterARestore() throws Exception {
    Path file = Files.write(directory.resolve("own.properties"),
        List.of("synod.quorum = flexible:read=2", "synod.election = plain"));
    hosts.start(1, 2, 3);
    hosts.assertCountTo(1, hosts.create(file.toString()));
    hosts.stop(1, 2, 3);
    Files.delete(file);
    hosts.keys.put("synod.election", "round-trip");
    hosts.start(1, 2, 3);
    hosts.assertCountTo(2, hosts.create(file.toString()));
    assertThat(election("g0")).isEqualTo("plain");

    byte[] backup;
    try (InputStream in = join(hosts.replica("g0").backup())) {
      backup = in.readAllBytes();
    }
    join(hosts.any().change(new HostChange.Delete("g0")));
    join(((ServerHost) hosts.any())
        .restore("g0", Optional.empty(), 0, new ByteArrayInputStream(backup)));
    hosts.untilAll(CounterHosts::isWhole);
    assertThat(era("g0").quorum()).isEqualTo("flexible:read=2");
    assertThat(election("g0")).isEqualTo("plain");
  }

  @Test
  void groupsKeepTheirDataThroughChangesOfEachKind() throws Exception {
    hosts.start(1, 2, 3);
    List<String> disks = new ArrayList<>();
    for (String disk : List.of("d1", "d2", "d3")) {
      disks.add(disk + "@disk://" + Files.createDirectory(directory.resolve(disk)));
    }
    String[] first = {"multi-paxos", "vertical-paxos", "crash-stop", "multi-paxos"};
    List<String> groups = hosts.create(first);
    hosts.assertCountTo(1, groups);
    change(Configure.of("g0").variant("vertical-paxos+plain").copies(2),
        Configure.of("g1").variant("cheap-paxos"), Configure.of("g2").variant("diskless+plain"),
        Configure.of("g3").variant("disk-paxos").passives(disks));

    hosts.assertCountTo(2, hosts.create(first));
    assertThat(groups.stream().map(group -> era(group).quorumAndAuthority()))
        .containsExactly("all@master", "cheap@log", "diskless", "majority");
    assertThat(groups.stream().map(this::election))
        .containsExactly("plain", "omega", "plain", "omega");
    assertThat(era("g3").passive()).hasSize(3);
    assertThat(join(hosts.any().overview()).groups())
        .allMatch(group -> group.tolerates().equals(OptionalInt.of(1)));
  }

  @Test
  @ExtendWith(ExamplePlugins.class)
  void groupsSwapTheirRegisterAndConsensusInBothDirections() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos", "thrifty+figure6");
    hosts.assertCountTo(1, groups);

    change(Configure.of("g0").variant("thrifty+figure6"), Configure.of("g1").variant("paxos"));

    hosts.assertCountTo(2, groups);
    assertThat(groups.stream().map(this::setup).map(its -> its.register() + "+" + its.consensus()))
        .containsExactly("thrifty+figure6", "stable+classic");
    assertThatThrownBy(() -> change(Configure.of("g0").variant("crash-stop")))
        .hasMessageContaining("synod.register = volatile");
  }

  @Test
  void ifOneGroupIsRefusedNoneChangesAndTheAdviceWorks() throws Exception {
    hosts.start(1, 2, 3);
    Configure cheap = Configure.of(hosts.create("multi-paxos", "multi-paxos+lease"))
        .variant("cheap-paxos");
    assertThatThrownBy(() -> change(cheap)).hasMessageContainingAll("g1", "lease", "two steps");
    assertThat(hosts.any().group("g0").orElseThrow().variant()).isEqualTo("multi-paxos");
    change(cheap.variant("multi-paxos"));
    assertThat(join(hosts.any().planGroups(cheap))).hasSize(2);

    hosts.stop(3);
    hosts.until(all -> !all.hosts().get(2).live());
    assertThatThrownBy(() -> change(Configure.of("g0").quorum("all")))
        .hasMessageContaining("could not become active without the replicas at [n3]");
  }
}
