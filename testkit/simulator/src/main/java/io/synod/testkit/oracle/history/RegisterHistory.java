package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.register.Phase1Outcome;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The operations that were called on the registers, and those that have committed. The oracles of
 * the register share this ghost state. It reports no violations. One register contains all
 * instances: a 1c and the writes after it are a write(k, ·) for each of their instances.
 */
public final class RegisterHistory implements Observer {
  private static final int BALLOTS = 1024;
  private static final int VALUES = 1 << 14;

  private final TreeMap<Ballot, Written> written = new TreeMap<>();
  private Ballot forgotten = Ballot.BOTTOM;
  private Ballot invoked = Ballot.BOTTOM;
  private Ballot committed = Ballot.BOTTOM;
  private final TreeMap<Era, Ballot> committedWrites = new TreeMap<>();

  /** The highest ballot in which an operation was called. */
  public Ballot invoked() {
    return invoked;
  }

  /** The highest ballot in which an operation has committed. */
  public Ballot committed() {
    return committed;
  }

  /** The highest ballot in which a write has committed in that era or an earlier one. */
  public Ballot committedWrite(Era upTo) {
    return committedWrites.headMap(upTo, true).values().stream()
        .reduce(Ballot.BOTTOM, Ballot::max);
  }

  /** Whether the writes of that ballot may have been forgotten. */
  public boolean forgot(Ballot ballot) {
    return !forgotten.before(ballot);
  }

  /** The writes of that ballot, or null. */
  public Written written(Ballot ballot) {
    return written.get(ballot);
  }

  /** The writes of lower ballots, the highest ballot first. */
  public NavigableMap<Ballot, Written> below(Ballot ballot) {
    return written.headMap(ballot, false).descendingMap();
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.WriteInvoked write) {
      invoked = Ballot.max(invoked, write.ballot());
      Written here = written.computeIfAbsent(write.ballot(), ballot -> new Written(write.era()));
      here.add(write.first().number(), write.values());
      if (written.size() > BALLOTS) {
        forgotten = written.pollFirstEntry().getKey();
      }
    } else if (event instanceof LayerEvent.WriteCommitted done) {
      committed = Ballot.max(committed, done.ballot());
      Written here = written.get(done.ballot());
      if (here != null) {
        here.committed = Math.max(here.committed, done.upTo().number());
        committedWrites.merge(here.era, done.ballot(), Ballot::max);
      }
    } else if (event instanceof LayerEvent.ReadInvoked read) {
      invoked = Ballot.max(invoked, read.ballot());
    } else if (event instanceof LayerEvent.ReadReturned read
        && read.outcome() instanceof Phase1Outcome.Committed done) {
      committed = Ballot.max(committed, done.ballot());
    }
  }

  /** The writes of one ballot. */
  public static final class Written {
    private final BoundedHistory<Value> values = new BoundedHistory<>(VALUES);
    private final Era era;
    private long first = Long.MAX_VALUE;
    private long last;
    private long committed;

    private Written(Era era) {
      this.era = era;
    }

    private void add(long from, List<Value> run) {
      for (int i = 0; i < run.size(); i++) {
        values.put(from + i, run.get(i));
      }
      first = Math.min(first, from);
      last = Math.max(last, from + run.size() - 1);
    }

    public long first() {
      return first;
    }

    public long last() {
      return last;
    }

    /** All instances from the first one up to this one have committed. */
    public long committed() {
      return committed;
    }

    /** The value written at that instance; null if there is none or it is too old. */
    public Value value(InstanceId instance) {
      return values.get(instance.number());
    }

    /** Whether a write at that instance may have been forgotten. */
    public boolean forgot(InstanceId instance) {
      return instance.number() <= last - VALUES;
    }
  }
}
