package io.synod.testkit.oracle.history;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.reconfig.master.MasterState;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.history.Reconfigurations.Made;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The eras that the log has made, the active ones, and the answers of acceptors to new leaders.
 * Several oracles share this ghost state of reconfiguration. It reports no violations.
 */
public final class ConfigurationHistory implements Observer, ProposalWatcher {
  private static final int LEADERS = 64;
  private static final int BALLOTS = 1024;

  private final BallotHistory ledger;
  private final Reconfigurations reconfigurations;
  private final Map<Era, TreeMap<Long, Made>> chosen = new TreeMap<>();
  private final Map<Era, Ballot> activeBy = new TreeMap<>();
  private final TreeMap<Ballot, Map<NodeId, Promise>> promises = new TreeMap<>();
  /** If a master keeps the configurations: the eras that it has made. */
  private final Map<Era, Chosen> byMaster = new TreeMap<>();
  private final TreeSet<Ballot> registered = new TreeSet<>();
  /** Ballots whose leader has read from acceptors. */
  private final TreeSet<Ballot> read = new TreeSet<>();

  private boolean beganWithMaster;

  public ConfigurationHistory(BallotHistory ledger, Reconfigurations reconfigurations) {
    this.ledger = ledger;
    this.reconfigurations = reconfigurations;
    ledger.watch(this);
  }

  public BallotHistory ballots() {
    return ledger;
  }

  /**
   * The first Reconfigure for that era that is chosen together with everything before it, or the
   * change by which the master has made the era; null if there is none.
   */
  public Chosen made(Era era) {
    if (byMaster.containsKey(era)) {
      return byMaster.get(era);
    }
    TreeMap<Long, Made> candidates = chosen.get(era);
    if (candidates == null || candidates.firstKey() > ledger.chosenUpTo()) {
      return null;
    }
    return new Chosen(candidates.firstKey(), candidates.firstEntry().getValue(), null);
  }

  /** The ballots that are registered at the master; empty without a master. */
  public TreeSet<Ballot> registered() {
    return registered;
  }

  /** Whether a master is the authority of that era. */
  public boolean isFollowedByMaster(Era era) {
    return Optional.ofNullable(made(era)).flatMap(made -> made.made().configuration().authority())
        .map(Authority.MASTER::equals).orElse(beganWithMaster);
  }

  /** Whether the log has chosen a Reconfigure for that era, and the master has made it. */
  public boolean isMadeTwice(Era era) {
    return byMaster.containsKey(era) && chosen.containsKey(era);
  }

  /** The era that a value makes. */
  public Optional<Made> madeBy(Value value) {
    return value != null && value.kind() == Value.Kind.RECONFIGURE
        ? reconfigurations.madeBy(value) : Optional.empty();
  }

  /** The active eras, each with the lowest ballot that made it active. */
  public Map<Era, Ballot> active() {
    return activeBy;
  }

  /** The 1b's sent to the leader of that ballot, in this ballot or in an earlier one in place. */
  public Collection<Promise> promises(Ballot ballot) {
    return promises.getOrDefault(leading(ballot), Map.of()).values();
  }

  /** Whether a read quorum has sent such 1b's that satisfy {@code which}. */
  public boolean readQuorum(Ballot ballot, Configuration configuration, Predicate<Promise> which) {
    Set<NodeId> answered = new TreeSet<>();
    promises.getOrDefault(leading(ballot), Map.of()).forEach((node, promise) -> {
      Optional<Member> member = configuration.member(node);
      if (member.isPresent() && which.test(promise)
          && ledger.stores().of(node, promise.incarnation()).countsFor(member.get())) {
        answered.add(node);
      }
    });
    return ledger.quorum(ballot, configuration).isReadQuorum(answered);
  }

  /**
   * The 1c that this one replaces in a hand-over: in a lower era, or in the same one if the leader
   * has not read; null if the leader has read before.
   */
  public BallotView handedOver(BallotView view) {
    Ballot ballot = view.ballot();
    BallotView before = ballot.k() == 0 ? null
        : ledger.view(new Ballot(ballot.n(), ballot.proposer(), ballot.k() - 1));
    if (before == null) {
      return null;
    }
    boolean laterEra = before.phase1c().era().compareTo(view.phase1c().era()) < 0;
    return laterEra || !read.contains(ballot) ? before : null;
  }

  private static Ballot leading(Ballot ballot) {
    return ballot.k() == 0 ? ballot : new Ballot(ballot.n(), ballot.proposer(), 0);
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    said(from.node(), message);
  }

  @Override
  public void passiveSaid(NodeId passive, NodeRun to, Message message) {
    said(passive, message);
  }

  private void said(NodeId from, Message message) {
    if (message instanceof Promise promise) {
      read.add(promise.ballot());
      if (read.size() > BALLOTS) {
        read.pollFirst();
      }
      promises.computeIfAbsent(leading(promise.ballot()), ballot -> new LinkedHashMap<>())
          .put(from, promise);
      if (promises.size() > LEADERS) {
        promises.pollFirstEntry();
      }
    }
  }

  @Override
  public void chosen(Ballot ballot, long instance, Value value) {
    madeBy(value).ifPresent(made ->
        chosen.computeIfAbsent(made.era(), era -> new TreeMap<>()).put(instance, made));
  }

  @Override
  public void active(BallotView view) {
    activeBy.merge(
        view.phase1c().era(), view.ballot(), (a, b) -> a.before(b) ? a : b);
  }

  @Override
  public void master(MasterState state) {
    beganWithMaster |= Optional.ofNullable(
        state.eras().configurations().get(state.eras().latestDecided()))
        .filter(last -> last.authority().isEmpty()).isPresent();
    registered.add(state.highest());
    if (registered.size() > BALLOTS) {
      registered.pollFirst();
    }
    state.eras().configurations().forEach((era, configuration) -> {
      // A key that is opened begins with eras that the log has made.
      if (!era.equals(Era.ZERO) && !chosen.containsKey(era)) {
        byMaster.putIfAbsent(era, new Chosen(0, new Made(era, configuration), state.highest()));
      }
    });
  }

  /**
   * A chosen Reconfigure.
   *
   * @param madeIn the ballot in which the master has made the era; null if the log has made it
   */
  public record Chosen(long instance, Made made, Ballot madeIn) {
    public boolean inLog() {
      return madeIn == null;
    }

    /** Whether the new leader of {@code view} must have found it. */
    public boolean shows(BallotView view) {
      return inLog() ? instance < view.low() : madeIn.before(view.ballot());
    }

    public String where() {
      return inLog() ? "instance " + instance : "the master in ballot " + madeIn;
    }
  }
}
