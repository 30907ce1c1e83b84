package io.synod.passive;

import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;

/** Values that the tests of this module share. */
public final class Samples {
  private Samples() {}

  /** A value that differs with its tag. */
  public static Value value(int tag) {
    return Value.of(new byte[] {1, (byte) tag});
  }

  /** The first ballot of a node with the number {@code n}. */
  public static Ballot ballot(long n, NodeId proposer) {
    return new Ballot(n, proposer, 0);
  }
}
