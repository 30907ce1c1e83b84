package io.synod.api.broadcast;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import java.util.List;
import java.util.function.Consumer;

/**
 * The decided values that a node can read from its own journal while it runs. Ask only for decided
 * instances after the snapshot of the state machine: the journal also has votes that were not
 * chosen. Loop thread only. The default methods describe an empty journal.
 */
public interface JournaledLog {
  /** For a journal that cannot be read, or that has no votes. */
  JournaledLog NONE = new JournaledLog() {};

  /** Whether the value of that instance can be read, and so all decided ones after it. */
  default boolean has(InstanceId instance) {
    return false;
  }

  /** About how large the journal is from that instance on. */
  default long bytesFrom(InstanceId instance) {
    return 0;
  }

  /**
   * Reads consecutive values on another thread: at least one, and more up to about {@code
   * maxBytes}. The list is empty if the first one is gone; {@link #has} then says so, too.
   *
   * @param upTo the last instance that may be read; it is decided now
   * @param then runs on the loop
   */
  default void read(InstanceId from, InstanceId upTo, int maxBytes, Consumer<List<Value>> then) {
    then.accept(List.of());
  }

  /** The receiver of a node that may have such a journal. */
  interface Owner extends TotalOrderBroadcast.Receiver {
    /** Always the same object. */
    JournaledLog journal();

    /** The replay has passed this value, which will be delivered after the start. */
    void preview(InstanceId instance, Value value);
  }
}
