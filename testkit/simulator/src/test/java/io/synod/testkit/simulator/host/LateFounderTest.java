package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.host.Administration;
import io.synod.host.HostContext;
import io.synod.host.Request;
import io.synod.host.directory.Shape;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.simulator.Variant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The placement service works, but so far only the host that leads it has registered. */
@Tag("simulation")
class LateFounderTest {
  private static final int STARTING_SECONDS = 15;

  private final List<Object> answers = new ArrayList<>();
  private boolean losesCalls = true;
  private final ScriptedHosts hosts = new ScriptedHosts("multi-paxos", new HostAlteration() {
    @Override
    public HostContext.Environment environment(HostContext.Environment inner, long store) {
      return new ForwardingEnvironment(inner) {
        @Override
        public void send(NodeId host, HostMessage message) {
          if (!(losesCalls && message instanceof HostMessage.Call)) {
            super.send(host, message);
          }
        }
      };
    }
  }, 3, STARTING_SECONDS);

  /** As in production, a group has as many replicas as there are hosts, up to three. */
  private Shape shape(int count, boolean resolved) {
    Variant variant = hosts.world().options.variants().get(0);
    Shape shape = GroupVariants.shape(variant, Math.min(count, 3), List.of(), variant.quorumSpec());
    return resolved ? shape : shape.unresolved();
  }

  private void create(String name) {
    Administration.NewGroup group =
        new Administration.NewGroup(GroupSpec.named(name), this::shape, 1, false);
    hosts.firstFounder().running().orElseThrow().ask(
        core -> core.administration().create(group, new Request<>() {
          @Override
          public void done(GroupId id) {
            answers.add(id.name());
          }

          @Override
          public void failed(RuntimeException why) {
            answers.add(why.getMessage());
          }
        }));
    hosts.run(2);
  }

  @Test
  void theFirstGroupWaitsForFoundersThatRun() {
    create("g");
    losesCalls = false;
    hosts.run(20);

    assertThat(answers).containsExactly("g");
    assertThat(hosts.group().entry().orElseThrow().layout().copies()).hasSize(3);
    assertThat(hosts.world().master.entries().level()).isEqualTo(Feature.HIGHEST_LEVEL);
  }

  @Test
  void aRequestThatWaitsInVainNamesTheFounder() {
    create("g");
    hosts.run(30);

    assertThat(answers).singleElement().asString()
        .startsWith(hosts.world().hosts.get(1).name() + " runs, but has not joined");
  }

  @Test
  void aFounderThatFailsBeforeItRegistersHoldsUpOnlyTheFirstGroupAndNotForGood() {
    SimulatedHost failing = hosts.world().hosts.get(2);
    create("g");
    hosts.stop(failing);
    losesCalls = false;
    hosts.run(20);
    assertThat(answers).containsExactly("g");

    hosts.restart(hosts.firstFounder());
    create("other");
    hosts.run(4);
    assertThat(hosts.world().master.entries().host(failing.name())).isEmpty();
    assertThat(answers).containsExactly("g", "other");
  }
}
