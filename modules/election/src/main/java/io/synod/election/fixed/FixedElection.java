package io.synod.election.fixed;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.ElectionMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import java.util.Optional;
import java.util.function.Consumer;

/** The election of {@link FixedPlugin}: the leader follows from the configuration alone. */
final class FixedElection implements WeakLeaderElection {
  private final NodeContext context;
  private final NodeId named;
  private Configuration members;
  private Consumer<Optional<NodeId>> listener = leader -> {};
  private Optional<NodeId> leader = Optional.empty();
  private boolean eligible = true;
  private boolean started;

  FixedElection(NodeContext context, NodeId named) {
    this.context = context;
    this.named = named;
    this.members = context.initialConfiguration();
  }

  @Override
  public Optional<NodeId> leader() {
    return leader;
  }

  @Override
  public void onChange(Consumer<Optional<NodeId>> newListener) {
    listener = newListener;
  }

  @Override
  public void start(long epoch) {
    started = true;
    update();
  }

  @Override
  public void eligible(boolean mayLead) {
    eligible = mayLead;
    update();
  }

  @Override
  public void members(Configuration configuration) {
    members = configuration;
    update();
  }

  private void update() {
    Optional<NodeId> first = members.mayLead(named) ? Optional.of(named)
        : members.ids().stream().filter(members::mayLead).findFirst();
    Optional<NodeId> next = first.filter(id -> eligible || !id.equals(context.self()));
    if (started && !next.equals(leader)) {
      context.log().info(next.map(id -> "the leader is " + id + ", as configured")
          .orElse("no leader: the configured one is not a member that may lead"));
      leader = next;
      listener.accept(next);
    }
  }

  @Override
  public void onMessage(NodeId from, ElectionMessage message) {
    // There is no election; a peer that sends this has another setting.
  }

  @Override
  public void onHeartbeat(NodeId from) {
    // It does not matter which peers run.
  }

  @Override
  public void transferTo(NodeId successor) {
    context.log().info("the leader is configured, so " + successor + " cannot take over");
  }

  @Override
  public void onDeposed() {
    // This node stays the leader and tries again with a higher ballot.
  }
}
