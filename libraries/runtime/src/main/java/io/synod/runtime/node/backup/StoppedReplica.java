package io.synod.runtime.node.backup;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Vote;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.node.SurvivorState;
import io.synod.node.Survivors;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.io.ReadOnlyEnvironment;
import io.synod.runtime.wiring.ReplicaFactory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** A replica of a stopped host, over a temporary copy of its store. One thread; blocks. */
public final class StoppedReplica implements AutoCloseable {
  private final Storage storage;
  private final ReadOnlyEnvironment environment;
  private final ProtocolStack layers;
  private final SurvivorState state;
  private boolean closed;

  /** Reads the journal, and owns the store from now on. {@code directory} is for messages. */
  public StoppedReplica(NodeConfig config, ReplicaFactory factory, StateMachine machine,
      Storage storage, Path directory) throws StorageException {
    this.storage = storage;
    this.environment = new ReadOnlyEnvironment(machine, NewClusterFounder::verified);
    try {
      this.layers = factory.reading(config, environment, storage);
      this.state = new SurvivorState(layers);
      state.belongsToGroup();
      SurvivorReplay.run(state, config, machine, storage, directory);
    } catch (StorageException | RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /** Its decided log and its votes are not applied yet. */
  public SurvivorState state() {
    return state;
  }

  /** Asks {@link Survivors#haveAllChosen} with the plugins of this replica. */
  public boolean haveAllChosen(Survivors survivors) {
    return survivors.haveAllChosen(layers.quorums(), layers.configurations()::decidedByLog);
  }

  /** A backup of its decided log and these votes. Closing the stream closes this replica. */
  public InputStream backup(List<Vote> votes, Function<InstanceId, StoredHeader> header)
      throws IOException {
    InstanceId last = state.replay(votes).last();
    return new FilterInputStream(
        header.apply(last).pack(environment.whole(last, state::snapshot))) {
      @Override
      public void close() throws IOException {
        try {
          super.close();
        } finally {
          StoppedReplica.this.close();
        }
      }
    };
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      environment.close();
      storage.close();
    }
  }
}
