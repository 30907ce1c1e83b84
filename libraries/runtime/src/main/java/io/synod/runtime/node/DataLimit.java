package io.synod.runtime.node;

/** Tells the admin port whether the limit of the data has an effect. Each started node does. */
public interface DataLimit {
  /** False until the state machine has answered. Any thread. */
  boolean ignoresDataLimit();
}
