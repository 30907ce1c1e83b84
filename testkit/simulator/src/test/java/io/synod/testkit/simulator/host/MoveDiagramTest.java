package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Value;
import io.synod.testkit.diagram.ManualPictures;
import io.synod.testkit.diagram.SequenceChart;
import io.synod.testkit.diagram.SequenceChart.Colour;
import io.synod.testkit.simulator.world.EventSimulator;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The picture in docs/hosts.md shows what the current code does. */
@Tag("slow")
class MoveDiagramTest {

  private final ScriptedHosts hosts = new ScriptedHosts("multi-paxos", HostAlteration.SOUND);
  private final SimulatedHost leaves = hosts.host(2);
  private final SimulatedHost joins = hosts.spare();
  private final SequenceChart chart = new SequenceChart("A replica moves from h6 to h7",
      List.of("placement service", "h6 (old)", "h5", "h4 (leader)", "h7 (new)"));

  @Test
  void thePictureOfAMoveIsUpToDate() throws IOException {
    hosts.create();
    hosts.world().tap((from, to, message) -> {
      if (message instanceof HostMessage.Envelope envelope
          && (from == hosts.host(0) || to == hosts.host(0))) {
        sent(from.name().name(), to.name().name(), Labeled.contentOf(envelope.message()));
      }
    });
    look();
    hosts.move(leaves, joins);

    ManualPictures.assertUpToDate("host-move", chart.svg());
    assertThat(hosts.finish()).isEmpty();
  }

  private void look() {
    var layout = hosts.group().entry().orElseThrow().layout();
    if (layout.moving()) {
      chart.step("The placement service records the move, and the new host learns of it.")
          .note("placement", "move: h6 → h7");
    } else if (hasReplica(joins)) {
      chart.step("All members vote and have the log on disk. The leader reports this, and only"
          + " now may the old replica go.").note("placement", "the move is complete");
    }
    if (hasReplica(joins)) {
      chart.note("h7", "creates a replica");
    }
    if (hasReplica(leaves)) {
      hosts.world().simulator.after(EventSimulator.MILLI / 10, this::look);
    } else {
      chart.note("h6", "removes its replica");
    }
  }

  private static boolean hasReplica(SimulatedHost host) {
    return !host.running().orElseThrow().replicas().isEmpty();
  }

  private void sent(String from, String to, Message message) {
    if (message instanceof BroadcastMessage.Decisions && to.equals("h7")) {
      chart.step("The new replica catches up, without a vote. The group goes on serving.")
          .arrow(from, to, "the log", Colour.GREY);
    } else if (message instanceof RegisterMessage.Accept accept
        && accept.values().stream().anyMatch(value -> value.kind() == Value.Kind.RECONFIGURE)) {
      chart.step("The old members commit the change of members in their log.")
          .arrow(from, to, "replace h6 by h7", Colour.BLUE);
    } else if (message instanceof RegisterMessage.StartBallot) {
      chart.step("The new members take over.").arrow(from, to, "new members (1c)", Colour.ORANGE);
    } else if (message instanceof RegisterMessage.BallotStarted) {
      chart.arrow(from, to, "stored", Colour.ORANGE);
    }
  }
}
