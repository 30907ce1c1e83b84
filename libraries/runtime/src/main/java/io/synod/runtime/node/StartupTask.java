package io.synod.runtime.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.node.NodeCore;
import io.synod.node.store.StoreRefusedException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.loop.LoopTask;
import io.synod.runtime.wiring.AssembledNode;
import io.synod.security.SafeLog;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The first task of the loop: replays the journal, starts to listen, then lets the core take part.
 */
final class StartupTask implements LoopTask {
  /** The receivers of what the transport delivers. */
  record Receivers(Transport.PeerReceiver peers, ClientReceiver clients) {}

  /** Carries the transport's checked exception through the loop. */
  static final class NotListening extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotListening(TransportException why) {
      super(why.getMessage(), why);
    }

    TransportException why() {
      return (TransportException) getCause();
    }
  }

  private static final SafeLog LOG = SafeLog.of(StartupTask.class);

  private final NodeConfig config;
  private final AssembledNode assembled;
  private final NodeCore core;
  private final ProcessOutput output;
  private final Receivers receivers;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  StartupTask(NodeConfig config, AssembledNode assembled, NodeCore core, ProcessOutput output,
      Receivers receivers) {
    this.config = config;
    this.assembled = assembled;
    this.core = core;
    this.output = output;
    this.receivers = receivers;
  }

  CompletableFuture<Void> done() {
    return done;
  }

  @Override
  public void run() throws StorageException {
    Replay replay = new Replay(config, output, core::recover);
    replay.run(assembled.storage().journal());
    refuseWithoutSnapshot(replay.needsSnapshot());
    logMembers();
    try {
      assembled.transport().start(receivers.peers(), receivers.clients());
    } catch (TransportException e) {
      throw new NotListening(e);
    }
    core.addressBook(this::reach);
    core.peers().listensToAll(assembled.transport()::listenToAll);
    core.peers().incompatibilities(assembled.transport()::incompatibility);
    reach(Map.of());
    try {
      core.start(assembled.storage().fresh());
    } catch (StoreRefusedException e) {
      throw new StorageException(e.getMessage(), e);
    }
    LOG.info("[{}] listens on {}, store {}{}", config.node(), assembled.transport().listening(),
        assembled.storage().identity().incarnation(), assembled.storage().fresh() ? " (new)" : "");
    done.complete(null);
  }

  private void refuseWithoutSnapshot(InstanceId needed) throws StorageException {
    InstanceId newest = assembled.storage().snapshots().newest()
        .map(SnapshotInfo::last).orElse(InstanceId.NONE);
    if (newest.before(needed)) {
      throw new StorageException("a snapshot is missing in directory " + config.data() + ": the"
          + " journal there needs the one as of instance " + needed + " or a later one, but "
          + (newest.equals(InstanceId.NONE) ? "there is none" : "the newest is as of " + newest)
          + ". Restore the file (snapshot-….snap); if it is gone, the disk counts as lost: start"
          + " the node with an empty directory, as docs/operations.md says under 'Lost disk'");
    }
  }

  /** The configuration file names only the first members, quorums and mode. */
  private void logMembers() {
    KnownConfigurations eras = core.reconfiguration().eras();
    Configuration active = eras.configurations().get(eras.active());
    if (!eras.active().equals(Era.ZERO) && active != null) {
      LOG.info("[{}] the members are {} (era {}), quorum {}{}, from the log; synod.members in the"
          + " configuration file is used for new clusters only", config.node(), active.ids(),
          eras.active(), active.quorum(),
          active.mode().map(mode -> ", mode " + mode.label()).orElse(""));
    }
  }

  /** The members of the configuration file are used only until the log names others. */
  private void reach(Map<NodeId, PeerAddress> known) {
    assembled.transport().peers(known.isEmpty() ? config.members() : known);
  }
}
