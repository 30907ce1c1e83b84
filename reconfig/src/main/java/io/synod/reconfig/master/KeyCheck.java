package io.synod.reconfig.master;

import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ConfigurationSource.StoreHistory;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides whether a node may use what it finds at the master: the key must belong to the node's
 * cluster, and must not be older than what the node knows.
 *
 * @param source the eras that the node knows
 * @param key the name of the key, for messages
 * @param entering whether the cluster prepares to hand over to the master
 */
record KeyCheck(
    NodeContext context, ConfigurationSource source, StoreHistory history, String key,
    boolean entering) {
  /** The result of the check. */
  sealed interface Verdict {}

  /** The node may use this state. The owner includes the stores that the node knows. */
  record Usable(MasterState state, KeyOwner owner) implements Verdict {}

  /** The node must not use or change the key; {@code why} continues "the master …". */
  record Refused(String why) implements Verdict {}

  Verdict of(MasterValues values) {
    if (values.state().length == 0) {
      if (entering && isFollowedByLog(source.active())) {
        return usable(closedState(), KeyOwner.NOBODY);
      }
      // An owner without a state is left from a key that an operator has deleted.
      return mayFound() ? usable(firstState(), KeyOwner.NOBODY) : lost("has no key " + key);
    }
    try {
      return of(opened(MasterState.decode(values.state())), KeyOwner.decode(values.owner()));
    } catch (IllegalArgumentException e) {
      return new Refused("has a value at the key " + key + " that is " + e.getMessage()
          + ". If others use this key, set " + MasterSettings.KEY.key() + " to another one");
    }
  }

  private Verdict of(MasterState state, KeyOwner owner) {
    KnownConfigurations eras = state.eras();
    if (!isOurs(eras, owner)) {
      return new Refused("has the key " + key + " for another cluster, or for an earlier one with"
          + " this name. Set " + MasterSettings.KEY.key() + " to an unused key at all nodes of this"
          + " cluster. If the other cluster is gone for good, you can instead delete its key at the"
          + " master (DEL " + key + ")");
    } else if (eras.latestDecided().compareTo(source.active()) < 0
        && !(state.isClosed() && isFollowedByLog(source.active()))) {
      return lost("knows of eras up to " + eras.latestDecided() + " only, but era "
          + source.active() + " is active");
    } else if (state.highest().before(history.ballot())
        && !state.highest().sameLeader(history.ballot()) && hasOnlyErasOfMaster()) {
      return lost("knows of ballots up to " + state.highest() + " only, but " + history.ballot()
          + " was used");
    } else if (eras.configurations().entrySet().stream().anyMatch(this::contradicts)) {
      return lost("has other members for an era than this node");
    }
    return usable(state, owner);
  }

  private boolean isFollowedByLog(Era era) {
    return source.known(era).filter(source::decidedByLog).isPresent();
  }

  /** Ballots in other eras need not be registered. */
  private boolean hasOnlyErasOfMaster() {
    return source.eras().configurations().entrySet().stream()
        .filter(era -> era.getKey().compareTo(source.active()) >= 0)
        .noneMatch(era -> source.decidedByLog(era.getValue()));
  }

  /** An era that names no authority would look like the first one of an open key. */
  private MasterState closedState() {
    Era era = source.active();
    Map<Era, Configuration> named = new TreeMap<>();
    active().authority().ifPresent(authority -> named.put(era, active()));
    return new MasterState(Ballot.BOTTOM, new KnownConfigurations(era, era, named));
  }

  /**
   * Opens a closed key if the log has decided an era that names the master. The key keeps its
   * highest ballot, and continues from the active era. Any node may do this: the ballot that has
   * chosen that era was registered before it proposed.
   */
  private MasterState opened(MasterState state) {
    Era entry = source.current();
    if (!state.isClosed() || entry.compareTo(state.eras().latestDecided()) <= 0
        || source.decidedByLog()) {
      return state;
    }
    Era before = new Era(entry.number() - 1);
    Era first = entry.equals(source.active()) ? entry : before;
    boolean fromLog = source.known(before).isEmpty() ? first.equals(entry)
        : !source.configuration(before).authority().equals(Optional.of(Authority.MASTER));
    return !fromLog ? state : new MasterState(state.highest(), new KnownConfigurations(first, entry,
        new TreeMap<>(source.eras().configurations()).subMap(first, true, entry, true)));
  }

  private static Refused lost(String what) {
    return new Refused(what + ": has it lost its data? Check " + MasterSettings.SERVERS.key()
        + " and " + MasterSettings.KEY.key() + ". If the data is gone, see"
        + " 'When the master fails' in docs/master.md");
  }

  /** Nodes may use different addresses in era 0. */
  private boolean contradicts(Map.Entry<Era, Configuration> theirs) {
    Configuration ours = source.eras().configurations().get(theirs.getKey());
    return ours != null && !(theirs.getKey().equals(Era.ZERO)
        ? !hasVoted() || ours.sameQuorums(theirs.getValue()) : ours.equals(theirs.getValue()));
  }

  /**
   * Whether the cluster has never used a master: it is new, or this store was made from a backup or
   * a survivor. No 1c is sent before its ballot is registered.
   */
  private boolean mayFound() {
    boolean later = source.eras().configurations().keySet().stream()
        .anyMatch(era -> era.compareTo(source.active()) > 0);
    List<Incarnation> members = active().members().stream().map(Member::incarnation).toList();
    return !hasVoted() && !later && !source.decidedByLog()
        && (source.active().equals(Era.ZERO) || members.equals(List.of(context.incarnation())));
  }

  private boolean hasVoted() {
    return !history.ballot().equals(Ballot.BOTTOM);
  }

  private Configuration active() {
    return source.activeConfiguration();
  }

  private MasterState firstState() {
    Era era = source.active();
    Map<Era, Configuration> only = new TreeMap<>();
    only.put(era, active());
    return new MasterState(Ballot.BOTTOM, new KnownConfigurations(era, era, only));
  }

  /**
   * A key without an owner was written by an earlier release. Its eras do not name the stores of
   * initial members, so such a member takes the key as its own if it has voted before.
   */
  private boolean isOurs(KnownConfigurations eras, KeyOwner owner) {
    List<Incarnation> theirs = named(eras);
    theirs.addAll(owner.stores());
    List<Incarnation> ours = met();
    ours.addAll(named(source.eras()));
    return ours.stream().anyMatch(theirs::contains)
        || owner.stores().isEmpty() && hasVoted() && isInitialMember(active())
            && eras.configurations().values().stream().anyMatch(this::isInitialMember);
  }

  private boolean isInitialMember(Configuration configuration) {
    return configuration.member(context.self()).map(Member::incarnation)
        .equals(Optional.of(Incarnation.FIRST_STORE));
  }

  private Usable usable(MasterState state, KeyOwner owner) {
    List<Incarnation> stores = met();
    stores.addAll(named(state.eras()));
    if (entering) {
      stores.addAll(named(source.eras())); // members that have come while the key was closed
    }
    return new Usable(state, owner.with(stores));
  }

  /** This store, and those of the initial members that it has met. */
  private List<Incarnation> met() {
    List<Incarnation> stores = new ArrayList<>(List.of(context.incarnation()));
    history.met().stream().filter(Incarnation::isStore).forEach(stores::add);
    return stores;
  }

  private static List<Incarnation> named(KnownConfigurations eras) {
    List<Incarnation> stores = new ArrayList<>();
    eras.configurations().values().stream().flatMap(c -> c.members().stream())
        .filter(Suspension::namesRealStore).map(Member::incarnation).forEach(stores::add);
    return stores;
  }
}
