package io.synod.host.replica;

import io.synod.host.directory.Wire;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * How a replica is.
 *
 * @param problem why it has stopped, or rests although it cannot serve. While it is awake, why the
 *     group does not reach its new shape. Otherwise empty
 */
public record ReplicaReport(State state, boolean resting, String problem) {
  public static final ReplicaReport WAITING = new ReplicaReport(State.WAITING, true, "");
  public static final ReplicaReport STARTING = new ReplicaReport(State.LEADERLESS, false, "");
  private static final int MAX_PROBLEM = 1_000;

  /** WAITING is before the start. An auxiliary counts as FOLLOWING. */
  public enum State { WAITING, LEADERLESS, FOLLOWING, LEADING, STOPPED }

  public ReplicaReport {
    problem = problem.length() > MAX_PROBLEM ? problem.substring(0, MAX_PROBLEM) + "…" : problem;
  }

  public static ReplicaReport stopped(String why) {
    return new ReplicaReport(State.STOPPED, true, why);
  }

  public boolean works() {
    return problem.isEmpty() || !resting;
  }

  public boolean hasLeader() {
    return state == State.FOLLOWING || state == State.LEADING;
  }

  public void writeTo(DataOutputStream out) throws IOException {
    Wire.constant(state, out);
    out.writeBoolean(resting);
    out.writeUTF(problem);
  }

  public static ReplicaReport readFrom(DataInputStream in) throws IOException {
    return new ReplicaReport(Wire.constant(in, State.class), in.readBoolean(), in.readUTF());
  }
}
