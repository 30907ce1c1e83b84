package io.synod.api.effect;

import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import java.util.BitSet;
import java.util.List;

/**
 * A decided value, and what applying it has done. Nobody changes its parts.
 *
 * @param digestBefore the digest of the log before this value
 * @param point its instance, and the digest after it
 * @param commands the indexes of the entries that took effect as commands
 * @param events in the order in which they were emitted
 */
public record AppliedValue(
    long digestBefore, LogPoint point, long timeMillis, Value value, BitSet commands,
    List<Event> events) {
  private static final int OVERHEAD = 200;

  /** An event of the entry at that index. */
  public record Event(int index, byte[] bytes) {
    private static final int OVERHEAD = 48;

    /** Its approximate size in memory, in bytes. */
    public long size() {
      return OVERHEAD + (long) bytes.length;
    }
  }

  /** The instance that decided the value. */
  public InstanceId instance() {
    return point.instance();
  }

  /** The approximate size of the events in memory, in bytes. */
  public long eventBytes() {
    long size = 0;
    for (int i = 0; i < events.size(); i++) {
      size += events.get(i).size();
    }
    return size;
  }

  /** Its approximate size in memory, in bytes. */
  public long size() {
    return OVERHEAD + eventBytes() + value.size();
  }
}
