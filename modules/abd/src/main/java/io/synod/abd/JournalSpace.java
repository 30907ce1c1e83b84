package io.synod.abd;

/**
 * The disk of a replica. Called on the loop in each turn, so it must not block.
 *
 * @deprecated Only {@link AbdReplica} takes it.
 */
@Deprecated
public interface JournalSpace {
  /** A disk that is never short. */
  JournalSpace UNLIMITED = (outdatedBytes, liveBytes) -> false;

  /** Whether the live records should be written again now, to free the space of outdated ones. */
  boolean isShort(long outdatedBytes, long liveBytes);
}
