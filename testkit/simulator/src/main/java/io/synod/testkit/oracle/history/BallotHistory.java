package io.synod.testkit.oracle.history;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.history.AcceptorStores.Speaker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What every ballot proposed, what is chosen and what can still be chosen, according to messages
 * and records. Several oracles share this ghost state of PCon. It reports no violations. Once a
 * ballot can choose nothing more, it is settled, and its values are forgotten some time later.
 */
public final class BallotHistory implements Observer {
  private static final int CHOSEN = 1 << 17;
  private static final int SETTLED = 64;

  private final LeaderQuorums quorums;
  private final AcceptorStores stores = new AcceptorStores();
  private final List<ProposalWatcher> watchers = new ArrayList<>();
  private final TreeMap<Ballot, BallotView> views = new TreeMap<>();
  private final TreeMap<Era, Boolean> readsMeet = new TreeMap<>();
  private final List<BallotView> open = new ArrayList<>();
  private final Deque<BallotView> settled = new ArrayDeque<>();
  private final BoundedHistory<Chosen> chosen = new BoundedHistory<>(CHOSEN);
  private long chosenUpTo;
  private BallotView lastView;
  private Message lastMessage;

  /** {@code quorums} gives the quorum system of a configuration. */
  public BallotHistory(Function<Configuration, QuorumSystem> quorums) {
    this.quorums = new LeaderQuorums(quorums);
  }

  public void watch(ProposalWatcher watcher) {
    watchers.add(watcher);
  }

  /** Is told when a write quorum has voted for a value. */
  public interface ChosenListener {
    /** Called once for each ballot and instance; the value is null if no message has shown it. */
    void chosen(Ballot ballot, long instance, Value value);
  }

  /** Tells {@code listener} what is chosen, as soon as the last vote leaves its acceptor. */
  public void onChosen(ChosenListener listener) {
    watch(new ProposalWatcher() {
      @Override
      public void chosen(Ballot ballot, long instance, Value value) {
        listener.chosen(ballot, instance, value);
      }
    });
  }

  /** Everything up to this instance is chosen. */
  public long chosenUpTo() {
    return chosenUpTo;
  }

  /** Whether everything up to {@code upTo}, which a node claims to be decided, is chosen. */
  public boolean isChosen(InstanceId upTo) {
    return upTo.number() <= chosenUpTo;
  }

  /** The value chosen at that instance; null if none is, or if it is too long ago. */
  public Value chosen(long instance) {
    Chosen there = chosen.get(instance);
    return there == null ? null : there.value;
  }

  /** The value chosen at that instance in a ballot below {@code ballot}, or null. */
  public Value chosenBelow(Ballot ballot, long instance) {
    Chosen there = chosen.get(instance);
    return there != null && there.ballot.before(ballot) ? there.value : null;
  }

  /** The number of ballots with a 1c, which is the number of successful elections. */
  public int ballots() {
    return views.size();
  }

  /** The ballot, or null if it has no 1c. */
  public BallotView view(Ballot ballot) {
    if (lastView == null || !lastView.ballot().equals(ballot)) {
      BallotView view = views.get(ballot);
      if (view == null) {
        return null;
      }
      lastView = view;
    }
    return lastView;
  }

  /** The ballots that can still choose something. */
  public List<BallotView> open() {
    return open;
  }

  /** All ballots above {@code ballot} that have a 1c, in order. */
  public Collection<BallotView> above(Ballot ballot) {
    return views.tailMap(ballot, false).values();
  }

  public AcceptorStores stores() {
    return stores;
  }

  /** Whether any two read quorums intersect, in this era and in each later one. */
  public boolean readsMeetFrom(Era era) {
    return !readsMeet.tailMap(era).containsValue(false);
  }

  /** The quorum system that the leader of that ballot must use now. */
  QuorumSystem quorum(Ballot ballot, Configuration configuration) {
    return quorums.now(ballot.proposer(), configuration);
  }

  @Override
  public void started(NodeRun run) {
    quorums.started(run);
  }

  /** If votes are in memory only, an acceptor that stops cannot vote any more. */
  @Override
  public void stopped(NodeRun run) {
    Speaker gone = run.stable() ? null : stores.gone(run.node(), run.incarnation());
    if (gone != null) {
      open.forEach(view -> view.leaves(gone));
      settle();
    }
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    quorums.layer(run, event);
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof RegisterMessage.Reply reply) {
      answered(from.node(), reply);
    } else if (message != lastMessage) {
      lastMessage = message;
      if (message instanceof RegisterMessage.Accept accept) {
        proposed(accept.ballot(), accept.first().number(), accept.values());
      } else if (message instanceof RegisterMessage.RelayedAccept relayed
          && from.node().equals(relayed.ballot().proposer())) {
        sentInBallot(from, to, relayed.accept());
      } else if (message instanceof RegisterMessage.StartBallot startBallot) {
        safe(startBallot.phase1c());
      }
    }
  }

  @Override
  public void passiveSaid(NodeId passive, NodeRun to, Message message) {
    if (message instanceof RegisterMessage.Reply reply) {
      answered(passive, reply);
    }
  }

  @Override
  public void persisted(NodeRun run, DurableRecord record) {
    if (record instanceof DurableRecord.Voted voted) {
      proposed(voted.ballot(), voted.first().number(), voted.values());
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      safe(stored.phase1c());
    }
  }

  private void safe(Phase1c phase1c) {
    BallotView known = view(phase1c.ballot());
    if (known == null) {
      begin(phase1c);
    } else if (known.phase1c() != phase1c && !known.phase1c().equals(phase1c)) {
      watchers.forEach(w -> w.twoOneCs(known, phase1c));
    }
  }

  private void begin(Phase1c phase1c) {
    BallotView view = new BallotView(phase1c, quorums.of(phase1c), stores);
    readsMeet.computeIfAbsent(
        phase1c.era(), era -> LeaderQuorums.readsMeet(quorums.of(phase1c)));
    views.put(phase1c.ballot(), view);
    open.add(view);
    lastView = view;
    closePredecessor(phase1c.ballot());
    watchers.forEach(w -> w.safe(view));
    proposed(phase1c.ballot(), phase1c.firstUndecided().number(), phase1c.safeValues());
    settle();
  }

  private void closePredecessor(Ballot ballot) {
    BallotView before = ballot.k() == 0
        ? null : views.get(new Ballot(ballot.n(), ballot.proposer(), ballot.k() - 1));
    if (before != null) {
      before.close();
    }
  }

  private void proposed(Ballot ballot, long first, List<Value> values) {
    BallotView view = view(ballot);
    for (int i = 0; i < values.size(); i++) {
      proposed(view, ballot, first + i, values.get(i));
    }
  }

  private void proposed(BallotView view, Ballot ballot, long instance, Value value) {
    Value known = view == null ? null : view.value(instance);
    if (known == value || view != null && known == null && view.forgot(instance)) {
      return;
    }
    if (known == null) {
      for (ProposalWatcher watcher : watchers) {
        watcher.proposed(ballot, instance, value);
      }
      if (view != null) {
        view.propose(instance, value);
      }
    } else if (!known.equals(value)) {
      watchers.forEach(w -> w.twoValues(view, instance, known, value));
    }
  }

  private void answered(NodeId node, RegisterMessage.Reply reply) {
    if (reply instanceof RegisterMessage.Nack
        || reply instanceof RegisterMessage.LeadershipConfirmed) {
      return; // These answers promise nothing about the disk.
    }
    Speaker speaker = stores.of(node, reply.incarnation());
    if (!(reply instanceof RegisterMessage.Promise promise) || promise.firstStore()) {
      speaker.counted();
    }
    if (speaker.speaks(reply.ballot())) {
      left(speaker, reply.ballot());
    }
    if (reply instanceof RegisterMessage.Accepted accepted) {
      voted(speaker, view(accepted.ballot()), accepted.upTo().number());
    } else if (reply instanceof RegisterMessage.BallotStarted) {
      stored(speaker, view(reply.ballot()));
    }
  }

  /** After an answer in a higher ballot, an acceptor does not vote in any lower one. */
  private void left(Speaker speaker, Ballot ballot) {
    for (BallotView view : open) {
      if (view.ballot().before(ballot)) {
        view.leaves(speaker);
      }
    }
    settle();
  }

  private void settle() {
    for (int i = open.size() - 1; i >= 0; i--) {
      if (open.get(i).settled()) {
        settled.add(open.remove(i));
      }
    }
    while (settled.size() > SETTLED) {
      settled.poll().forgetValues();
    }
  }

  /** An acceptor that has stored the 1c has voted for its window. */
  private void stored(Speaker speaker, BallotView view) {
    if (view != null && view.stored(speaker)) {
      watchers.forEach(w -> w.active(view));
    }
    voted(speaker, view, view == null ? 0 : view.phase1c().windowEnd().number());
  }

  private void voted(Speaker speaker, BallotView view, long upTo) {
    if (view == null) {
      return;
    }
    long from = Math.max(view.chosenUpTo() + 1, view.low());
    if (view.voted(speaker, upTo)) {
      for (long i = from; i <= view.chosenUpTo(); i++) {
        choose(view, i);
      }
      chosenUpTo = Math.max(chosenUpTo, view.chosenUpTo());
    }
  }

  private void choose(BallotView view, long instance) {
    Value value = view.value(instance);
    for (ProposalWatcher watcher : watchers) {
      watcher.chosen(view.ballot(), instance, value);
    }
    Chosen known = chosen.get(instance);
    if (value != null && (known == null || view.ballot().before(known.ballot))) {
      chosen.put(instance, new Chosen(view.ballot(), value));
    }
  }

  private record Chosen(Ballot ballot, Value value) {}
}
