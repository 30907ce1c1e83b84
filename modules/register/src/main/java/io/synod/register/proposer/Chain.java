package io.synod.register.proposer;

import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.LinkWatch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The 2a's of one ballot that are under way along a chain. Each acceptor votes to the leader, so
 * the first one without a vote shows how far a 2a has come, and only that one can be late.
 */
final class Chain {
  private final NodeContext context;
  private final ChainOrder order;
  private final Map<NodeId, AcceptorProgress> acceptors;
  /** In the order of instances. */
  private final ArrayDeque<Relay> underWay = new ArrayDeque<>();

  private static final class Relay {
    private final InstanceId last;
    private List<NodeId> route;
    /** How many acceptors at the start of the route have voted. */
    private int reached;
    /** When it was sent, or {@code reached} has grown. */
    private long movedNanos;
    private long firstHopNanos;

    Relay(InstanceId last, List<NodeId> route, long now) {
      this.last = last;
      this.route = route;
      this.movedNanos = now;
    }

    List<NodeId> awaited() {
      return route.subList(reached, route.size());
    }
  }

  Chain(NodeContext context, ChainOrder order, Map<NodeId, AcceptorProgress> acceptors) {
    this.context = context;
    this.order = order;
    this.acceptors = acceptors;
  }

  /** The chain for values that these acceptors need next; empty if there is none. */
  List<NodeId> route(Predicate<AcceptorProgress> isReady) {
    return order.of(id -> isReady.test(acceptors.get(id)));
  }

  void send(Accept accept, List<NodeId> route) {
    List<NodeId> onward = route.subList(1, route.size());
    context.effects().sendNow(route.get(0), new RelayedAccept(accept, onward));
    // So that a slow fsync of a large value leads to a probe instead of a copy.
    onward.forEach(id -> LinkWatch.of(context).sent(id, accept));
    route.forEach(id -> acceptors.get(id).onSent(accept.last()));
    underWay.add(new Relay(accept.last(), route, context.clock().nanos()));
  }

  /** An acceptor has voted. */
  void advance() {
    if (!underWay.isEmpty()) {
      underWay.forEach(this::advance);
      underWay.removeIf(relay -> relay.reached == relay.route.size());
    }
  }

  private void advance(Relay relay) {
    while (relay.reached < relay.route.size() && !lacks(relay.route.get(relay.reached), relay)) {
      long now = context.clock().nanos();
      if (relay.reached++ == 0) {
        relay.firstHopNanos = now - relay.movedNanos;
      }
      relay.movedNanos = now;
    }
  }

  private boolean lacks(NodeId acceptor, Relay relay) {
    return acceptors.get(acceptor).acked().before(relay.last);
  }

  /**
   * Whether the next 2a for that acceptor may still come from another one. The leader cannot probe
   * the links between others, so it expects them to be about as fast as its own.
   */
  boolean isOnItsWayTo(NodeId acceptor) {
    for (Relay relay : underWay) {
      int place = relay.route.indexOf(acceptor);
      if (place >= 0 && lacks(acceptor, relay)) {
        return place > relay.reached || place > 0 && context.clock().nanos() - relay.movedNanos
            < context.settings().nanos(RegisterSettings.RESEND) + 2 * relay.firstHopNanos;
      }
    }
    return false;
  }

  /**
   * Whether an acceptor has joined behind a 2a that is still under way. It got that value directly,
   * and would fetch it again if it had to wait for the chain to tell it the decision.
   */
  boolean holdsUpDecisions() {
    for (Relay relay : underWay) {
      if (!relay.route.containsAll(underWay.getLast().route)) {
        return true;
      }
    }
    return false;
  }

  /** That acceptor is late or suspected. What should have passed it is sent again, directly. */
  void breakAt(NodeId acceptor) {
    Set<NodeId> cutOff = new TreeSet<>();
    for (Relay relay : underWay) {
      List<NodeId> awaited = relay.awaited();
      if (awaited.contains(acceptor) && lacks(acceptor, relay)) {
        awaited.subList(awaited.indexOf(acceptor), awaited.size()).stream()
            .filter(id -> lacks(id, relay)).forEach(cutOff::add);
        relay.route = relay.route.subList(0, relay.route.indexOf(acceptor));
      }
    }
    if (cutOff.remove(acceptor)) {
      order.failed(acceptor);
      cutOff.forEach(id -> acceptors.get(id).sendAgain());
      advance();
    }
  }
}
