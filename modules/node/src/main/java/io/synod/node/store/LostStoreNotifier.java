package io.synod.node.store;

import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Schedule;
import java.util.Optional;

/**
 * RECOVERED (Deconstructing Paxos, figure 15): a node without stable storage tells all members
 * regularly that an earlier store of its own is lost, as long as a configuration names that store.
 * A named store is lost if the current one is another: a configuration names only stores that
 * existed when it was made, so the current store is newer. Loop thread only.
 */
final class LostStoreNotifier {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private boolean firstStoreLost;

  LostStoreNotifier(NodeContext context, ConfigurationSource configurations) {
    this.context = context;
    this.configurations = configurations;
  }

  /** Checks regularly whether there is a lost store to report. */
  void start() {
    check();
    Schedule.REPORT_LOST_STORE.repeat(context.timers(), this::check);
  }

  private void check() {
    for (Configuration configuration : configurations.eras().configurations().values()) {
      configuration.member(context.self()).flatMap(this::lost)
          .ifPresent(lost -> tell(configuration, lost));
    }
  }

  /** The first store under this id was an earlier one. */
  void firstStoreLost() {
    firstStoreLost = true;
  }

  private Optional<Incarnation> lost(Member self) {
    Incarnation named = self.incarnation();
    boolean gone = named.equals(Incarnation.FIRST_STORE)
        ? firstStoreLost : !named.equals(context.incarnation());
    return gone && self.role().votes() ? Optional.of(named) : Optional.empty();
  }

  /** Also this node, which may lead before its new store has a vote in the active era. */
  private void tell(Configuration configuration, Incarnation lost) {
    configuration.ids().forEach(id -> context.effects().sendNow(id, new StoreLost(lost)));
  }
}
