package io.synod.node;

import io.synod.replication.apply.TokenFloor;

/** For a host: where the fencing tokens of a log begin that takes the place of another. */
public final class SuccessorTokens {
  private SuccessorTokens() {}

  /** As {@link TokenFloor#at}. */
  public static long at(long wallMillis) {
    return TokenFloor.at(wallMillis);
  }

  /** As {@link TokenFloor#above}. The log of a master depends on this rule. */
  public static long above(long reached, long byClock) {
    return TokenFloor.above(reached, byClock);
  }
}
