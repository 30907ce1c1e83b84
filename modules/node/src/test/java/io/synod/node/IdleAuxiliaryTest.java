package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.DiskState;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.LayerHarness.Sent;
import io.synod.testkit.fake.ListMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the status counts on an auxiliary from which it hears nothing. */
class IdleAuxiliaryTest {
  private static final int STEP_MILLIS = 10;
  private static final Notice NO_VOTE = new Notice(true, DiskState.GOOD, List.of());

  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final List<Sent> lost = new ArrayList<>();

  private record Node(LayerHarness harness, NodeCore core) {}

  @BeforeEach
  void start() {
    Configuration members = new Configuration(LayerHarness.THREE.members().stream()
        .map(m -> m.id().equals(N3)
            ? new Member(N3, m.incarnation(), m.acceptor(), Role.AUXILIARY) : m).toList(), "cheap");
    for (NodeId id : members.ids()) {
      LayerHarness harness = new LayerHarness(id, new Incarnation(100L + nodes.size()));
      nodes.put(id, new Node(harness, RealLayers.core(harness.context(members, Settings.DEFAULTS),
          true, new ListMachine(), new FakeSnapshots())));
    }
    nodes.values().forEach(node -> node.core().start(true));
    run(10);
    assertThat(tolerated()).isOne();
  }

  @Test
  void itDoesNotCountIfItsLastWordWasThatItHasNoVote() {
    nodes.get(N1).core().onMessage(N3, NO_VOTE);
    run(10);

    assertThat(tolerated()).isZero();
  }

  @Test
  void itCountsAgainAfterTheNextCheckIfTheEndOfItsNoticeWasLost() {
    nodes.get(N1).core().onMessage(N3, NO_VOTE);
    run(70);

    assertThat(tolerated()).isOne();
  }

  @Test
  void aLeaderThatWaitsForItsPromiseTellsItTheEra() {
    nodes.remove(N1);
    nodes.remove(N3);
    run(5);

    assertThat(lost).anyMatch(
        sent -> sent.to().equals(N3) && sent.message() instanceof ConfigurationActive);
  }

  private int tolerated() {
    return nodes.get(N1).core().members().status().tolerance().orElseThrow().tolerates();
  }

  private void run(int seconds) {
    for (int millis = 0; millis < seconds * 1000; millis += STEP_MILLIS) {
      nodes.forEach((id, node) -> {
        node.harness().advance(STEP_MILLIS);
        node.core().endOfTurn();
        node.harness().takePersisted();
        node.harness().forced();
        for (Sent sent : node.harness().takeSent()) {
          if (nodes.containsKey(sent.to())) {
            nodes.get(sent.to()).core().onMessage(id, sent.message());
          } else {
            lost.add(sent);
          }
        }
      });
    }
  }
}
