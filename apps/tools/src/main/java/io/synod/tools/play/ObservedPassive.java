package io.synod.tools.play;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Passive acceptors that tell the board what is written, and that a cut-off node cannot reach. */
record ObservedPassive(Plugins.Passive inner, ObservedNodes nodes) implements Plugins.Passive {
  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public List<Setting<?>> settings() {
    return inner.settings();
  }

  @Override
  public Optional<String> validationError(URI address) {
    return inner.validationError(address);
  }

  @Override
  public String place(URI address) {
    return inner.place(address);
  }

  @Override
  public boolean keepsNotes() {
    return inner.keepsNotes();
  }

  @Override
  public PassiveAcceptorStore open(
      URI address, Plugins.PassiveClient use, MessageCodec codec, Settings settings)
      throws StorageException {
    return new Store(inner.open(address, use, codec, settings), use.process(), use.member(), nodes);
  }

  @Override
  public PassiveAcceptorStore open(URI address, Plugins.PassiveClient use, MessageCodec codec,
      Settings settings, Executor threads) throws StorageException {
    return new Store(
        inner.open(address, use, codec, settings, threads), use.process(), use.member(), nodes);
  }

  private record Store(
      PassiveAcceptorStore inner, NodeId process, NodeId acceptor, ObservedNodes nodes)
      implements PassiveAcceptorStore {
    @Override
    public Incarnation incarnation() {
      return inner.incarnation();
    }

    @Override
    public List<DurableRecord> own() throws StorageException {
      return inner.own();
    }

    @Override
    public MergedBlocks writeThenRead(BlockUpdate update) throws StorageException {
      if (nodes.disturbances().isCutOff(process)) {
        throw new StorageException(process + " is cut off and cannot reach " + acceptor);
      }
      MergedBlocks seen = inner.writeThenRead(update);
      if (!update.ballot().before(seen.promised())) {
        update.records().forEach(record -> nodes.board().stored(acceptor, record));
        if (update.votesFrom().isPresent()) {
          nodes.board().reported(acceptor, update.ballot());
        }
      }
      return seen;
    }

    @Override
    public void prepareWrites() throws StorageException {
      inner.prepareWrites();
    }

    @Override
    public Optional<ClusterId> claim(ClusterId cluster) throws StorageException {
      return inner.claim(cluster);
    }

    @Override
    public Optional<ProcessNote> note() {
      return inner.note();
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
