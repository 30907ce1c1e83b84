package io.synod.testkit.simulator.layer;

import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.event.RegisterEvent.WriteAborted;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.register.Phase1Outcome;
import io.synod.api.register.RoundBasedRegister;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.simulator.NodeInputs;
import java.util.List;
import java.util.function.Consumer;

/** Reports reads, writes and their outcomes to the oracles, and forwards all calls. */
public final class ObservedRegister extends ForwardingRegister {
  private final NodeInputs world;
  /** The result of a read, kept until it is clear whether the proposer reads a further era. */
  private LayerEvent returned;
  private InstanceId readFrom = InstanceId.FIRST;
  private Ballot writing = Ballot.BOTTOM;
  private Era writingIn = Era.ZERO;

  public ObservedRegister(RoundBasedRegister inner, NodeInputs world) {
    super(inner);
    this.world = world;
  }

  private void show(LayerEvent event) {
    world.observer().layer(world.run(), event);
  }

  @Override
  public void onEvent(Consumer<RegisterEvent> receiver) {
    inner.onEvent(event -> {
      if (event instanceof ReadEnded read) {
        ended(read.outcome());
      } else if (event instanceof Chosen chosen) {
        show(new LayerEvent.WriteCommitted(chosen.ballot(), chosen.upTo()));
      } else if (event instanceof WriteAborted aborted) {
        show(new LayerEvent.WriteAborted(aborted.ballot(), aborted.higher()));
      }
      receiver.accept(event);
    });
  }

  private void ended(Phase1Outcome outcome) {
    LayerEvent event = new LayerEvent.ReadReturned(readFrom, outcome);
    if (outcome instanceof Phase1Outcome.Committed) {
      returned = event;
    } else {
      show(event);
    }
  }

  @Override
  public void read(Ballot ballot, Era era, Configuration configuration, InstanceId first) {
    show(new LayerEvent.ReadInvoked(ballot, era, first));
    returned = null;
    readFrom = first;
    inner.read(ballot, era, configuration, first);
  }

  @Override
  public void readConfiguration(Configuration configuration) {
    returned = null;
    inner.readConfiguration(configuration);
  }

  @Override
  public void startBallot(Phase1c phase1c, boolean opens, boolean byWriteQuorum) {
    if (returned != null) {
      show(returned);
      returned = null;
    }
    writing = phase1c.ballot();
    writingIn = phase1c.era();
    show(new LayerEvent.WriteInvoked(writing, writingIn, phase1c.firstUndecided(),
        phase1c.safeValues()));
    inner.startBallot(phase1c, opens, byWriteQuorum);
  }

  @Override
  public void write(InstanceId instance, Value value) {
    show(new LayerEvent.WriteInvoked(writing, writingIn, instance, List.of(value)));
    inner.write(instance, value);
  }

  @Override
  public void storeLost(NodeId id, Incarnation lost) {
    show(new LayerEvent.Recovered(id, lost));
    inner.storeLost(id, lost);
  }
}
