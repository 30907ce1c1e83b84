package io.synod.runtime.node.backup;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.node.SurvivorState;
import io.synod.node.settings.NodeSettings;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.security.SafeLog;
import java.nio.file.Path;
import java.util.Optional;

/** Replays the journal of a stopped store, and refuses a state machine unrelated to its writer. */
final class SurvivorReplay {
  private static final SafeLog LOG = SafeLog.of(SurvivorReplay.class);

  private final SurvivorState state;
  /** Empty if only earlier releases have used the store. */
  private Optional<String> writer = Optional.empty();
  private Optional<RuntimeException> failure = Optional.empty();

  private SurvivorReplay(SurvivorState state) {
    this.state = state;
  }

  /** Gives the state all records of the store, which operators know as {@code directory}. */
  static void run(SurvivorState state, NodeConfig config, StateMachine machine, Storage storage,
      Path directory) throws StorageException {
    MachineComparison reader =
        new MachineComparison(machine, config.get(RuntimeSettings.RECOVER_WRITTEN_BY));
    SurvivorReplay replay = new SurvivorReplay(state);
    MessageCodec codec = new KryoCodec();
    storage.journal().replay((position, bytes) -> {
      try {
        replay.recover(codec.decodeRecord(bytes));
      } catch (MessageCodec.MalformedException e) {
        throw new StorageException("the record at position " + position + " of the journal in "
            + directory + " has invalid content: " + e.getMessage(), e);
      }
    });
    if (replay.writer.isPresent()) {
      reader.check(replay.writer.get(), directory)
          .ifPresent(warning -> LOG.warn("[{}] {}", config.node(), warning));
    }
    if (replay.failure.isPresent()) {
      throw replay.failure.get();
    }
  }

  /** Reads on after a failure, because the last name counts, and may explain it. */
  private void recover(DurableRecord record) {
    if (record instanceof DurableRecord.StoredSetting setting
        && setting.key().equals(NodeSettings.MACHINE)) {
      writer = Optional.of(setting.value());
    } else if (failure.isEmpty()) {
      try {
        state.recover(record);
      } catch (RuntimeException e) {
        failure = Optional.of(e);
      }
    }
  }
}
