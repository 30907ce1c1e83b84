package io.synod.node.finding;

import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import java.util.List;

/**
 * A problem or a warning of the {@code Diagnosis}.
 *
 * @param over what the log says when the finding has ended; empty for nothing
 * @param graceNanos how long the finding must last before it is logged
 */
public record Finding(Kind kind, String text, String over, long graceNanos) {
  /** Elections and restarts are shorter than this. */
  public static final long GRACE_NANOS = Durations.ELECTION + Schedule.WATCH_NODE.nanos();

  /** The kinds of findings. */
  public enum Kind {
    NOT_A_MEMBER(""),
    REMOVED(""),
    NEW_CLUSTER("this node has its vote now: it has met the other initial members"),
    NO_VOTE("this node has its vote"),
    BEHIND("this node has caught up"),
    OTHER_CLUSTER("a quorum belongs to the cluster of this node again"),
    LOGS_DIFFER("a quorum has the same log again"),
    NO_LEADER("there is a leader again"),
    NO_QUORUM("a quorum answers again"),
    NO_PROGRESS("the service makes progress again"),
    /** The heap or the disk of this node is full. */
    NO_SPACE("this node has space for commands again"),
    CLUSTER_FULL("the members have space for commands again"),
    /** A problem from {@link Concerns}. */
    CONTRIBUTED(""),
    WARNING("");

    private final String over;

    Kind(String over) {
      this.over = over;
    }
  }

  public Finding(Kind kind, String text) {
    this(kind, text, kind.over, GRACE_NANOS);
  }

  /** Equal for the same finding at different times, when its text may differ. */
  String key() {
    return kind + over;
  }

  /** Whether there is no leader, or no quorum for it. */
  public boolean isOutage() {
    return kind == Kind.NO_LEADER || kind == Kind.NO_QUORUM;
  }

  public Finding loggedAfter(long nanos) {
    return new Finding(kind, text, over, nanos);
  }

  /** The same finding, with further reasons. */
  public Finding also(List<String> reasons) {
    return reasons.isEmpty() ? this : new Finding(kind,
        text + (text.endsWith(".") ? "" : ".") + " Also: " + String.join("; ", reasons), over,
        graceNanos);
  }
}
