package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.model.NodeId;
import io.synod.broadcast.BroadcastSettings;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.register.proposer.RegisterSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Five nodes, whose leader n1 sends the values along the chain n2, n3, n4, n5. */
@Tag("simulation")
class ChainTest implements Observer {
  private static final List<String> WHOLE = List.of("n1>n2", "n2>n3", "n3>n4", "n4>n5");
  private static final int LARGE = 300_000;

  /** The links that have carried values, in any kind of message. */
  private final Set<String> used = new TreeSet<>();
  /** The link of each large message. */
  private final List<String> large = new ArrayList<>();

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    if (message.payloadBytes() > 0 && !(message instanceof Forward) && !from.node().equals(to)) {
      String link = from.node() + ">" + to;
      used.add(link);
      if (message.payloadBytes() >= LARGE) {
        large.add(link);
      }
    }
  }

  private static Variant chain(String variant, String votesTo) {
    return new Variants().named(variant)
        .with(RegisterSettings.PHASE2, "chain").with(VoteDelivery.LEARN, votesTo);
  }

  private void run(Variant variant, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report = Simulation.of(variant)
        .nodes(5).candidates(5).seconds(seconds).load(3, 50).observe(this)
        .faults(EnumSet.noneOf(FaultKind.class)).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private void valuesTake(Story story, double from, double to, List<String> links) {
    story.at(from, used::clear);
    story.at(to, () -> assertThat(used).containsExactlyInAnyOrderElementsOf(links));
    story.decides(1, from, to, true);
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, leader, 4", "multi-paxos, all, 4", "vertical-paxos, leader, 4",
      "diskless, leader, 4", "cheap-paxos, leader, 2"})
  void eachNodeSendsAValueOnce(String variant, String votesTo, int links) {
    run(chain(variant, votesTo), 3.1, story -> valuesTake(story, 2, 3, WHOLE.subList(0, links)));
  }

  @Test
  void aDistantEndWaitsForValuesThatAreAlreadyDecided() {
    Variant patient =
        chain("multi-paxos", "leader").with(RegisterSettings.RESEND, Duration.ofSeconds(1));
    run(patient, 6.1, story -> {
      story.at(2, () -> {
        story.links.slow(2, 3, 40 * EventSimulator.MILLI);
        story.links.slow(3, 4, 40 * EventSimulator.MILLI);
      });
      valuesTake(story, 2, 6, WHOLE);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos"})
  void behindACutLinkAnAcceptorIsServedDirectlyAndThenMovesToTheEnd(String variant) {
    run(chain(variant, "leader"), 5.1, story -> {
      story.at(2, () -> story.links.cutBoth(1, 2));
      valuesTake(story, 2.5, 3, List.of("n1>n2", "n2>n4", "n4>n5", "n1>n3"));
      valuesTake(story, 4, 5, List.of("n1>n2", "n2>n4", "n4>n5", "n5>n3"));
    });
  }

  @Test
  void anAcceptorThatReturnsBehindALargeValueGetsNoSecondCopy() {
    // Commands wait for the window, so that a 2a leaves with each decision.
    Variant narrowWindow = chain("multi-paxos", "leader")
        .with(BroadcastSettings.WINDOW, 2).with(BroadcastSettings.BATCH_COUNT, 1);
    run(narrowWindow, 9.1, story -> {
      story.at(2, () -> story.links.cutBoth(1, 2));
      story.at(2.8, () -> {
        story.links.narrow(250_000);
        story.workload.submitter(0).submitLarge(LARGE);
      });
      story.at(9, () -> {
        assertThat(large).filteredOn(link -> link.endsWith(">n3")).containsExactly("n1>n3");
        assertThat(used).contains("n5>n3");
      });
    });
  }

  @Test
  void aNodeThatCannotReadTheMessageIsServedDirectly() {
    run(chain("multi-paxos", "leader"), 3.1, story -> {
      story.at(1, () -> LinkWatch.of(story.node(1).layers().context()).start(
          story.node(1).layers().context(),
          Formats.ofPeers((peer, feature) -> !peer.name().equals("n3"))));
      valuesTake(story, 2, 3, List.of("n1>n2", "n2>n4", "n4>n5", "n1>n3"));
    });
  }

  @Test
  void theChainGoesRoundAFailedMemberUntilItIsBack() {
    run(chain("multi-paxos", "leader"), 8.1, story -> {
      story.at(2, story.node(2)::crash);
      story.decides(5, 2.1, 2.5, true);
      valuesTake(story, 3, 4, List.of("n1>n3", "n3>n4", "n4>n5"));
      story.at(4.1, story.node(2)::start);
      valuesTake(story, 7, 8, WHOLE);
    });
  }
}
