package io.synod.host.replica;

import io.synod.api.node.Health;
import io.synod.host.directory.Wire;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * How a replica is.
 *
 * @param health that of its node. The problem may also be why it has stopped, or what it has left
 *     undone when it fell asleep. The warning may also say why its group does not reach its new
 *     shape
 * @param ownProblem whether the problem is one of this replica, and not of its group. Only its own
 *     host knows that
 * @param unchecked whether only the record of an unloaded replica says that it is ready
 */
public record ReplicaReport(
    State state, boolean resting, Health health, boolean ownProblem, boolean unchecked) {
  public static final ReplicaReport WAITING = new ReplicaReport(State.WAITING, true, Health.GOOD);
  public static final ReplicaReport STARTING =
      new ReplicaReport(State.LEADERLESS, false, Health.failing("it is starting"));
  private static final int MAX_TEXT = 1_000;
  /** The message has room for one text. */
  private static final String WARNING = "warning: ";
  /** The text of an unchecked replica. It goes as WAITING, which no release counts as a voter. */
  private static final String UNCHECKED = "unchecked: ";

  /** WAITING is before the start. An auxiliary counts as FOLLOWING. */
  public enum State { WAITING, LEADERLESS, FOLLOWING, LEADING, STOPPED }

  public ReplicaReport {
    health = new Health(health.problem().map(ReplicaReport::shortened),
        health.warning().map(ReplicaReport::shortened));
  }

  public ReplicaReport(State state, boolean resting, Health health) {
    this(state, resting, health, state == State.STOPPED);
  }

  public ReplicaReport(State state, boolean resting, Health health, boolean ownProblem) {
    this(state, resting, health, ownProblem, false);
  }

  /** A problem says more. */
  public ReplicaReport asUnchecked() {
    return health.isReady() && state != State.WAITING
        ? new ReplicaReport(state, resting, Health.GOOD, false, true) : this;
  }

  private static String shortened(String text) {
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : text;
  }

  public static ReplicaReport stopped(String why) {
    return new ReplicaReport(State.STOPPED, true, Health.failing(why));
  }

  /** Whether it has a problem that it no longer tries to solve. */
  public boolean hasGivenUp() {
    return resting && !health.isReady();
  }

  /** The problem, or else the warning; empty without both. */
  public String text() {
    return health.problem().or(health::warning).orElse("");
  }

  /** The same with another {@link #text}, if it has one. */
  public ReplicaReport saying(String text) {
    return new ReplicaReport(state, resting,
        new Health(health.problem().map(own -> text), health.warning().map(own -> text)));
  }

  /** Together with the health of its machine. */
  public ReplicaReport and(Health machine) {
    return machine.equals(Health.GOOD) ? this
        : new ReplicaReport(state, resting, health.and(machine), ownProblem);
  }

  public boolean hasLeader() {
    return state == State.FOLLOWING || state == State.LEADING;
  }

  public void writeTo(DataOutputStream out) throws IOException {
    Wire.constant(unchecked ? State.WAITING : state, out);
    out.writeBoolean(resting);
    out.writeUTF(unchecked ? UNCHECKED + state
        : health.problem().or(() -> health.warning().map(WARNING::concat)).orElse(""));
  }

  public static ReplicaReport readFrom(DataInputStream in) throws IOException {
    State state = Wire.constant(in, State.class);
    boolean resting = in.readBoolean();
    String text = in.readUTF();
    if (state == State.WAITING && text.startsWith(UNCHECKED)) {
      return new ReplicaReport(State.valueOf(text.substring(UNCHECKED.length())), resting,
          Health.GOOD).asUnchecked();
    } else if (text.startsWith(WARNING)) {
      return new ReplicaReport(state, resting,
          new Health(Optional.empty(), Optional.of(text.substring(WARNING.length()))));
    } else if (state == State.LEADERLESS && text.isEmpty()) { // earlier releases give no reason
      return new ReplicaReport(state, resting, Health.failing("it knows no leader"));
    }
    return new ReplicaReport(state, resting, text.isEmpty() ? Health.GOOD : Health.failing(text));
  }
}
