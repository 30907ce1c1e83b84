package io.synod.node;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.replication.SnapshotPolicy;
import io.synod.retransmission.Schedule;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps an auxiliary process small. While it holds votes, it asks the other members how far their
 * logs are, and deletes the votes that all main acceptors have there. Loop thread only.
 */
final class AuxiliaryVotes {
  private final ProtocolStack layers;
  private final ActiveConfiguration eras;
  private final SnapshotPolicy policy;
  private boolean asking;

  AuxiliaryVotes(ProtocolStack layers, ActiveConfiguration eras, SnapshotPolicy policy) {
    this.layers = layers;
    this.eras = eras;
    this.policy = policy;
  }

  /** Called every second. */
  void check() {
    if (!asking && isNeeded()) {
      asking = true;
      for (Member keeper : keepers()) {
        eras.ask(keeper.id());
        layers.broadcast().reportTo(keeper.id()); // it answers with the active era, if that is new
      }
      Schedule.FORGET_VOTES.next(layers.context().timers(), this::forget);
    }
  }

  private boolean isNeeded() {
    return layers.acceptor().hasVotes()
        && layers.configurations().activeConfiguration().isAuxiliary(layers.context().self())
        && !layers.configurations().learners().contains(layers.context().self());
  }

  private void forget() {
    asking = false;
    InstanceId everywhere = keepers().stream().map(this::logOf).min(InstanceId::compareTo)
        .orElse(InstanceId.NONE);
    if (isNeeded() && layers.acceptor().forgetVotesUpTo(everywhere)) {
      policy.compact();
    }
    check();
  }

  /** The main acceptors of the active era and of later ones. */
  private List<Member> keepers() {
    Era active = layers.configurations().active();
    return new TreeMap<>(layers.configurations().eras().configurations()).tailMap(active).values()
        .stream().flatMap(configuration -> configuration.members().stream())
        .filter(member -> member.role() == Role.ACCEPTOR).distinct().toList();
  }

  private InstanceId logOf(Member keeper) {
    return layers.broadcast().progressOf(keeper.id())
        .filter(report -> report.active().equals(layers.configurations().active()))
        .map(NodeProgress::decided).orElse(InstanceId.NONE);
  }
}
