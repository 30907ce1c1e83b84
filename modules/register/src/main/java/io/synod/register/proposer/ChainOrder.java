package io.synod.register.proposer;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.LinkWatch;
import io.synod.peers.timing.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Which acceptors a leader puts into its chain, and in which order. One that has missed a value
 * stays out for a time that grows with each failure. It returns at the end of the chain, where it
 * delays no other acceptor, and usually gets its values from another one than before.
 */
final class ChainOrder {
  private static final long FIRST_PAUSE_NANOS = Durations.RESEND_MAX;

  private final NodeContext context;
  private final LinkWatch links;
  private final Map<NodeId, Failure> failures = new TreeMap<>();
  private final List<NodeId> order = new ArrayList<>();

  private record Failure(long atNanos, long pauseNanos) {}

  ChainOrder(NodeContext context) {
    this.context = context;
    this.links = LinkWatch.of(context);
  }

  /** A ballot begins. Passive acceptors cannot send, and auxiliaries may be small machines. */
  void members(Configuration configuration) {
    if (RegisterSettings.usesChain(context.settings())) {
      List<NodeId> able = configuration.members().stream()
          .filter(member -> member.role() == Role.ACCEPTOR).map(Member::id)
          .filter(id -> !id.equals(context.self())).toList();
      order.retainAll(able);
      failures.keySet().retainAll(able);
      order.addAll(able.stream().filter(id -> !order.contains(id)).toList());
    }
  }

  /** The chain of those that are ready; empty if it would save nothing. */
  List<NodeId> of(Predicate<NodeId> isReady) {
    if (order.size() < 2) {
      return List.of();
    }
    List<NodeId> chain =
        order.stream().filter(id -> isReady.test(id) && !pauses(id) && links.canRelay(id)).toList();
    return chain.size() < 2 ? List.of() : chain;
  }

  private boolean pauses(NodeId id) {
    Failure last = failures.get(id);
    return last != null && context.clock().nanos() - last.atNanos() < last.pauseNanos();
  }

  void failed(NodeId id) {
    long now = context.clock().nanos();
    Failure last = failures.get(id);
    boolean isNew = last == null || now - last.atNanos() > 2 * Durations.SELDOM;
    failures.put(id, new Failure(
        now, isNew ? FIRST_PAUSE_NANOS : Math.min(2 * last.pauseNanos(), Durations.SELDOM)));
    order.remove(id);
    order.add(id);
    if (isNew) {
      context.log().info(id + " has not voted for a value that went along the chain: it gets values"
          + " directly for a while");
    }
  }
}
