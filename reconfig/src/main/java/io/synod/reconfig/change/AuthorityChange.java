package io.synod.reconfig.change;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.util.Optional;

/**
 * What a leader does before it proposes an era with another authority. It has the master
 * {@linkplain MasterInspection inspected}. If the master is to take over, it then registers its
 * ballot there, and all members that may lead must see that ballot: so they use the same key. Loop
 * thread only.
 *
 * <p>Only the authority of an era, the log or the master, makes the next one. Four rules keep a
 * new leader from missing an era when the authority changes:
 * <ol>
 * <li>A leader registers before it reads an era that names the master, even one that it has only
 * found in a vote ({@code Proposer.registersFor}). That era may be decided, and an old leader may
 * be asking for its successor.
 * <li>A leader registers before it proposes such an era; if there is no key, it creates a
 * <em>closed</em> one (this class). With rule 1, every ballot that chooses the era is registered.
 * So a leader that hears of the era from the master knows that no higher ballot has chosen it. And
 * a missing key still means a loss.
 * <li>A closed key registers ballots, but makes no era. A node that knows of a decided era that
 * names the master <em>opens</em> it by compare-and-set ({@code KeyCheck.opened}). The key keeps
 * the highest ballot, so a leader that has registered at the closed key keeps older leaders out.
 * <li>The compare-and-set that makes an era which names the log also closes the key
 * ({@code MasterState.isClosed}). A later leader either finds that era, or has registered first,
 * and then the era is not made. The closed key keeps the era for leaders that have missed it.
 * </ol>
 *
 * <p>A crash between two steps leaves a closed key, which has no effect, or an era that the next
 * leader finds. A late request of an old leader fails, because no value of the key comes twice.
 * Deleting the key breaks that, so all members must first have recorded that the cluster has left.
 *
 * <p>A node that only hears that an era is active never continues there in its own ballot, because
 * a higher ballot may have made the era. For the same reason a snapshot has an active era and those
 * that the log has made after it, but none that only the master has told. Linearizable reads follow
 * the authority of the ballot's era.
 *
 * <p>{@code AuthorityTest} visits all states with one acceptor in each era, and finds two values
 * for one instance without rule 1, 3 or 4. {@code synod sim --change-variant} covers larger
 * quorums, snapshots, lost disks and a failing master.
 */
final class AuthorityChange {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final RoundBasedConsensus consensus;
  private final MasterInspection inspection;
  private final Configuration wanted;
  private final Ballot ballot;
  private Step step = new Inspecting();

  /** How far it is. */
  sealed interface Step {}

  /** It waits for the members. */
  record Inspecting() implements Step {}

  /** It waits for the master. */
  record Registering(long deadline) implements Step {}

  /** The era may be proposed. */
  record Ready() implements Step {}

  /** The ballot has ended; the next leader begins again. */
  record Superseded() implements Step {}

  /** The era must not be proposed. */
  record Impossible(String why) implements Step {}

  /** Begins at once, in the current ballot. */
  AuthorityChange(NodeContext context, ConfigurationSource configurations,
      RoundBasedConsensus consensus, MasterInspection inspection, Configuration wanted) {
    this.context = context;
    this.configurations = configurations;
    this.consensus = consensus;
    this.inspection = inspection;
    this.wanted = wanted;
    this.ballot = consensus.ballot().orElseThrow();
    boolean enters = wanted.authority().equals(Optional.of(Authority.MASTER));
    inspect(Ballot.BOTTOM, enters ? this::beginRegistering : () -> step = new Ready());
  }

  Step step() {
    return consensus.ballot().filter(ballot::sameLeader).isPresent()
        ? step : new Superseded();
  }

  private void inspect(Ballot registered, Runnable then) {
    step = new Inspecting();
    inspection.check(wanted, registered, reasons -> {
      if (step instanceof Inspecting && reasons.isEmpty()) {
        then.run();
      } else if (step instanceof Inspecting) {
        step = new Impossible(String.join("; ", reasons));
      }
    });
  }

  private void beginRegistering() {
    step = new Registering(context.clock().nanos() + MasterInspection.GIVE_UP_NANOS);
    register();
  }

  private void register() {
    if (!(step() instanceof Registering registering)) {
      return;
    } else if (context.clock().nanos() - registering.deadline() >= 0) {
      step = new Impossible("the configuration master does not accept a write of the leader");
      return;
    }
    TimerKind.RETRANSMISSION.after(context.timers(), Durations.RESEND, this::register);
    configurations.prepareMaster(ballot, reply -> {
      if (!reply.highest().sameLeader(ballot)) {
        consensus.onBallotSeen(reply.highest()); // of a node that once tried to lead
      } else if (step instanceof Registering) {
        inspect(ballot, () -> step = new Ready());
      }
    });
  }

  /** The change has ended. */
  void stop() {
    step = new Superseded();
  }
}
