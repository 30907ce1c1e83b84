package io.synod.testkit.contracts;

import io.synod.api.effect.Timers.Timer;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.testkit.simulator.Variant;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The processes n1 … nn of one variant and their messages, under virtual time. A test can hold
 * messages back, lose them, or deliver them in random order. Records that a process persists are
 * durable at once.
 */
final class LayerTestCluster<N extends LayerNode> {
  static final NodeId N1 = NodeId.of("n1");
  static final NodeId N2 = NodeId.of("n2");
  static final NodeId N3 = NodeId.of("n3");
  static final NodeId N4 = NodeId.of("n4");
  static final long MS = 1_000_000;

  /** The papers limit no delay, so a module may use its timers for this long before each check. */
  static final long PATIENCE_MS = 5_000;
  private static final int MAX_MESSAGES = 200_000;

  private final Variant variant;
  private final Configuration initial;
  private final Map<NodeId, N> nodes = new LinkedHashMap<>();
  private final List<Sent> inFlight = new ArrayList<>();
  private final VirtualTime time = new VirtualTime();
  private Predicate<Sent> held = sent -> false;
  private Predicate<Sent> lost = sent -> false;

  /** A message that was sent and not yet delivered. */
  record Sent(NodeId from, NodeId to, Message message) {
    boolean remote() {
      return !from.equals(to);
    }

    boolean touches(NodeId id) {
      return remote() && (from.equals(id) || to.equals(id));
    }
  }

  /**
   * Starts the initial members and {@code spare} more processes that are not in any configuration
   * yet.
   */
  LayerTestCluster(
      Variant variant, int initialSize, int spare,
      BiFunction<NodeId, LayerTestCluster<?>, N> factory) {
    this.variant = variant;
    List<Member> all = SimulatedElections.initialConfiguration(initialSize + spare).members();
    this.initial = new Configuration(all.subList(0, initialSize), variant.quorum().name());
    all.forEach(member -> nodes.put(member.id(), factory.apply(member.id(), this)));
    nodes.values().forEach(LayerNode::start);
  }

  Variant variant() {
    return variant;
  }

  Configuration initialConfiguration() {
    return initial;
  }

  /** A configuration of these processes. Spare processes are named together with their stores. */
  Configuration members(NodeId... ids) {
    return new Configuration(
        Stream.of(ids).map(this::member).toList(), variant.quorum().name());
  }

  private Member member(NodeId id) {
    return initial.member(id).orElseGet(() -> new Member(
        id, incarnation(id), URI.create("node://" + id + ":1"), Role.ACCEPTOR));
  }

  static Incarnation incarnation(NodeId id) {
    return new Incarnation(Integer.parseInt(id.name().substring(1)));
  }

  N node(NodeId id) {
    return nodes.get(id);
  }

  List<N> all() {
    return List.copyOf(nodes.values());
  }

  long now() {
    return time.now();
  }

  void send(Sent sent) {
    if (nodes.containsKey(sent.to()) && !lost.test(sent)) {
      inFlight.add(sent);
    }
  }

  Timer after(LayerNode node, long delayNanos, Runnable task) {
    int run = node.run();
    return time.after(delayNanos, () -> {
      if (node.run() == run) {
        node.turn(task);
      }
    });
  }

  List<Sent> inFlight() {
    return List.copyOf(inFlight);
  }

  /** Holds back matching messages until the next call. */
  void hold(Predicate<Sent> which) {
    held = which;
  }

  /** Loses matching messages until the next call. */
  void lose(Predicate<Sent> which) {
    lost = which;
    inFlight.removeIf(which);
  }

  /** Delivers all messages again, and holds none back. */
  void heal() {
    hold(sent -> false);
    lose(sent -> false);
  }

  /** Delivers messages in the order of sending until only those that are held back are left. */
  void run() {
    int left = MAX_MESSAGES;
    while (deliverFirst()) {
      if (left-- == 0) {
        throw new AssertionError("the processes do not stop sending messages; undelivered: "
            + inFlight.size());
      }
    }
  }

  private boolean deliverFirst() {
    for (int i = 0; i < inFlight.size(); i++) {
      if (!held.test(inFlight.get(i))) {
        deliver(inFlight.remove(i));
        return true;
      }
    }
    return false;
  }

  private void deliver(Sent sent) {
    nodes.get(sent.to()).hear(sent.from(), sent.message());
  }

  /**
   * Lets time pass and executes all timers that are due; before each, all messages are delivered.
   */
  void pass(long millis) {
    long end = time.now() + millis * MS;
    run();
    while (time.runNext(end)) {
      run();
    }
    time.moveTo(end);
  }

  /** Gives the processes time to do all that they can. */
  void settle() {
    pass(PATIENCE_MS);
  }

  /** Lets time pass until the condition holds, but no longer than {@link #settle}. */
  void settleUntil(BooleanSupplier done) {
    for (long millis = 0; millis < PATIENCE_MS && !done.getAsBoolean(); millis++) {
      pass(1);
    }
  }

  /** Delivers, duplicates or loses one message, or lets time pass, at random. */
  void adversary(Random dice) {
    if (inFlight.isEmpty() || dice.nextInt(30) == 0) {
      long end = time.now() + dice.nextInt(200) * MS;
      while (time.runNext(end)) {
        // Messages stay undelivered in the meantime.
      }
      time.moveTo(end);
      return;
    }
    Collections.swap(inFlight, dice.nextInt(inFlight.size()), inFlight.size() - 1);
    Sent sent = inFlight.remove(inFlight.size() - 1);
    int fate = sent.remote() ? dice.nextInt(20) : 19;
    if (fate == 0) {
      return;
    }
    if (fate == 1) {
      inFlight.add(sent);
    }
    deliver(sent);
  }
}
