package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.Signal;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.Optional;

/**
 * A request for a change, at the leader. Checks that a quorum and the node that received the
 * request still answer, and tells that node the outcome.
 */
final class RemoteRequest implements ChangeRequest {
  /** The time between two requests to a quorum, or to the node that received the request. */
  private static final long CONFIRM_NANOS = Durations.RESEND_MAX;
  /** After this time without an answer, the quorum or that node counts as not answering. */
  private static final long SILENT_NANOS = 2 * CONFIRM_NANOS;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final ReconfigurationCoordinator coordinator;
  private final NodeId requester;
  private final long number;
  private final long begunAt;
  private Optional<ChangeOutcome> outcome = Optional.empty();
  private long askedAt;
  /** The time of the last request that a quorum has answered; null before the first one. */
  private Long confirmedAt;
  private boolean confirming;
  private boolean wanted;
  private long readyAt;

  RemoteRequest(NodeContext context, ConfigurationSource configurations,
      TotalOrderBroadcast broadcast, ReconfigurationCoordinator coordinator, NodeId requester,
      long number) {
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.coordinator = coordinator;
    this.requester = requester;
    this.number = number;
    this.begunAt = context.clock().nanos();
    this.askedAt = begunAt;
    this.readyAt = askedAt - Durations.RESEND;
  }

  @Override
  public boolean comesFrom(NodeId node) {
    return requester.equals(node);
  }

  @Override
  public String waitsFor() {
    long now = context.clock().nanos();
    if (configurations.decidedByLog()) {
      confirm(now);
      if (confirmedAt == null || now - confirmedAt > SILENT_NANOS) {
        return now - begunAt < CONFIRM_NANOS
            ? "asking the acceptors whether " + context.self() + " still leads"
            : noQuorum(context);
      }
    }
    return now - askedAt <= SILENT_NANOS ? ""
        : requester + ", which received the request, does not answer the leader " + context.self();
  }

  /**
   * How many nanoseconds a change or its plan waits for an answer. A passive acceptor answers after
   * the access that is under way, which may wait for a slow store, or until a lease expires.
   */
  static long patience(Configuration present) {
    return present.passive().isEmpty() ? 3 * CONFIRM_NANOS : FailureDetector.GONE_NANOS;
  }

  static String noQuorum(NodeContext leader) {
    return "no quorum of the acceptors answers the leader " + leader.self();
  }

  private void confirm(long now) {
    if (confirming || confirmedAt != null && now - confirmedAt < CONFIRM_NANOS) {
      return;
    }
    confirming = true;
    broadcast.readIndex(index -> {
      confirming = false;
      if (index >= 0) {
        confirmedAt = now;
        continueChange();
      }
    });
  }

  @Override
  public boolean isWanted() {
    long now = context.clock().nanos();
    if (!wanted && now - readyAt >= Durations.RESEND) {
      readyAt = now;
      context.effects().sendNow(requester, new ChangeSignal(number, Signal.READY));
    }
    return wanted;
  }

  /** The node that received the request has said that the change may be proposed. */
  void stillWanted() {
    wanted = true;
    continueChange();
  }

  /** In a later step, so that the coordinator is never called while it is running. */
  private void continueChange() {
    TimerKind.DEADLINE.after(context.timers(), 0, coordinator::onProgress);
  }

  @Override
  public void done(ChangeOutcome what) {
    outcome = Optional.of(what);
    tellProgress("");
  }

  /** The requester sees the reason, and repeats the request. */
  @Override
  public void postponed(String why) {
    tellProgress(why);
    outcome = Optional.of(new ChangeOutcome.NotLeader(Optional.of(context.self())));
  }

  /** The request has arrived again. If it is done, the outcome may have been lost. */
  void repeated() {
    askedAt = context.clock().nanos();
    if (isDone()) {
      tellProgress("");
    }
  }

  void tellProgress(String step) {
    context.effects().sendNow(requester, new ReconfigurationProgress(number, step, outcome));
  }

  boolean isDone() {
    return outcome.isPresent();
  }

  boolean isLeftToNextLeader() {
    return isDone() && outcome.get() instanceof ChangeOutcome.NotLeader;
  }
}
