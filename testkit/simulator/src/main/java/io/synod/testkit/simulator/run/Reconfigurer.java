package io.synod.testkit.simulator.run;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.quorum.MajorityPlugin;
import io.synod.quorum.ToleratedFailures;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.PossibleConfigurations;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.quorum.RandomQuorums;
import io.synod.testkit.simulator.quorum.RandomSites;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Changes members, quorums, mode and authority repeatedly, as drawn from the seed, to any size that
 * tolerates a failure, also during faults.
 */
final class Reconfigurer {
  private static final long PACE = 3 * EventSimulator.SECOND;
  private static final String ALL = "all";
  private static final int FEWEST_DISKS = 3;
  private static final double LEARNERS = 0.2;
  private static final double MODE_CHANGES = 0.4;

  private final EventSimulator simulator;
  private final SeededRandom random;
  private final SeededRandom modes;
  private final SeededRandom kinds;
  private final SeededRandom systems;
  private final SeededRandom learners;
  private final SeededRandom authorities;
  private final SeededRandom places;
  private final SimulatedSites sites;
  private final boolean changesVariant;
  private final boolean changesModes;
  private final Variant variant;
  private final List<SimulatedNode> nodes;
  private final Configuration initial;
  private final PossibleConfigurations eras;
  private final ViolationReporter reporter;
  private boolean stopped;
  private long changes;

  Reconfigurer(
      EventSimulator simulator, Variant variant, List<SimulatedNode> nodes,
      PossibleConfigurations eras, ViolationReporter reporter, boolean changesVariant) {
    this.authorities = simulator.stream("authorities");
    this.places = simulator.stream("sites");
    this.sites = SimulatedSites.of(variant);
    this.changesVariant = changesVariant;
    this.simulator = simulator;
    this.random = simulator.stream("reconfigurer");
    this.modes = simulator.stream("modes");
    this.kinds = simulator.stream("kinds");
    this.systems = simulator.stream("quorum systems");
    this.learners = simulator.stream("learners");
    this.changesModes = modes.nextBoolean();
    this.variant = variant;
    this.nodes = nodes;
    this.initial = eras.of(Era.ZERO);
    this.eras = eras;
    this.reporter = reporter;
  }

  void start() {
    simulator.after(EventSimulator.SECOND + random.exponential(PACE), this::act);
  }

  /** Makes no more changes. */
  void stop() {
    stopped = true;
  }

  /** The members that keep a replica, in the highest era that a running node knows to be active. */
  List<SimulatedNode> members() {
    List<NodeId> ids = current().learners();
    return nodes.stream().filter(node -> ids.contains(node.id())).toList();
  }

  /** Whether the current store of that node votes, and all running nodes know that. */
  boolean votes(NodeId id) {
    Configuration configuration = current();
    boolean known = nodes.stream().filter(SimulatedNode::up).allMatch(node ->
        node.eras().configurations().get(node.eras().active()).equals(configuration));
    return known && nodes.stream().anyMatch(node -> node.id().equals(id) && node.up()
        && configuration.votes(id, node.disk().incarnation(), false));
  }

  /** The configuration of the highest era that a running node knows to be active. */
  Configuration current() {
    KnownConfigurations highest = highest();
    return highest.configurations().get(highest.active());
  }

  private KnownConfigurations highest() {
    KnownConfigurations highest = KnownConfigurations.initial(initial);
    for (SimulatedNode node : nodes) {
      KnownConfigurations known = node.up() ? node.eras() : highest;
      highest = known.active().compareTo(highest.active()) > 0 ? known : highest;
    }
    return highest;
  }

  /** How many changes have taken effect. */
  long changes() {
    return changes;
  }

  private void act() {
    if (stopped) {
      return;
    }
    request();
    // Many requests for another variant are refused while the master has faults.
    simulator.after(random.exponential(changesVariant ? PACE / 3 : PACE), this::act);
  }

  /** Asks a running node for one change. */
  void request() {
    List<SimulatedNode> up = nodes.stream().filter(SimulatedNode::up).toList();
    Change drawn = drawn();
    UnaryOperator<Configuration> wanted = changesVariant ? withAuthority(drawn) : drawn::applyTo;
    if (!up.isEmpty()) {
      SimulatedNode asked = up.get(random.nextInt(up.size()));
      new NamedChange(drawn.text(), wanted, eras, reporter)
          .ask(asked, Optional.empty(), this::done);
    }
  }

  /**
   * Most changes name the other authority, half of them with the same members. The log could not
   * replace a failed one of the quorums {@code all}, nor of two acceptors.
   */
  private UnaryOperator<Configuration> withAuthority(Change drawn) {
    boolean other = authorities.nextInt(3) > 0;
    boolean alone = other && authorities.nextBoolean();
    return before -> {
      Authority authority = before.authority().orElse(VariantTraits.of(variant).authority());
      boolean master = (authority == Authority.MASTER) != other;
      Configuration after =
          alone && before.acceptors().size() > 2 ? before : drawn.applyTo(before);
      if (other) {
        after = master ? after.authority(Authority.MASTER).quorum(ALL).mode(ConsensusMode.FAST)
            : after.authority(Authority.LOG);
      }
      after = !master && after.quorum().equals(ALL) ? after.quorum(MajorityPlugin.NAME) : after;
      if (!VariantTraits.of(variant).tolerance(after).tolerates(
          Set.of(after.acceptors().get(0)))) {
        throw new IllegalArgumentException("it would not tolerate a failure");
      }
      return after;
    };
  }

  private void done(ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.Active) {
      changes++;
    }
  }

  private Change drawn() {
    List<NodeId> outside = new ArrayList<>(ClusterBuilder.ids(nodes.size()));
    outside.removeAll(current().ids());
    if (!outside.isEmpty() && addsLearner()) {
      return new Change.Add(
          sites.place(seat(outside.get(learners.nextInt(outside.size())), Role.LEARNER)));
    }
    return changesModes && modes.chance(MODE_CHANGES)
        ? new Change.Mode(modes.nextBoolean() ? ConsensusMode.CLASSIC : ConsensusMode.FAST)
        : drawnMembers();
  }

  /** Where leaders make learners and give their votes back, they must leave these alone. */
  private boolean addsLearner() {
    return VariantTraits.of(variant).mayHaveOneLeft() && learners.chance(LEARNERS);
  }

  private Change.SetWithQuorum drawnMembers() {
    List<NodeId> pool = new ArrayList<>(nodes.stream().map(SimulatedNode::id).toList());
    int fewest = changesVariant ? 3 : VariantTraits.of(variant).fewestNodes();
    int size = Math.min(pool.size(), fewest + random.nextInt(pool.size()));
    TreeSet<NodeId> chosen = new TreeSet<>();
    while (chosen.size() < size) {
      chosen.add(pool.remove(random.nextInt(pool.size())));
    }
    List<Seat> seats = VariantTraits.of(variant).hasWitnesses()
        ? ClusterBuilder.withWitnesses(variant, chosen)
        : VariantTraits.of(variant).hasPassive() ? withDisks(seats(chosen)) : seats(chosen);
    if (!pool.isEmpty() && addsLearner()) {
      seats.add(seat(pool.get(learners.nextInt(pool.size())), Role.LEARNER));
    }
    return withQuorums(placed(seats));
  }

  /** Half of the changes say that a member is in another site than its machine. */
  private List<Seat> placed(List<Seat> seats) {
    List<Seat> placed = seats.stream().map(sites::place).toList();
    return sites.isEmpty() || places.nextBoolean() ? placed : RandomSites.moved(places, placed);
  }

  private Change.SetWithQuorum withQuorums(List<Seat> seats) {
    Set<NodeId> acceptors = new TreeSet<>();
    seats.stream().filter(seat -> seat.role().votes()).forEach(seat -> acceptors.add(seat.id()));
    Change.SetWithQuorum wanted = new Change.SetWithQuorum(seats, quorums(seats, acceptors));
    Change.SetWithQuorum own =
        new Change.SetWithQuorum(seats, variant.quorumSpec());
    return bears(wanted) ? wanted
        : VariantTraits.of(variant).mayHaveOneLeft() || VariantTraits.of(variant).countsCrashes()
        || bears(own) ? own
        : new Change.SetWithQuorum(seats, "majority");
  }

  /** One store may be lost forever at any time, within the {@code FaultBudget}. */
  private boolean bears(Change.SetWithQuorum change) {
    try {
      return ToleratedFailures.tolerates(variant.quorums(change.applyTo(initial)), Set.of()) > 0;
    } catch (IllegalArgumentException e) {
      return false; // the quorums of the variant are for other members
    }
  }

  /** Usually the first quorum system, sometimes another one. */
  private String quorums(List<Seat> seats, Set<NodeId> members) {
    if (VariantTraits.of(variant).hasAuxiliaries()) {
      return initial.quorum();
    }
    if (VariantTraits.of(variant).countsCrashes()) {
      return "diskless:crashes=" + (1 + random.nextInt((members.size() - 1) / 2));
    }
    if (!sites.isEmpty() && members.size() >= 3 && places.nextBoolean()) {
      return RandomSites.rule(places, seats);
    }
    // Among fewer than three, only the variant's own quorums tolerate a failure.
    return members.size() < 3 ? initial.quorum() : switch (random.nextInt(6)) {
      case 0 -> "flexible:read=" + (1 + random.nextInt(members.size()));
      case 1 -> "flexible:write=" + (1 + random.nextInt(members.size()));
      case 2 -> "weighted:" + members.stream()
          .map(id -> id + "=" + (1 + random.nextInt(3))).collect(Collectors.joining(","));
      default -> systems.nextInt(3) > 0
          ? variant.quorumSpec() : RandomQuorums.draw(systems, members);
    };
  }

  /** Only processes vote, only disks, or both; all processes may lead. */
  private List<Seat> withDisks(List<Seat> processes) {
    int kind = kinds.nextInt(4);
    if (kind == 0) {
      return processes;
    }
    List<Seat> seats = new ArrayList<>();
    for (Seat process : processes) {
      boolean votes = kind == 1 && kinds.nextBoolean();
      seats.add(process.as(votes ? Role.ACCEPTOR : Role.PROPOSER));
    }
    int disks = FEWEST_DISKS + kinds.nextInt(3);
    for (int i = 1; i <= disks; i++) {
      seats.add(ClusterBuilder.passive(variant, Integer.toString(i)));
    }
    return seats;
  }

  private List<Seat> seats(Set<NodeId> members) {
    int mainAcceptors = VariantTraits.of(variant).hasAuxiliaries() ? members.size() / 2 + 1
        : members.size();
    List<Seat> seats = new ArrayList<>();
    for (NodeId id : members) {
      Role role = seats.size() < mainAcceptors ? Role.ACCEPTOR : Role.AUXILIARY;
      seats.add(seat(id, role));
    }
    return seats;
  }

  private static Seat seat(NodeId id, Role role) {
    return new Seat(id, URI.create("node://" + id + ":1"), role);
  }
}
