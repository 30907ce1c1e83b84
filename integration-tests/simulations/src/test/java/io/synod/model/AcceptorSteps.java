package io.synod.model;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** Turns the records and answers of acceptors into steps of the model. It judges nothing. */
final class AcceptorSteps implements Observer {
  private final SurvivingSteps steps;
  private final Map<NodeRun, Era> active = new HashMap<>();
  private final Map<Store, Ballot> promised = new HashMap<>();
  private final Map<NodeId, Store> firstStores = new HashMap<>();

  AcceptorSteps(SurvivingSteps steps) {
    this.steps = steps;
  }

  /** Era 0 names no incarnations: there, a member is the store that first claims its vote. */
  Store storeOf(Member member) {
    Store named = new Store(member.id(), member.incarnation());
    return member.incarnation().equals(Incarnation.FIRST_STORE)
        ? firstStores.getOrDefault(member.id(), named) : named;
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    noteActive(run, record);
    List<TraceStep> taken = new ArrayList<>();
    if (record instanceof DurableRecord.Promised promise) {
      promised.put(Store.of(run), promise.ballot());
      taken.add(step("Promise", run, promise.ballot()));
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      promised.put(Store.of(run), stored.phase1c().ballot());
      taken.add(LeaderSteps.step("Phase1c", stored.phase1c()).with("store", Store.of(run))
          .with("active", active.getOrDefault(run, Era.ZERO)));
    } else if (record instanceof DurableRecord.Voted voted) {
      for (int i = 0; i < voted.values().size(); i++) {
        taken.add(step("Phase2b", run, voted.ballot())
            .with("instance", voted.first().plus(i)).with("value", voted.values().get(i)));
      }
    }
    steps.begin(Store.of(run), record, taken);
  }

  private void noteActive(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Activated activated) {
      active.merge(run, activated.era(), Era::max);
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      active.merge(run, checkpoint.eras().active(), Era::max);
    }
  }

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    steps.complete(Store.of(run), record);
    noteFirstStore(run, record);
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    steps.recovered(Store.of(run), record);
    noteActive(run, record);
    noteFirstStore(run, record);
  }

  private void noteFirstStore(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.StoreConfirmed) {
      firstStores.putIfAbsent(run.node(), Store.of(run));
    }
  }

  @Override
  public void stopped(NodeRun run) {
    steps.crashed(Store.of(run));
    steps.add(TraceStep.of("Crash").with("store", Store.of(run)).with("start", run.number()));
  }

  @Override
  public void queued(NodeRun run, NodeId to, Message message) {
    if (message instanceof RegisterMessage.Reply reply) {
      steps.begin(Store.of(run), reply, stepsOf(run, reply));
    }
  }

  @Override
  public void sentInBallot(NodeRun run, NodeId to, RegisterMessage message) {
    steps.complete(Store.of(run), message);
  }

  private List<TraceStep> stepsOf(NodeRun run, RegisterMessage.Reply reply) {
    if (reply instanceof RegisterMessage.Promise promise) {
      return afterDiscarding(run, promise.firstVote().plus(-1), step("Phase1b", run, reply.ballot())
          .with("firstVote", promise.firstVote()).with("decidedBelow", promise.decidedBelow())
          .with("active", promise.active()).with("adopted", promise.adopted())
          .with("votes", new LinkedHashSet<>(promise.votes())));
    } else if (reply instanceof RegisterMessage.BallotStarted started) {
      return afterDiscarding(run, started.durablePrefix(),
          step("Acknowledge", run, reply.ballot()).with("upTo", InstanceId.NONE));
    } else if (reply instanceof RegisterMessage.Accepted accepted) {
      return List.of(step("Acknowledge", run, reply.ballot()).with("upTo", accepted.upTo()));
    } else if (reply instanceof RegisterMessage.Nack) {
      return List.of();
    }
    return List.of(step("Confirm", run, reply.ballot())); // or a lease
  }

  /** A crash can undo the deletion of votes until an answer reports it. So it happens only then. */
  private static List<TraceStep> afterDiscarding(NodeRun run, InstanceId upTo, TraceStep answer) {
    return upTo.equals(InstanceId.NONE) ? List.of(answer) : List.of(
        TraceStep.of("DiscardVotes").with("store", Store.of(run)).with("upTo", upTo), answer);
  }

  /** After a higher promise, the same vote or answer is no repetition, so the step names that. */
  private TraceStep step(String kind, NodeRun run, Ballot ballot) {
    return TraceStep.of(kind).with("store", Store.of(run)).with("ballot", ballot)
        .with("after", promised.getOrDefault(Store.of(run), ballot));
  }
}
