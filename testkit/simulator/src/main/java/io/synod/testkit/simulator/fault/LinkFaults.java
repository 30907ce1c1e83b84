package io.synod.testkit.simulator.fault;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Injects faults of links: slow ones, unstable ones, and partitions in many patterns. */
public final class LinkFaults implements FaultInjector {
  private static final PartitionPattern[] PLAIN = {
    PartitionPattern.HALVES, PartitionPattern.ISOLATED, PartitionPattern.BRIDGE};
  private static final long LASTS = 2 * EventSimulator.SECOND;
  /** In bytes a second. */
  private static final long NARROWEST = 20_000;
  public static final long WIDEST = 250_000;
  /** About the default election time-out. */
  private static final long FLAP = 300 * EventSimulator.MILLI;

  private final FaultContext context;
  private final NetworkFaults network;
  private final SeededRandom random;
  private long partitions;

  LinkFaults(FaultContext context, NetworkFaults network) {
    this.context = context;
    this.network = network;
    this.random = context.random();
  }

  /** How often links were cut. */
  long partitions() {
    return partitions;
  }

  @Override
  public void start(FaultKind kind) {
    switch (kind) {
      case SLOW_LINKS -> context.every(3 * EventSimulator.SECOND, this::slowLink);
      case NARROW_LINKS -> context.every(4 * EventSimulator.SECOND, this::narrowLinks);
      case PARTITION -> context.every(4 * EventSimulator.SECOND, this::partition);
      case ONE_WAY -> context.every(4 * EventSimulator.SECOND, this::oneWay);
      case QUORUM_LOSS -> context.every(5 * EventSimulator.SECOND, this::quorumLoss);
      case CONSTRAINED_ELECTION ->
          context.every(5 * EventSimulator.SECOND, this::constrainedElection);
      case CHAINED -> context.every(5 * EventSimulator.SECOND, this::chained);
      case SWIZZLE -> context.every(5 * EventSimulator.SECOND, this::swizzle);
      case FLAPPING -> context.every(5 * EventSimulator.SECOND, this::flapping);
      default -> { }
    }
  }

  private void slowLink() {
    context.count(FaultKind.SLOW_LINKS);
    int from = context.anyIndex();
    int to = context.anyIndex();
    network.slow(from, to, random.exponential(50 * EventSimulator.MILLI));
    context.later(random.exponential(LASTS), () -> network.slow(from, to, 0));
  }

  /** Both directions of one link, or of all links of one node. */
  private void narrowLinks() {
    context.count(FaultKind.NARROW_LINKS);
    int node = context.anyIndex();
    int only = random.nextBoolean() ? context.anyIndex() : -1;
    narrow(node, only, random.nextLong(NARROWEST, WIDEST));
    context.later(random.exponential(LASTS), () -> narrow(node, only, 0));
  }

  private void narrow(int node, int only, long bytesPerSecond) {
    for (int other = 0; other < context.size(); other++) {
      if (only < 0 || other == only) {
        network.narrow(node, other, bytesPerSecond);
        network.narrow(other, node, bytesPerSecond);
      }
    }
  }

  private void partition() {
    int pivot = context.anyIndex();
    cut(FaultKind.PARTITION, context.siteOf(pivot).map(this::around)
        .orElseGet(() -> PLAIN[random.nextInt(PLAIN.length)].links(pivot, context.size())));
  }

  private LinkSet around(List<Integer> site) {
    LinkSet links = new LinkSet();
    IntStream.range(0, context.size()).filter(other -> !site.contains(other))
        .forEach(other -> site.forEach(inside -> links.addBoth(inside, other)));
    return links;
  }

  private void oneWay() {
    int pivot = context.anyIndex();
    boolean deaf = random.nextBoolean();
    boolean all = random.nextBoolean();
    int only = context.anyIndex();
    LinkSet links = new LinkSet();
    for (int i = 0; i < context.size(); i++) {
      if (all || i == only) {
        links.add(deaf ? i : pivot, deaf ? pivot : i);
      }
    }
    cut(FaultKind.ONE_WAY, links);
  }

  private void cut(FaultKind kind, LinkSet links) {
    context.count(kind);
    partitions++;
    network.cut(links);
    context.later(random.exponential(LASTS), () -> network.join(links));
  }

  private void quorumLoss() {
    aimed(FaultKind.QUORUM_LOSS, PartitionPattern.QUORUM_LOSS, context.leaderIndex());
  }

  private void chained() {
    aimed(FaultKind.CHAINED, PartitionPattern.CHAINED, context.leaderIndex());
  }

  private void aimed(FaultKind kind, PartitionPattern pattern, int leader) {
    cut(kind, pattern.links(leader, context.size()));
  }

  /** First only the hub loses the link to the leader, so that it lacks the newest entries. */
  private void constrainedElection() {
    int leader = context.leaderIndex();
    LinkSet lagging = new LinkSet();
    lagging.add(leader, PartitionPattern.hub(leader, context.size()));
    network.cut(lagging);
    context.later(random.exponential(100 * EventSimulator.MILLI), () -> {
      network.join(lagging);
      aimed(FaultKind.CONSTRAINED_ELECTION, PartitionPattern.CONSTRAINED_ELECTION, leader);
    });
  }

  private void swizzle() {
    context.count(FaultKind.SWIZZLE);
    partitions++;
    List<LinkSet> links = new ArrayList<>();
    int victims = 1 + random.nextInt((context.size() + 1) / 2);
    int first = context.anyIndex();
    for (int v = 0; v < victims; v++) {
      for (int other = 0; other < context.size(); other++) {
        links.add(new LinkSet().addBoth((first + v) % context.size(), other));
      }
    }
    long allCut = oneByOne(random.shuffled(links), 0, network::cut);
    oneByOne(random.shuffled(links), allCut, network::join);
  }

  /** Returns the time of the last change. */
  private long oneByOne(List<LinkSet> links, long from, Consumer<LinkSet> act) {
    long at = from;
    for (LinkSet link : links) {
      at += random.exponential(100 * EventSimulator.MILLI);
      context.later(at, () -> act.accept(link));
    }
    return at;
  }

  private void flapping() {
    context.count(FaultKind.FLAPPING);
    LinkSet link = new LinkSet().addBoth(context.leaderIndex(), context.anyIndex());
    flap(link, 2 + random.nextInt(10));
  }

  private void flap(LinkSet link, int left) {
    network.cut(link);
    context.later(flapNanos(), () -> {
      network.join(link);
      if (left > 0) {
        context.later(flapNanos(), () -> flap(link, left - 1));
      }
    });
  }

  private long flapNanos() {
    return FLAP / 2 + random.nextLong(FLAP);
  }
}
