package io.synod.api.model;

import java.util.Objects;

/**
 * A ballot (n, proposer, k), ordered lexicographically. {@code k} counts the consecutive ballots of
 * one leader with the same n. No other node can start a ballot between (n, p, k) and (n, p, k+1),
 * so a leader can move from one to the next without a new phase 1.
 */
public record Ballot(long n, NodeId proposer, int k) implements Comparable<Ballot> {
  /** Lower than every ballot that a process can start; the promise of a new acceptor. */
  public static final Ballot BOTTOM = new Ballot(0, NodeId.of("0"), 0);

  /**
   * The largest n that is accepted from a message. Otherwise one wrong number could use up the
   * counter. 2^53 ballots last 28,000 years at ten thousand a second.
   */
  public static final long MAX_N = 1L << 53;

  /** Refuses numbers out of range. */
  public Ballot {
    Objects.requireNonNull(proposer, "proposer");
    if (n < 0 || n > MAX_N || k < 0) {
      throw new IllegalArgumentException("ballot out of range: n=" + n + " k=" + k);
    }
  }

  /** The first ballot of {@code leader} above this one. */
  public Ballot nextForLeader(NodeId leader) {
    return new Ballot(n + 1, leader, 0);
  }

  /** The next ballot of the same leader, with the same n. */
  public Ballot nextForSameLeader() {
    return new Ballot(n, proposer, k + 1);
  }

  /** Whether this ballot is lower than {@code other}. */
  public boolean before(Ballot other) {
    return compareTo(other) < 0;
  }

  /** Whether both ballots belong to one leader and have the same n. */
  public boolean sameLeader(Ballot other) {
    return n == other.n && proposer.equals(other.proposer);
  }

  /** The higher of two ballots. */
  public static Ballot max(Ballot a, Ballot b) {
    return a.compareTo(b) >= 0 ? a : b;
  }

  /** Written out, because the generated method is slow until the JVM has fully optimized it. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Ballot ballot && k == ballot.k && sameLeader(ballot);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * Long.hashCode(n) + proposer.hashCode()) + k;
  }

  @Override
  public int compareTo(Ballot other) {
    if (n != other.n) {
      return n < other.n ? -1 : 1;
    }
    int byProposer = proposer.compareTo(other.proposer);
    return byProposer != 0 ? byProposer : Integer.compare(k, other.k);
  }

  @Override
  public String toString() {
    return "(" + n + "," + proposer + "," + k + ")";
  }

  /** @deprecated Use {@link #nextForLeader}. */
  @Deprecated
  public Ballot nextFor(NodeId leader) {
    return nextForLeader(leader);
  }

  /** @deprecated Use {@link #nextForSameLeader}. */
  @Deprecated
  public Ballot nextInPlace() {
    return nextForSameLeader();
  }
}
