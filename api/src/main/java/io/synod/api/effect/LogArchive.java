package io.synod.api.effect;

import io.synod.api.model.InstanceId;
import java.util.List;
import java.util.function.Consumer;

/**
 * The applied log on disk, for peers that are behind and for consumers. No node needs it for its
 * own restart. Loop thread only; another thread does the work, and callbacks run on the loop. The
 * defaults keep nothing.
 */
public interface LogArchive {
  /** Keeps nothing. */
  LogArchive NONE = new LogArchive() {};

  /** Its oldest instance; after {@link #last} if it is empty. */
  default InstanceId first() {
    return InstanceId.NONE.next();
  }

  /** Its newest instance. */
  default InstanceId last() {
    return InstanceId.NONE;
  }

  /** Whether it has that instance, and so all up to {@link #last}. */
  default boolean has(InstanceId instance) {
    return !instance.before(first()) && !last().before(instance);
  }

  /**
   * Adds a value. If that does not follow {@link #last}, all earlier ones are deleted. Blocks only
   * while the disk is far behind.
   */
  default void append(AppliedValue applied) {}

  /**
   * Reads consecutive values: at least one, and more up to about {@code maxBytes}. The list is
   * empty if the first one is gone; {@link #has} then says so, too.
   */
  default void read(InstanceId from, int maxBytes, Consumer<List<AppliedValue>> then) {
    then.accept(List.of());
  }

  /** Makes all values so far durable, and then calls back. */
  default void sync(Runnable then) {
    then.run();
  }

  /** Later values stay also beyond the limit of its size, unless the disk is almost full. */
  default void keepAfter(InstanceId needless) {}
}
