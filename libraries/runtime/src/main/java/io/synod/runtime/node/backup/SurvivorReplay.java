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
import io.synod.runtime.node.io.HiddenMethods;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Replays the journal of a stopped store, and refuses a state machine that did not write it. */
final class SurvivorReplay {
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
    String reader = new HiddenMethods(machine).innermost();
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
    String former = config.get(RuntimeSettings.RECOVER_WRITTEN_BY);
    String written = replay.writer.orElse(reader);
    if (!names(reader + "," + former).containsAll(names(written))) {
      throw new StorageException("nothing was written, because the store in " + directory
          + " belongs to the state machine " + written + ", not to " + reader + ": use that class"
          + " (on the command line with --machine); if it was only renamed, set "
          + RuntimeSettings.RECOVER_WRITTEN_BY.key() + "=" + written);
    } else if (replay.failure.isPresent()) {
      throw replay.failure.get();
    }
  }

  private static List<String> names(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).toList();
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
