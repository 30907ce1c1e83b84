package io.synod.testkit.simulator.layer;

import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.simulator.NodeInputs;
import java.util.function.Consumer;

/** Reports proposals and their outcomes to the oracles, and forwards all calls. */
public final class ObservedConsensus extends ForwardingConsensus {
  private final NodeInputs world;
  private Ballot begun = Ballot.BOTTOM;

  public ObservedConsensus(RoundBasedConsensus inner, NodeInputs world) {
    super(inner);
    this.world = world;
  }

  private void show(LayerEvent event) {
    world.observer().layer(world.run(), event);
  }

  @Override
  public void onEvent(Consumer<ConsensusEvent> receiver) {
    inner.onEvent(event -> {
      if (event instanceof ConsensusEvent.Decided decided) {
        InstanceId instance = decided.first();
        for (Value value : decided.values()) {
          show(new LayerEvent.Decided(decided.ballot(), instance, value));
          instance = instance.next();
        }
      } else if (event instanceof ConsensusEvent.Deposed deposed) {
        show(new LayerEvent.Deposed(begun, deposed.higher()));
      }
      receiver.accept(event);
    });
  }

  @Override
  public void lead(InstanceId undecided) {
    inner.lead(undecided);
    begun = inner.ballot().orElse(begun);
  }

  @Override
  public void propose(Value value) {
    world.observer().proposed(world.run(), value);
    inner.propose(value);
  }
}
