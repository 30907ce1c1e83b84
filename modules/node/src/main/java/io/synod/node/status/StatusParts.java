package io.synod.node.status;

import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.PassiveAcceptors;
import io.synod.node.peers.Peers;
import io.synod.node.settings.SettingsAgreement;
import io.synod.node.store.StoreChecks;
import io.synod.replication.Replica;
import io.synod.replication.verify.DivergenceChecks;

/** Puts together what a node says about itself and its members. Loop thread only. */
public final class StatusParts {
  private final MemberView members;
  private final Diagnosis diagnosis;
  private final MasterWatch master;

  public StatusParts(ProtocolStack layers, Replica replica, DivergenceChecks checks,
      StoreChecks store, Peers peers, SettingsAgreement settings, PassiveAcceptors passives,
      boolean isInHost) {
    this.members = new MemberView(layers, peers, store, settings, checks, replica);
    StallCauses stallCauses =
        new StallCauses(layers, members, peers.detector(), replica::applied, passives);
    Diagnosis.Sources sources = new Diagnosis.Sources(
        new OwnVote(layers.context(), layers.configurations(), layers.acceptor(), store, members,
            () -> replica.goal().stored(), isInHost),
        peers.disks(), stallCauses, new Backlog(layers.context(), layers.configurations(),
            layers.broadcast(), replica, peers.detector()::hears),
        new Risks(members, new IrreplaceableLeader(members, settings.rules(), isInHost),
            () -> !layers.configurations().decidedByLog()));
    this.diagnosis = new Diagnosis(layers.context(), layers.election(), layers.broadcast(), replica,
        peers.detector(), members, sources);
    this.master = new MasterWatch(layers.context(), layers.configurations(), layers.acceptor(),
        layers.election(), layers.broadcast(), store, members);
  }

  public void start() {
    master.start(diagnosis.concerns());
  }

  public MemberView members() {
    return members;
  }

  public Diagnosis diagnosis() {
    return diagnosis;
  }
}
