package io.synod.model;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.master.MasterState;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns what proposers, learners and the master do into steps of the model. It judges nothing. */
final class LeaderSteps implements Observer {
  private final SurvivingSteps steps;
  private final ConsensusMode usual;
  private final Map<Ballot, Era> readFrom = new HashMap<>();
  private final Map<Ballot, Set<Store>> heard = new HashMap<>();
  private final Map<NodeRun, Set<Value>> proposed = new HashMap<>();
  private final Set<Phase1c> sent = new HashSet<>();
  private final Set<Ballot> started = new HashSet<>();
  private Ballot registered = Ballot.BOTTOM;
  private Era made = Era.ZERO;

  LeaderSteps(SurvivingSteps steps, ConsensusMode usual) {
    this.steps = steps;
    this.usual = usual;
  }

  static TraceStep step(String kind, Phase1c phase1c) {
    return TraceStep.of(kind).with("ballot", phase1c.ballot()).with("era", phase1c.era())
        .with("first", phase1c.firstUndecided()).with("values", phase1c.safeValues())
        .with("configuration", phase1c.configuration());
  }

  @Override
  public void queued(NodeRun run, NodeId to, Message message) {
    if (message instanceof RegisterMessage.Prepare prepare) {
      readFrom.put(prepare.ballot(), prepare.era());
      steps.add(TraceStep.of("Phase1a").with("ballot", prepare.ballot()).with("era", prepare.era())
          .with("first", prepare.from()));
    } else if (message instanceof RegisterMessage.StartBallot start && sent.add(start.phase1c())) {
      started.add(start.ballot());
      steps.add(readFrom.containsKey(start.ballot())
          ? open(run, start.phase1c()) : step("StartNextBallot", start.phase1c()));
    } else if (message instanceof RegisterMessage.Accept accept) {
      write("Phase2a", accept.ballot(), accept.first(), accept.values());
    } else if (message instanceof RegisterMessage.RelayedAccept relayed
        && run.node().equals(relayed.ballot().proposer())) {
      queued(run, to, relayed.accept());
    }
  }

  private TraceStep open(NodeRun run, Phase1c phase1c) {
    Set<Value> own = new LinkedHashSet<>(phase1c.safeValues());
    own.retainAll(proposed.getOrDefault(run, Set.of()));
    return step("Open", phase1c).with("from", readFrom.get(phase1c.ballot()))
        .with("heard", new LinkedHashSet<>(heard.getOrDefault(phase1c.ballot(), Set.of())))
        .with("classic", phase1c.configuration().mode().orElse(usual) == ConsensusMode.CLASSIC)
        .with("proposed", own);
  }

  private void write(String kind, Ballot ballot, InstanceId first, List<Value> values) {
    for (int i = 0; i < values.size(); i++) {
      steps.add(TraceStep.of(kind).with("ballot", ballot).with("instance", first.plus(i))
          .with("value", values.get(i)));
    }
  }

  @Override
  public void sentInBallot(NodeRun run, NodeId to, RegisterMessage message) {
    if (to.equals(run.node())) {
      received(run, to, message);
    }
  }

  @Override
  public void received(NodeRun run, NodeId from, Message message) {
    if (message instanceof RegisterMessage.Promise promise) {
      heard.computeIfAbsent(promise.ballot(), any -> new LinkedHashSet<>())
          .add(new Store(from, promise.incarnation()));
    }
  }

  @Override
  public void proposed(NodeRun run, Value value) {
    proposed.computeIfAbsent(run, any -> new HashSet<>()).add(value);
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.WriteInvoked write && started.contains(write.ballot())) {
      write("Propose", write.ballot(), write.first(), write.values());
    } else if (event instanceof LayerEvent.WriteCommitted chosen) {
      steps.add(TraceStep.of("Chosen").with("ballot", chosen.ballot()).with("upTo", chosen.upTo()));
    }
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    steps.add(TraceStep.of("Deliver").with("instance", instance).with("value", value));
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated active && !active.era().equals(Era.ZERO)) {
      steps.add(TraceStep.of("Activate").with("era", active.era())
          .with("configuration", active.configuration()));
    }
  }

  @Override
  public void master(MasterState state) {
    Era last = state.eras().latestDecided();
    if (!last.equals(made)) {
      steps.add(TraceStep.of("MakeEra").with("ballot", state.highest()).with("era", last)
          .with("configuration", state.eras().configurations().get(last)));
    } else if (!state.highest().equals(registered)) {
      steps.add(TraceStep.of("Register").with("ballot", state.highest()));
    }
    if (!state.eras().active().equals(Era.ZERO)) {
      steps.add(TraceStep.of("Complete").with("era", state.eras().active()));
    }
    made = last;
    registered = state.highest();
  }
}
