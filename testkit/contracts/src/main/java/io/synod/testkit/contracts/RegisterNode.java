package io.synod.testkit.contracts;

import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.Phase1Outcome;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes as a test demands, and records what the register reports. */
final class RegisterNode extends LayerNode {
  private final List<Phase1Outcome> reads = new ArrayList<>();
  private final List<RegisterEvent> told = new ArrayList<>();

  RegisterNode(NodeId id, LayerTestCluster<?> world) {
    super(id, world);
  }

  @Override
  void compose(NodeContext context) {
    register().onEvent(event -> {
      if (event instanceof ReadEnded read) {
        reads.add(read.outcome());
      } else {
        told.add(event);
      }
    });
  }

  /** Its n-th ballot. */
  Ballot ballot(long n) {
    return new Ballot(n, id(), 0);
  }

  void read(Ballot ballot) {
    turn(() -> register().read(
        ballot, Era.ZERO, world().initialConfiguration(), InstanceId.FIRST));
  }

  void readAlso(Configuration configuration) {
    turn(() -> register().readConfiguration(configuration));
  }

  /** 1c of era 0 from the first instance on. */
  void startBallot(Ballot ballot, Value... window) {
    startBallot(new Phase1c(ballot, Era.ZERO, world().initialConfiguration(), InstanceId.FIRST,
        List.of(window)), false);
  }

  void startBallot(Phase1c phase1c, boolean opens) {
    turn(() -> register().startBallot(phase1c, opens, false));
  }

  void write(long instance, Value value) {
    turn(() -> register().write(InstanceId.of(instance), value));
  }

  /** The outcomes of its reads, in order. */
  List<Phase1Outcome> reads() {
    return List.copyOf(reads);
  }

  /** The reports about its writes, in order. */
  List<RegisterEvent> told() {
    return List.copyOf(told);
  }
}
