package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.ConfigurationSwitched;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.event.ConsensusEvent.EarlierBallotsSettled;
import io.synod.api.event.LayerEventQueue;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import java.util.ArrayList;
import java.util.List;

/** A proposer over the layers below, which records what it reports to the layer above. */
final class ConsensusNode extends LayerNode {
  private final List<Value> decided = new ArrayList<>();
  private final List<Deposed> deposed = new ArrayList<>();
  private final List<InstanceId> mustLearn = new ArrayList<>();
  private final List<Ballot> settled = new ArrayList<>();
  private long confirmed;
  private LayerEventQueue events;
  private RoundBasedConsensus consensus;

  /**
   * A higher ballot has deposed this node; {@code wasReady} says whether its own ballot was ready
   * until then.
   */
  record Deposed(Ballot higher, boolean wasReady) {}

  ConsensusNode(NodeId id, LayerTestCluster<?> world) {
    super(id, world);
  }

  @Override
  void compose(NodeContext context) {
    consensus = world().variant().consensus().create(context, register(), configurations());
    events = new LayerEventQueue();
    register().onEvent(events.to(consensus::handle));
    consensus.onEvent(events.to(this::handle));
  }

  @Override
  void answered(NodeId from, Request request) {
    consensus.onBallotSeen(acceptor().promised());
  }

  @Override
  void endOfTurn() {
    events.dispatch();
    consensus.flush();
  }

  RoundBasedConsensus consensus() {
    return consensus;
  }

  void lead() {
    turn(() -> consensus.lead(InstanceId.of(decided.size() + 1L)));
  }

  void propose(Value value) {
    turn(() -> consensus.propose(value));
  }

  boolean isReady() {
    return consensus.status() == Status.READY;
  }

  /** The values that it knows to be decided, from the first instance on. */
  List<Value> decided() {
    return List.copyOf(decided);
  }

  List<Deposed> deposed() {
    return List.copyOf(deposed);
  }

  List<InstanceId> mustLearn() {
    return List.copyOf(mustLearn);
  }

  List<Ballot> settled() {
    return List.copyOf(settled);
  }

  /** The number of the last request for a confirmation that was answered. */
  long confirmed() {
    return confirmed;
  }

  /** Learns decided values from elsewhere than its own proposals, and stores them. */
  void learn(List<Value> prefix) {
    turn(() -> {
      prefix.subList(Math.min(decided.size(), prefix.size()), prefix.size()).forEach(this::add);
      InstanceId upTo = InstanceId.of(decided.size());
      acceptor().discardVotesUpTo(upTo);
      consensus.onDecided(upTo);
    });
  }

  private void add(Value value) {
    decided.add(value);
    configurations().decided(value);
  }

  private void handle(ConsensusEvent event) {
    if (event instanceof ConsensusEvent.Decided e) {
      assertThat(e.first().number()).as("in order, without gaps").isEqualTo(decided.size() + 1L);
      e.values().forEach(this::add);
      consensus.resume();
    } else if (event instanceof ConsensusEvent.Ready e) {
      ours(e.ballot());
      assertThat(consensus.status()).isEqualTo(Status.READY);
    } else if (event instanceof EarlierBallotsSettled e) {
      ours(e.ballot());
      settled.add(e.ballot());
    } else if (event instanceof ConsensusEvent.LeadershipConfirmed e) {
      confirmed = e.upTo();
    } else if (event instanceof ConfigurationSwitched e) {
      ours(e.ballot());
      assertThat(e.era()).isBetween(Era.ZERO.next(), configurations().latestDecided());
    } else if (event instanceof ConfigurationActivated) {
      consensus.resume();
    } else if (event instanceof ConsensusEvent.Deposed e) {
      assertThat(consensus.status()).isEqualTo(Status.IDLE);
      deposed.add(new Deposed(e.higher(), e.wasReady()));
    } else if (event instanceof DecisionsMissing e) {
      mustLearn.add(e.upTo());
    }
  }

  private void ours(Ballot ballot) {
    assertThat(ballot.proposer()).isEqualTo(id());
    assertThat(consensus.ballot()).hasValueSatisfying(
        now -> assertThat(now.sameLeader(ballot)).as("%s continues %s", now, ballot).isTrue());
  }
}
