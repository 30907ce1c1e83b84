package io.synod.broadcast;

import io.synod.api.event.AcceptorEvent;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Has the votes that the test sets; total order broadcast needs nothing else. */
final class FakeAcceptor implements LocalAcceptor {
  private final TreeMap<InstanceId, Vote> votes = new TreeMap<>();
  private InstanceId held = InstanceId.NONE;
  private Ballot promised = Ballot.BOTTOM;

  void votes(Ballot ballot, long instance, Value value) {
    InstanceId at = InstanceId.of(instance);
    votes.put(at, new Vote(at, ballot, value));
    promised = Ballot.max(promised, ballot);
  }

  void promised(Ballot ballot) {
    promised = ballot;
  }

  InstanceId held() {
    return held;
  }

  @Override
  public Value voteIn(Ballot ballot, InstanceId instance) {
    Vote vote = votes.get(instance);
    return vote != null && vote.ballot().equals(ballot) ? vote.value() : null;
  }

  @Override
  public Value vote(InstanceId instance) {
    Vote vote = votes.get(instance);
    return vote == null ? null : vote.value();
  }

  @Override
  public Value newest() {
    return votes.isEmpty() ? null : votes.lastEntry().getValue().value();
  }

  @Override
  public void discardVotesUpTo(InstanceId upTo) {
    held = InstanceId.max(held, upTo);
    votes.headMap(upTo, true).clear();
  }

  @Override
  public Ballot promised() {
    return promised;
  }

  @Override
  public Optional<Phase1c> currentBallot() {
    return Optional.empty();
  }

  @Override
  public void recover(DurableRecord record) {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public void confirmFirstStore(boolean first) {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public void onRequest(NodeId from, Request request) {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public void onEvent(Consumer<AcceptorEvent> receiver) {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public boolean hasAnswered() {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public boolean isVoter() {
    throw new AssertionError("not asked by the broadcast");
  }

  @Override
  public DurableRecord.Checkpoint checkpoint(CheckpointContext context) {
    throw new AssertionError("not asked by the broadcast");
  }
}
