package io.synod.host;

import io.synod.host.replica.Condition;
import io.synod.node.leader.Probation;
import io.synod.peers.timing.Durations;
import java.util.Optional;

/** What another host has said about itself, and whether it has been well for long enough. */
final class PeerCondition {
  /** A host that has failed gets no leaders back for this time. */
  private static final long STEADY_NANOS = Durations.PATIENCE;

  /** A heap may be short only while its host has the leaders, so each relapse doubles the wait. */
  private final Probation probation = new Probation(STEADY_NANOS);
  private Optional<Bulletin> bulletin = Optional.empty();
  private int beatsSinceBulletin;
  private Condition current = Condition.GOOD;
  private boolean hasBeenSick;
  /** Negative for the time that it has been steady. */
  private long untilSteady;

  void onBulletin(Bulletin latest) {
    bulletin = Optional.of(latest);
    beatsSinceBulletin = 0;
  }

  /** Returns whether the condition has changed. A host that is well sends no more bulletins. */
  boolean onHeartbeat(int run) {
    if (++beatsSinceBulletin > HostPeers.BEATS_PER_TIMEOUT) {
      bulletin = Optional.empty();
    }
    Condition before = current;
    current = bulletin.filter(last -> last.run() == run).map(Bulletin::condition)
        .orElse(Condition.GOOD);
    if (current.isSick()) {
      if (hasBeenSick && isSteady()) {
        probation.lost(-untilSteady);
      }
      hasBeenSick = true;
      untilSteady = probation.nanos();
    }
    return !current.equals(before);
  }

  void returned() {
    untilSteady = STEADY_NANOS;
  }

  void passed(long nanos) {
    untilSteady -= current.isSick() ? 0 : nanos;
  }

  boolean isSteady() {
    return untilSteady <= 0;
  }

  boolean isRecovering() {
    return hasBeenSick && !isSteady();
  }

  Condition current() {
    return current;
  }
}
