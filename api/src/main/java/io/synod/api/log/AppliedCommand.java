package io.synod.api.log;

import io.synod.api.MayGrow;
import java.util.List;

/**
 * A command that took effect; the same at every replica. The arrays must not be changed. Later
 * releases may add components.
 *
 * @param position from here the log continues with the next command
 * @param timeMillis the log time, in milliseconds since 1970
 * @param events what the state machine has emitted while it applied the command, in that order
 */
@MayGrow
public record AppliedCommand(
    Position position, long timeMillis, byte[] command, List<byte[]> events) {
  private static final int OVERHEAD = 48;
  private static final int EVENT_OVERHEAD = 8;

  /** Copies the list. */
  public AppliedCommand {
    events = List.copyOf(events);
  }

  /** The bytes that it counts in an answer: its content, 48 more, and 8 for each event. */
  public long size() {
    long size = OVERHEAD + (long) command.length;
    for (int i = 0; i < events.size(); i++) {
      size += EVENT_OVERHEAD + events.get(i).length;
    }
    return size;
  }
}
