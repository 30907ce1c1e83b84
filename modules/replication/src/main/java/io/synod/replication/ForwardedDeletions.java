package io.synod.replication;

import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.UserCode;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Call;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;

/**
 * The commands of other nodes that a leader with a full disk takes: those that free space, and
 * those before them in their sessions, because a session has no gaps. The latter are few: the other
 * node has accepted them before it heard of the full disk. Loop thread only.
 */
public final class ForwardedDeletions {
  private static final int MAX_SESSIONS = 1_024;

  private final MachineSide machine;
  /** For each session, the number of its last command that frees space. */
  private final TreeMap<Long, Long> last = new TreeMap<>();

  public ForwardedDeletions(MachineSide machine) {
    this.machine = machine;
  }

  /** Remembers them, because the commands before them may come again in another message. */
  public void findIn(List<byte[]> entries, Runnable then) {
    machine.calls().ask(Call.of("freesSpace()",
        () -> entries.stream().filter(this::freesSpace).toList(), deletions -> {
          if (last.size() > MAX_SESSIONS) {
            last.clear();
          }
          deletions.forEach(
              entry -> last.merge(LogEntry.session(entry), LogEntry.sequence(entry), Math::max));
          then.run();
        }).until(machine.calls().requestDeadline())
        .onFailure(late -> {})); // their sender repeats them
  }

  private boolean freesSpace(byte[] entry) {
    return LogEntry.payload(ByteBuffer.wrap(entry))
        .filter(command -> UserCode.freesSpace(machine.applier().machine(), command)).isPresent();
  }

  /** Whether that entry of a command frees space, or one that waits for it does. */
  public boolean need(byte[] command) {
    return LogEntry.sequence(command) <= last.getOrDefault(LogEntry.session(command), 0L);
  }
}
