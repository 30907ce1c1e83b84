package io.synod.testkit.simulator.network;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.MessageChange;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The current faults of the network. Several faults may cut the same link. */
public final class NetworkFaults {
  private static final long LATE = 3 * EventSimulator.SECOND;
  private static final long OVERTAKEN = 10 * EventSimulator.MILLI;

  private final int nodes;
  private final FaultCounts counts;
  private final int[][] cuts;
  private final long[][] meanDelay;
  private final long[][] bandwidth;
  private final long[][] distance;
  private DelayShape shape = DelayShape.EXPONENTIAL;
  private long usualDelay = 200_000;
  private int burst = 1;
  private double loss;
  private double duplication;
  private double reordering;
  private double stale;
  private double held;
  private boolean lateCopies = true;
  private boolean refusing;
  private MessageChanges changes = new MessageChanges(Map.of());

  public NetworkFaults(int nodes) {
    this(nodes, new FaultCounts());
  }

  public NetworkFaults(int nodes, FaultCounts counts) {
    this.nodes = nodes;
    this.counts = counts;
    this.cuts = new int[nodes][nodes];
    this.meanDelay = new long[nodes][nodes];
    this.bandwidth = new long[nodes][nodes];
    this.distance = new long[nodes][nodes];
    usual(usualDelay);
  }

  int nodes() {
    return nodes;
  }

  FaultCounts counts() {
    return counts;
  }

  /** The mean delay of a healthy link. */
  public void usual(long delay) {
    usualDelay = delay;
    for (long[] row : meanDelay) {
      Arrays.fill(row, delay);
    }
  }

  /** Adds the time between the sites of two nodes to each message. That is no fault. */
  public void distances(SimulatedSites sites) {
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        distance[from][to] = sites.oneWayNanos(from, to);
      }
    }
  }

  public void slow(int from, int to, long delay) {
    meanDelay[from][to] = usualDelay + delay;
  }

  /** Sets the bytes that the link carries in a second; 0 for no limit. */
  public void narrow(int from, int to, long bytesPerSecond) {
    bandwidth[from][to] = bytesPerSecond;
  }

  /** The same for all links. */
  public void narrow(long bytesPerSecond) {
    for (long[] row : bandwidth) {
      Arrays.fill(row, bytesPerSecond);
    }
  }

  long bandwidth(int from, int to) {
    return bandwidth[from][to];
  }

  public void shape(DelayShape newShape) {
    shape = newShape;
  }

  /** Multiplies all delays. */
  public void burst(int factor) {
    burst = factor;
  }

  /** Draws the delay of the next message. */
  long delay(SeededRandom random, int from, int to) {
    return burst * shape.draw(random, meanDelay[from][to]) + distance[from][to];
  }

  public void loss(double chance) {
    loss = chance;
  }

  public void duplication(double chance) {
    duplication = chance;
  }

  public void reordering(double chance) {
    reordering = chance;
  }

  /** How often a copy of an acceptor's answer is kept until a later ballot. */
  public void stale(double chance) {
    stale = chance;
  }

  double stale() {
    return stale;
  }

  /** How often a copy of a message is kept until its receiver restarts. */
  public void held(double chance) {
    held = chance;
  }

  double held() {
    return held;
  }

  /** Whether copies must be kept at all. */
  boolean keepsCopies() {
    return stale > 0 || held > 0;
  }

  /** Whether the next message is lost. */
  boolean loses(SeededRandom random) {
    return counts.happens(FaultKind.LOSS, loss, random);
  }

  /** The delay of a second copy of the next message; negative if there is none. */
  long copyDelay(SeededRandom random) {
    if (!counts.happens(FaultKind.DUPLICATION, duplication, random)) {
      return -1;
    }
    return random.exponential(random.nextBoolean() ? EventSimulator.MILLI : LATE);
  }

  /**
   * The additional delay of the next message, which later ones may overtake; negative if it keeps
   * the order.
   */
  long overtaken(SeededRandom random) {
    return counts.happens(FaultKind.REORDERING, reordering, random)
        ? random.exponential(OVERTAKEN) : -1;
  }

  /** Sets what happens to single messages. */
  void changes(MessageChanges ofMessages) {
    changes = ofMessages;
  }

  /** What happens to the message that is being sent, besides the other faults. */
  Optional<MessageChange> change() {
    return changes.ofLast();
  }

  /** Whether late copies still arrive. */
  boolean lateCopies() {
    return lateCopies;
  }

  /** Discards the messages that earlier faults hold back. */
  public void calm() {
    lateCopies = false;
  }

  public boolean cut(int from, int to) {
    return cuts[from][to] > 0;
  }

  /** Whether crashed nodes, and links that are cut in both directions, refuse connections. */
  public void refusing(boolean refuses) {
    refusing = refuses;
  }

  boolean refusing() {
    return refusing;
  }

  /** Cuts one direction of a link. */
  public void cutLink(int from, int to) {
    if (from != to) {
      cuts[from][to]++;
    }
  }

  /** Cuts both directions. */
  public void cutBoth(int a, int b) {
    cutLink(a, b);
    cutLink(b, a);
  }

  public void cut(LinkSet set) {
    set.links().forEach(link -> cutLink(link.from(), link.to()));
  }

  /** Removes one cut of that direction; the link works again when no fault cuts it any more. */
  public void joinLink(int from, int to) {
    if (cuts[from][to] > 0) {
      cuts[from][to]--;
    }
  }

  public void join(LinkSet set) {
    set.links().forEach(link -> joinLink(link.from(), link.to()));
  }

  /** Ends all faults and restores the usual delays. */
  public void heal() {
    for (int[] row : cuts) {
      Arrays.fill(row, 0);
    }
    usual(usualDelay);
    narrow(0);
    shape = DelayShape.EXPONENTIAL;
    burst = 1;
    loss = 0;
    duplication = 0;
    reordering = 0;
    stale = 0;
    held = 0;
  }
}
