package io.synod.testkit.simulator.layer;

import io.synod.api.election.ForwardingElection;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.node.leader.LeaderPreference;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.simulator.NodeInputs;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports every change of the leader to the oracles, and forwards all calls. */
public final class ObservedElection extends ForwardingElection {
  private final NodeInputs world;
  private Configuration members;

  public ObservedElection(WeakLeaderElection inner, NodeInputs world) {
    super(inner);
    this.world = world;
    this.members = world.context().initialConfiguration();
  }

  @Override
  public void members(Configuration configuration) {
    members = configuration;
    super.members(configuration);
  }

  @Override
  public void onChange(Consumer<Optional<NodeId>> listener) {
    inner.onChange(leader -> {
      world.observer().layer(world.run(), new LayerEvent.LeaderChanged(leader));
      listener.accept(leader);
    });
  }

  @Override
  public void transferTo(NodeId successor) {
    world.observer().layer(world.run(), new LayerEvent.TransferAsked(successor));
    NodeId self = world.run().node();
    if (leader().equals(Optional.of(self))
        && LeaderPreference.of(world.context().settings(), members).prefers(successor, self)) {
      world.observer().layer(world.run(), new LayerEvent.YieldedToPreferred(successor));
    }
    super.transferTo(successor);
  }
}
