package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupStatus;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.node.Health;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Directory;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.HostEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.Shape;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.Majorities;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica of the group "a" moves from h3 to h4. */
class GroupReportsTest {
  private static final List<NodeId> HOSTS =
      Stream.of("h1", "h2", "h3", "h4").map(NodeId::of).toList();
  private static final NodeId TARGET = HOSTS.get(3);

  private final Directory directory = new Directory(version -> {});

  @BeforeEach
  void beginTheMove() {
    for (int i = 1; i <= HOSTS.size(); i++) {
      directory.run(new Order.Register(new HostEntry.Profile(HOSTS.get(i - 1), i,
          new PeerAddress("localhost", i), "", 9, new TreeMap<>()), 0, i, 0, HOSTS.subList(0, 1)));
    }
    Shape shape = new Shape("any", Collections.nCopies(3, Role.ACCEPTOR), List.of(), false);
    directory.run(new Order.Create("a", shape, HOSTS.subList(0, 3), HOSTS, 1, false, 0));
    directory.run(new Order.Place(group().id(), group().version(),
        List.of(HOSTS.get(0), HOSTS.get(1), TARGET), -1, 0, false));
  }

  private GroupEntry group() {
    return directory.entries().group("a").orElseThrow();
  }

  private List<NodeId> neededIf(ReplicaReport atTarget) {
    Map<NodeId, Map<Long, ReplicaReport>> reports = new TreeMap<>();
    for (Copy copy : group().layout().all()) {
      reports.put(copy.host(), Map.of(copy.number(), copy.host().equals(TARGET) ? atTarget
          : new ReplicaReport(ReplicaReport.State.FOLLOWING, false, Health.GOOD)));
    }
    GroupJudge judge = new GroupJudge(shape -> Optional.empty());
    return new GroupReports(directory.entries(), judge, Liveness.UNKNOWN, reports)
        .status(group()).needs();
  }

  @Test
  void aMoveNeedsAllItsHosts() {
    assertThat(neededIf(ReplicaReport.STARTING)).containsExactlyInAnyOrderElementsOf(HOSTS);
  }

  @Test
  void aGroupIsAvailableWhileItsLastReplicaLeadsBesideAWitness() {
    Shape shape = new Shape("witness", Collections.nCopies(3, Role.ACCEPTOR),
        List.of("w@s3:///w=auxiliary"), false);
    directory.run(new Order.Create("b", shape, HOSTS.subList(0, 3), HOSTS, 2, false, 0));
    GroupEntry group = directory.entries().group("b").orElseThrow();
    Copy last = group.layout().copies().get(0);
    ConfigurationRules rules = new ConfigurationRules(
        Majorities.of(new LayerHarness().context(Settings.DEFAULTS)),
        NodeTraits.of(Map.of(), Settings.DEFAULTS));
    GroupJudge judge =
        new GroupJudge(any -> Optional.of(new ShapeRules(rules, "majority", Optional.empty())));
    Function<ReplicaReport.State, GroupStatus.Health> healthIf = state -> new GroupReports(
        directory.entries(), judge, Liveness.UNKNOWN,
        Map.of(last.host(), Map.of(last.number(), new ReplicaReport(state, false, Health.GOOD))))
        .status(group).health();

    assertThat(healthIf.apply(ReplicaReport.State.LEADING)).isEqualTo(GroupStatus.Health.DEGRADED);
    assertThat(healthIf.apply(ReplicaReport.State.LEADERLESS))
        .isEqualTo(GroupStatus.Health.UNAVAILABLE);
  }

  @Test
  void aHostWhoseReplicaHasStoppedMayRestart() {
    assertThat(neededIf(ReplicaReport.stopped("its release is too old")))
        .containsExactlyInAnyOrderElementsOf(HOSTS.subList(0, 3));
  }
}
