package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.PeerAddress;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Schedule;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Records which era is active, and tells the other nodes. A node reports the era in its progress
 * when it has the era on disk; only then do the others count it. Former members are told too, so
 * that they know their successors.
 *
 * <p>An era becomes active when a write quorum of its acceptors has the 1c, and the log below it,
 * on disk. The leader finds this out in {@code Phase2.reportDurablePrefix}; {@link #activated}
 * follows.
 *
 * @deprecated An inner part of a node, which only Synod should use. Programs get the active era
 *     from {@link io.synod.api.membership.Membership#status}.
 */
@Deprecated
public final class ActiveConfiguration {
  /** For this time, a former member is still told that it is no longer a member. */
  private static final long NOTIFY_REMOVED_NANOS = 5 * Schedule.WATCH_NODE.nanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final FailureDetector detector;
  private final Supplier<Map<NodeId, Incarnation>> seenStores;
  private final Predicate<NodeId> saysWithoutVote;
  private final Map<NodeId, PeerAddress> addresses = new TreeMap<>();
  private Consumer<Map<NodeId, PeerAddress>> addressBook;
  private Map<NodeId, Member> passive = new TreeMap<>();
  /** When this node began to use another address for a passive acceptor. */
  private final Map<NodeId, Long> movedAt = new TreeMap<>();
  private PassiveAcceptors passiveAcceptors;
  /** The members of a change that is being prepared. */
  private Set<NodeId> invited = new TreeSet<>();
  /** Those of them that had no address before. */
  private final Set<NodeId> onlyProposed = new TreeSet<>();

  /** The candidates of a goal that are no members, while this node leads. */
  private List<NodeId> candidates = List.of();
  private long changedAt;
  /** Nodes that have left or were never members: this node only answers them. */
  private Set<NodeId> former = new TreeSet<>();
  /**
   * The members of configurations that a leader must read, although these may never become active.
   */
  private final Set<NodeId> asked = new TreeSet<>();
  /** The last of these configurations. */
  private Optional<Configuration> readInPhase1 = Optional.empty();
  private Era recorded = Era.ZERO;
  /** The last configuration that this class has reported as active. */
  private Configuration last;

  /**
   * Nothing happens before {@link #start}.
   *
   * @param seenStores the first store that this node has met under each id
   * @param saysWithoutVote whether a member has reported recently that its store has no vote
   * @param addressBook receives the addresses of the nodes whenever they change
   * @param passiveAcceptors receives the passive acceptors that this node must reach
   */
  public ActiveConfiguration(
      NodeContext context, ConfigurationSource configurations, TotalOrderBroadcast broadcast,
      Supplier<Map<NodeId, Incarnation>> seenStores, Predicate<NodeId> saysWithoutVote,
      Consumer<Map<NodeId, PeerAddress>> addressBook, PassiveAcceptors passiveAcceptors) {
    this.addressBook = addressBook;
    this.passiveAcceptors = passiveAcceptors;
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.detector = FailureDetector.of(context, broadcast);
    this.seenStores = seenStores;
    this.saysWithoutVote = saysWithoutVote;
  }

  /** @deprecated Use the constructor that takes the address book and the passive acceptors. */
  @Deprecated
  public ActiveConfiguration(
      NodeContext context, ConfigurationSource configurations, TotalOrderBroadcast broadcast,
      Supplier<Map<NodeId, Incarnation>> seenStores, Predicate<NodeId> saysWithoutVote) {
    this(context, configurations, broadcast, seenStores, saysWithoutVote, book -> {},
        PassiveAcceptors.NONE);
  }

  /** @deprecated Give it to the constructor. */
  @Deprecated
  public void addressBook(Consumer<Map<NodeId, PeerAddress>> listener) {
    addressBook = listener;
  }

  /** @deprecated Give them to the constructor. */
  @Deprecated
  public void passives(PassiveAcceptors those) {
    passiveAcceptors = those;
  }

  /** Whether that name is of a passive acceptor that this node uses. */
  public boolean isPassive(NodeId id) {
    return passive.containsKey(id);
  }

  /** Whether an era in use has passive acceptors. */
  public boolean hasPassive() {
    return !passive.isEmpty();
  }

  /**
   * The reason why a change to that configuration must not be proposed: this node may not use one
   * of its new passive acceptors. Known acceptors are not checked again.
   */
  Optional<String> refused(Configuration wanted) {
    return wanted.passive().stream()
        .filter(member -> passive.values().stream().noneMatch(
            known -> known.address().equals(member.address())))
        .flatMap(member -> passiveAcceptors.refused(member).stream()).findFirst();
  }

  /** Called after all records are replayed. */
  public void start() {
    recorded = configurations.active();
    configurations.eras().configurations().values().forEach(this::reachable);
    last = configurations.activeConfiguration();
    changedAt = context.clock().nanos();
  }

  /** Contacts these new members until the change is made or refused; the list is then empty. */
  void invite(Collection<NodeId> members) {
    invited = new TreeSet<>(members);
    members.stream().filter(id -> !addresses.containsKey(id)).forEach(onlyProposed::add);
    passiveAcceptors.invited(new TreeSet<>(members));
    changedAt = context.clock().nanos();
  }

  /** Asks these nodes for reports, and contacts them until it gets another list. */
  public void askCandidates(List<Member> outside) {
    candidates = outside.stream().map(Member::id).toList();
    useAddresses(outside);
    candidates.forEach(this::ask);
  }

  /** A leader must ask the acceptors of this configuration. */
  public void contactForPhase1(Configuration configuration) {
    asked.addAll(configuration.ids());
    readInPhase1 = Optional.of(configuration);
    reachable(configuration);
  }

  /**
   * Stops contacting former and refused members some time after the last change. Called regularly.
   */
  public void forgetFormerMembers() {
    if (context.clock().nanos() - changedAt < NOTIFY_REMOVED_NANOS) {
      return;
    }
    Set<NodeId> needed = new TreeSet<>(invited);
    needed.addAll(asked);
    configurations.eras().configurations().forEach((era, configuration) -> {
      if (era.compareTo(configurations.active()) >= 0) {
        needed.addAll(configuration.ids());
      }
    });
    TreeSet<NodeId> others = new TreeSet<>(addresses.keySet());
    others.removeAll(needed);
    former = others;
  }

  /** Whether that node is a member, or may become one. */
  public boolean contacts(NodeId id) {
    return !former.contains(id) || candidates.contains(id);
  }

  /**
   * Tells the active era to a member that may have missed it; all members that it knows may be
   * gone.
   */
  public void remind(NodeId id) {
    if (!configurations.active().equals(Era.ZERO) || !broadcast.decided().equals(InstanceId.NONE)) {
      ask(id);
    }
  }

  /**
   * Called while no leader is known. This node may have stored the 1c of an era in which it is the
   * only acceptor left, and may have missed that the era became active. A master knows that.
   */
  public void askMaster(Consumer<ConfigurationActivated> events) {
    NavigableMap<Era, Configuration> needed = new TreeMap<>(configurations.eras().configurations())
        .tailMap(configurations.active(), true);
    if (needed.size() > 1 && !needed.values().stream().allMatch(configurations::decidedByLog)) {
      configurations.register(Ballot.BOTTOM, reply -> configurations.known(reply.active())
          .ifPresent(active -> configurations.activate(reply.active(), active, events)));
    }
  }

  /** Auxiliary processes report only on request. They count if a main acceptor does not answer. */
  public void askAuxiliaries(Set<NodeId> except) {
    Configuration active = configurations.activeConfiguration();
    active.members().stream().filter(m -> m.isProcess() && active.isAuxiliary(m.id()))
        .map(Member::id).filter(id -> !except.contains(id)).forEach(this::ask);
  }

  /** Tells that node the active era, and asks it for its progress. */
  public void ask(NodeId id) {
    context.effects().sendNow(
        id, new ConfigurationActive(configurations.active(), configurations.activeConfiguration()));
  }

  /** A snapshot replaces the eras that the decided prefix contains. */
  public void restored(KnownConfigurations asOfSnapshot) {
    configurations.restore(asOfSnapshot);
    configurations.eras().configurations().values().forEach(this::reachable);
  }

  /** The era that a restored snapshot shows to be active, if this is new to this node. */
  public Optional<ConfigurationActivated> afterRestore() {
    KnownConfigurations eras = configurations.asOfSnapshot();
    return Optional.ofNullable(eras.configurations().get(eras.active()))
        .flatMap(configuration -> activate(eras.active(), configuration));
  }

  private Optional<ConfigurationActivated> activate(Era era, Configuration configuration) {
    return configurations.activate(era, configuration)
        ? Optional.of(new ConfigurationActivated(era, configuration)) : Optional.empty();
  }

  /** Persists that {@code era} is active, and makes its members reachable. */
  public void activated(Era era, Configuration configuration) {
    context.log().info("the members are now " + configuration.ids() + " (era " + era + ")");
    context.effects().persist(new DurableRecord.Activated(era, configuration));
    context.effects().afterSync(() -> recorded = Era.max(recorded, era));
    asked.clear();
    onlyProposed.removeAll(configuration.ids());
    readInPhase1 = Optional.empty();
    reachable(configuration);
    changedAt = context.clock().nanos();
  }

  /**
   * Tells the former and the new members that this era is active. A later one may be active by now,
   * because one message can contain the decisions of several eras.
   */
  public void announce(Era era, Configuration now) {
    TreeSet<NodeId> concerned = new TreeSet<>(last.ids());
    concerned.addAll(now.ids());
    concerned.remove(context.self());
    for (NodeId id : concerned) {
      context.effects().sendNow(id, new ConfigurationActive(era, now));
    }
    broadcast.report();
    last = now;
  }

  /** @deprecated Use {@link #announce(Era, Configuration)}; {@code now} must be active. */
  @Deprecated
  public void announce(Configuration now) {
    announce(configurations.active(), now);
  }

  /**
   * For an empty store that cannot be one of these founders: takes era 0 from the cluster, in the
   * place of its file. Returns the era if that changes it.
   */
  public Optional<ConfigurationActivated> takeFounders(Configuration founders) {
    Configuration before = configurations.activeConfiguration();
    configurations.learn(Era.ZERO, founders);
    return Optional.of(new ConfigurationActivated(Era.ZERO, configurations.activeConfiguration()))
        .filter(now -> !now.configuration().equals(before));
  }

  /** Returns the era if it is new to this node. Otherwise the message asks for its progress. */
  public Optional<ConfigurationActivated> onMessage(NodeId from, ConfigurationActive message) {
    if (message.era().compareTo(configurations.active()) > 0) {
      return activate(message.era(), message.configuration());
    }
    broadcast.reportTo(from);
    return Optional.empty();
  }

  /**
   * Whether {@code id} has reported that it has the era on disk as active; for this node itself,
   * whether it has.
   */
  boolean recorded(NodeId id, Era era) {
    if (id.equals(context.self())) {
      return recorded.compareTo(era) >= 0;
    }
    return broadcast.progressOf(id).filter(s -> s.active().compareTo(era) >= 0).isPresent();
  }

  /** The store that answers under that id now, if it is known. */
  Optional<Incarnation> store(NodeId id) {
    return id.equals(context.self()) ? Optional.of(context.incarnation())
        : broadcast.progressOf(id).filter(report -> isOfPresentAddress(id))
            .map(NodeProgress::incarnation);
  }

  /** The last report of a passive acceptor may be from the store at its former address. */
  private boolean isOfPresentAddress(NodeId id) {
    Long moved = movedAt.get(id);
    return moved == null || detector.hasReportedSince(id, context.clock().nanos() - moved - 1);
  }

  /** Whether the store that answers under a member's id is not the one that votes. */
  boolean replaced(Member member) {
    Optional<Incarnation> now = store(member.id());
    return now.isPresent() && !now.get().equals(voting(member).orElse(now.get()));
  }

  /** Whether the store that answers under a member's id has no vote, as far as this node knows. */
  public boolean isWithoutVote(Member member) {
    return replaced(member) || saysWithoutVote.test(member.id());
  }

  /** Whether that initial member says that its first store still has to meet the others. */
  public boolean isFounding(NodeId id) {
    return configurations.current().equals(Era.ZERO) && saysWithoutVote.test(id)
        && configurations.activeConfiguration().member(id)
            .filter(member -> member.role().votes() && !replaced(member)).isPresent();
  }

  /** @deprecated Ask {@code Fitness.toVote}. */
  @Deprecated
  public boolean couldVote(NodeId id) {
    return recorded(id, configurations.active()) && !saysWithoutVote.test(id);
  }

  /** The store of a member that votes: the named one, or the first one that was met. */
  Optional<Incarnation> voting(Member member) {
    return member.incarnation().equals(Incarnation.FIRST_STORE)
        ? Optional.ofNullable(seenStores.get().get(member.id()))
        : Optional.of(member.incarnation());
  }

  /** Whether a node has got a message that was sent within that time; if not, it is asked. */
  boolean isReached(NodeId id, long withinNanos) {
    return id.equals(context.self())
        || detector.hasReached(id, context.clock().nanos() - withinNanos);
  }

  FailureDetector detector() {
    return detector;
  }

  /**
   * Whether a node has sent a report within that time.
   *
   * @deprecated Use {@link TotalOrderBroadcast#sinceLastHeard}.
   */
  @Deprecated
  public boolean isAlive(NodeId id, long withinNanos) {
    return detector.hasReportedSince(id, withinNanos);
  }

  /** The last instance of a node's decided prefix, according to its last report. */
  public InstanceId decided(NodeId id) {
    return id.equals(context.self()) ? broadcast.decided()
        : broadcast.progressOf(id).map(NodeProgress::decided).orElse(InstanceId.NONE);
  }

  /** The members of this configuration can be reached from now on. */
  void reachable(Configuration configuration) {
    former = former.stream().filter(id -> configuration.member(id).isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
    useAddresses(configuration.members());
    reachPassive(configuration);
  }

  /** Goes back to the addresses and the passive acceptors of the eras. */
  void forgetProposal() {
    onlyProposed.removeAll(asked);
    configurations.eras().configurations().values()
        .forEach(era -> onlyProposed.removeAll(era.ids()));
    if (addresses.keySet().removeAll(onlyProposed)) {
      addressBook.accept(new TreeMap<>(addresses));
    }
    onlyProposed.clear();
    reachable(configurations.configuration(configurations.current()));
    readInPhase1.filter(read -> !configurations.eras().configurations().containsValue(read))
        .ifPresent(this::reachable);
  }

  /** Sends to these processes at these addresses from now on; returns whether one is new. */
  boolean useAddresses(List<Member> members) {
    boolean changed = false;
    for (Member member : members) {
      if (member.isProcess()) {
        PeerAddress address = PeerAddress.parse(member.acceptor().getAuthority());
        if (!address.equals(addresses.put(member.id(), address))) {
          detector.records().readdressed(member.id());
          changed = true;
        }
      }
    }
    if (changed) {
      addressBook.accept(new TreeMap<>(addresses));
    }
    return changed;
  }

  /** The passive acceptors of all eras that may still be needed, and of the given configuration. */
  private void reachPassive(Configuration configuration) {
    TreeMap<NodeId, Member> known = new TreeMap<>();
    configurations.eras().configurations().values()
        .forEach(c -> c.passive().forEach(member -> known.put(member.id(), member)));
    configuration.passive().forEach(member -> known.put(member.id(), member));
    if (!known.equals(passive)) {
      movedAt.keySet().retainAll(known.keySet());
      passive.values().stream().filter(was -> known.containsKey(was.id())
              && !known.get(was.id()).address().equals(was.address()))
          .forEach(was -> movedAt.put(was.id(), context.clock().nanos()));
      passive = known;
      passiveAcceptors.members(List.copyOf(known.values()));
    }
  }
}
