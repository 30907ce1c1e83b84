package io.synod.server.kv;

import io.synod.runtime.node.BackupHeader;
import io.synod.runtime.node.Partition;
import java.util.Optional;
import java.util.function.Consumer;

/** The keys that a {@link KeyValueMachine} may hold. */
public interface KeyRange {
  /** As {@link Partition#part}. */
  String name();

  /**
   * Why a backup does not belong here; empty if it does.
   *
   * @param keys gives each key and each leased resource of the backup to its argument
   */
  Optional<String> refusal(BackupHeader backup, Consumer<Consumer<byte[]>> keys);
}
