package io.synod.serving.space;

/** What the process allows to wait at one node, besides the node's own limits. Any thread. */
public interface QueueSpace {
  /** For a node that has its process for itself. */
  QueueSpace ALL = bytes -> true;

  /** Whether so many more bytes may wait. If so, they are counted. */
  boolean take(long bytes);

  /** Bytes that were taken wait no more. */
  default void release(long bytes) {}

  /** So many bytes wait now, whatever was taken. */
  default void holds(long bytes) {}
}
