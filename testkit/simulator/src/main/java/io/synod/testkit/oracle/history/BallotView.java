package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.history.AcceptorStores.Speaker;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One ballot according to its 1c, 2a's and 2b's: what it proposed, what it has chosen and what it
 * can still choose. An acceptor that has answered in a higher ballot does not vote in this one any
 * more, so its last 2b is final.
 */
public final class BallotView {
  /** No limit: the ballot may still choose values that it has not proposed yet. */
  public static final long UNBOUNDED = Long.MAX_VALUE;
  private static final int VALUES = 1 << 16;

  private final Phase1c phase1c;
  private final QuorumSystem quorum;
  private final List<Member> acceptors;
  private final long[] reached;
  private final boolean[] over;
  private final long[] possible;
  private final Set<NodeId> stored = new TreeSet<>();
  private final BoundedHistory<Value> values = new BoundedHistory<>(VALUES);
  private long forgottenTo;
  private long lastProposed;
  private long chosenUpTo;
  private long choosableUpTo = UNBOUNDED;
  private boolean active;
  private boolean closed;

  BallotView(Phase1c phase1c, QuorumSystem quorum, AcceptorStores stores) {
    this.phase1c = phase1c;
    this.quorum = quorum;
    this.acceptors = phase1c.configuration().members().stream()
        .filter(member -> member.role().votes()).toList();
    this.reached = new long[acceptors.size()];
    this.over = new boolean[acceptors.size()];
    this.possible = new long[acceptors.size()];
    for (int i = 0; i < over.length; i++) {
      over[i] = stores.over(acceptors.get(i), phase1c.ballot());
    }
    bound();
  }

  public Phase1c phase1c() {
    return phase1c;
  }

  public Ballot ballot() {
    return phase1c.ballot();
  }

  public long low() {
    return phase1c.firstUndecided().number();
  }

  public boolean inWindow(long instance) {
    return instance >= low() && instance <= phase1c.windowEnd().number();
  }

  /** The only safe value that the 1c names for that instance; null if every value is safe. */
  public Value safe(long instance) {
    return inWindow(instance) ? phase1c.safeValues().get((int) (instance - low())) : null;
  }

  /** The value proposed at that instance; null if there is none, or if it is too long ago. */
  public Value value(long instance) {
    return values.get(instance);
  }

  /** Whether a proposal at that instance would be so old that its value was forgotten. */
  boolean forgot(long instance) {
    return instance <= Math.max(forgottenTo, lastProposed - VALUES);
  }

  public long lastProposed() {
    return lastProposed;
  }

  void propose(long instance, Value value) {
    values.put(instance, value);
    lastProposed = Math.max(lastProposed, instance);
  }

  /** Everything from the 1c's {@code low} to this instance is chosen. */
  public long chosenUpTo() {
    return chosenUpTo;
  }

  /** The ballot cannot choose anything above this instance. */
  public long choosableUpTo() {
    return closed ? Math.min(choosableUpTo, lastProposed) : choosableUpTo;
  }

  /** Whether the ballot can choose nothing more than it has already chosen. */
  boolean settled() {
    return choosableUpTo() <= Math.max(chosenUpTo, low() - 1);
  }

  /**
   * Notes that the leader has continued with its next ballot and proposes nothing more
   * here.
   */
  void close() {
    closed = true;
  }

  public boolean closed() {
    return closed;
  }

  /** Notes a 2b; returns true if it makes more values chosen. */
  boolean voted(Speaker acceptor, long upTo) {
    int index = index(acceptor);
    if (index < 0 || upTo <= reached[index]) {
      return false;
    }
    reached[index] = upTo;
    long before = chosenUpTo;
    chosenUpTo = Math.max(chosenUpTo, quorum.quorumWatermark(reached));
    return before < chosenUpTo;
  }

  /**
   * Notes that the acceptor has answered in a higher ballot, and so does not vote here any more.
   */
  void leaves(Speaker acceptor) {
    int index = index(acceptor);
    if (index >= 0 && !over[index]) {
      over[index] = true;
      bound();
    }
  }

  private void bound() {
    for (int i = 0; i < possible.length; i++) {
      possible[i] = over[i] ? reached[i] : UNBOUNDED;
    }
    choosableUpTo = quorum.quorumWatermark(possible);
  }

  /** Notes that an acceptor has stored the 1c; returns true if this makes the era active. */
  boolean stored(Speaker acceptor) {
    boolean counts = index(acceptor) >= 0 && stored.add(acceptor.node());
    boolean makes = counts && !active && quorum.isWriteQuorum(stored);
    active |= makes;
    return makes;
  }

  /** Whether a write quorum has stored the 1c. */
  boolean active() {
    return active;
  }

  /** Deletes the values, which no oracle needs any more. */
  void forgetValues() {
    forgottenTo = lastProposed;
    values.clear();
  }

  private int index(Speaker acceptor) {
    for (int i = 0; i < acceptors.size(); i++) {
      if (acceptor.countsFor(acceptors.get(i))) {
        return i;
      }
    }
    return -1;
  }
}
