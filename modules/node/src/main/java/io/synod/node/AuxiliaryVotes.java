package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.replication.SnapshotPolicy;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps an auxiliary process small. While it holds votes, it asks the other members how far their
 * logs are, and deletes the votes that all main acceptors have there. Loop thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class AuxiliaryVotes {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration eras;
  private final SnapshotPolicy policy;
  private boolean asking;

  AuxiliaryVotes(NodeContext context, ConfigurationSource configurations, LocalAcceptor acceptor,
      TotalOrderBroadcast broadcast, ActiveConfiguration eras, SnapshotPolicy policy) {
    this.context = context;
    this.configurations = configurations;
    this.acceptor = acceptor;
    this.broadcast = broadcast;
    this.eras = eras;
    this.policy = policy;
  }

  /** Called every second. */
  void check() {
    if (!asking && isNeeded()) {
      asking = true;
      for (Member keeper : keepers()) {
        eras.ask(keeper.id());
        broadcast.reportTo(keeper.id()); // it answers with the active era, if that is new
      }
      Schedule.FORGET_VOTES.next(context.timers(), this::forget);
    }
  }

  private boolean isNeeded() {
    return acceptor.hasVotes()
        && configurations.activeConfiguration().isAuxiliary(context.self())
        && !configurations.learners().contains(context.self());
  }

  private void forget() {
    asking = false;
    InstanceId everywhere = keepers().stream().map(this::logOf).min(InstanceId::compareTo)
        .orElse(InstanceId.NONE);
    // Later answers count the deleted votes as decided, so a checkpoint must precede them.
    if (isNeeded() && policy.mayCompact() && acceptor.forgetVotesUpTo(everywhere)) {
      policy.compact();
    }
    check();
  }

  /** The main acceptors of the active era and of later ones. */
  private List<Member> keepers() {
    Era active = configurations.active();
    return new TreeMap<>(configurations.eras().configurations()).tailMap(active).values()
        .stream().flatMap(configuration -> configuration.members().stream())
        .filter(member -> member.role() == Role.ACCEPTOR).distinct().toList();
  }

  private InstanceId logOf(Member keeper) {
    return broadcast.progressOf(keeper.id())
        .filter(report -> report.active().equals(configurations.active()))
        .map(NodeProgress::decided).orElse(InstanceId.NONE);
  }
}
