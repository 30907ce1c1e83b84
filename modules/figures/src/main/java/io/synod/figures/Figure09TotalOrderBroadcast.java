package io.synod.figures;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Figure 9: a modular crash-stop variant of Paxos, which is total order broadcast. Line numbers are
 * those of the figure. In production: {@code io.synod.broadcast.PipelinedBroadcast},
 * {@code PrepareRetry}, {@code Learner} and {@code CatchUpClient}.
 *
 * <p>Two lines are read as the text of the paper explains them: a batch that has waited is
 * delivered like any other (line 13), without messages that were delivered before.
 */
public class Figure09TotalOrderBroadcast implements Receiver {
  /** (DECISION, K, msgSet) and (UPDATE, K, msgSet). */
  record Batch(int number, SortedSet<String> msgSet) {}

  /** What a process sends to its leader. */
  record Undelivered(SortedSet<String> msgSet) {}

  /** "Consensus messages are added to the consensus box." */
  record Box(int batch, Object message) {}

  final Channels channels;
  private final Function<Channels, Consensus> newConsensus;
  private final IntSupplier leader;
  private final Consumer<String> deliver;
  final SortedSet<String> received = new TreeSet<>(); // 3
  final SortedMap<Integer, SortedSet<String>> delivered = new TreeMap<>();
  final SortedMap<Integer, SortedSet<String>> awaiting = new TreeMap<>(); // 4
  private final SortedMap<Integer, Consensus> consensus = new TreeMap<>();
  private final SortedSet<Integer> active = new TreeSet<>();
  int current = 1; // K
  int nextBatch = 1;

  /** One process; {@code leader} is its leader election, {@code deliver} gets the messages. */
  public Figure09TotalOrderBroadcast(
      Channels channels, Function<Channels, Consensus> newConsensus, IntSupplier leader,
      Consumer<String> deliver) { // 1, 2
    this.channels = channels;
    this.newConsensus = newConsensus;
    this.leader = leader;
    this.deliver = deliver;
  }

  /** Forgets everything: figures 13 and 16 do so when a process recovers. */
  final void initialise() { // 2
    received.clear();
    delivered.clear();
    awaiting.clear();
    active.clear();
    current = 1;
    nextBatch = 1;
  }

  /** TO-Broadcast(m). */
  public void broadcast(String m) { // 5
    if (received.add(m)) { // 6
      launch();
    }
  }

  private SortedSet<String> undelivered(SortedSet<String> from) {
    SortedSet<String> rest = new TreeSet<>(from);
    delivered.values().forEach(rest::removeAll);
    return rest;
  }

  private void deliver(SortedSet<String> msgSet) { // 7
    SortedSet<String> batch = undelivered(msgSet); // 8
    delivered.put(nextBatch, batch);
    store();
    batch.forEach(deliver); // 9, 10
    nextBatch++; // 11
    if (awaiting.containsKey(nextBatch)) { // 12
      deliver(awaiting.get(nextBatch)); // 13, 14
    }
  }

  /** Figure 13 stores what is delivered. */
  void store() {}

  /** The body of the loop: once for each change of Received, and when the leader has changed. */
  public void launch() { // 15
    if (undelivered(received).isEmpty()) { // 16
      return;
    }
    while (awaiting.containsKey(current + 1) || delivered.containsKey(current + 1)) { // 17
      current++; // 18
    }
    SortedSet<String> rest = undelivered(received); // 21
    if (leader.getAsInt() == channels.self()) { // 22
      while (active.contains(current)) { // 23
        current++; // 24
      }
      active.add(current);
      propose(current, channels.self(), rest); // 25
      current++;
    } else {
      channels.send(leader.getAsInt(), new Undelivered(rest)); // 27
    }
  }

  /** Goes on until consensus commits. */
  void propose(int batch, int round, SortedSet<String> msgSet) { // 28
    if (active.contains(batch) && leader.getAsInt() == channels.self()) { // 30, 31
      consensus(batch).propose(round, msgSet, (commit, v) -> { // 32
        if (!commit) {
          propose(batch, round + channels.n(), msgSet); // 34
        } else if (active.contains(batch)) {
          // The values of this consensus are sets of messages.
          @SuppressWarnings("unchecked")
          SortedSet<String> decided = (SortedSet<String>) v;
          channels.sendToAll(new Batch(batch, decided)); // 33, 35
          committed(batch);
        }
      });
    }
  }

  /** Figure 22 asks this consensus whether the next one may be fast. */
  void committed(int batch) {}

  final Consensus consensus(int batch) { // 29
    return consensus.computeIfAbsent(
        batch, added -> newConsensus.apply(channels.wrapping(m -> new Box(batch, m))));
  }

  @Override
  public void receive(int from, Object message) { // 36
    if (message instanceof Batch batch) { // 37
      active.remove(batch.number()); // 38
      if (batch.number() == nextBatch) { // 39
        deliver(batch.msgSet()); // 45
      } else {
        update(from, batch);
      }
    } else if (message instanceof Undelivered some) {
      if (received.addAll(some.msgSet())) { // 47
        launch();
      }
    } else if (message instanceof Box box) {
      consensus(box.batch()).receive(from, box.message());
    }
  }

  /** The sender is behind, or ahead. */
  private void update(int from, Batch batch) {
    int first = nextBatch - 1;
    if (batch.number() < nextBatch) { // 40
      first = batch.number() + 1;
    } else {
      awaiting.put(batch.number(), batch.msgSet()); // 43
    }
    for (int number = first; number < nextBatch && from != channels.self(); number++) { // 41, 43
      channels.send(from, new Batch(number, delivered.getOrDefault(number, new TreeSet<>())));
    }
  }
}
