package io.synod.reconfig.rules;

import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.util.List;

/**
 * How a configuration shows that automation has made an acceptor a learner, and may undo this. Such
 * a <em>suspended</em> member names a store. A learner that an operator wants names none, as in the
 * configuration file. {@link Failover} says where members are suspended.
 */
public final class Suspension {
  /** Stands for the store of a suspended member. A learner's store is never compared. */
  private static final Incarnation PLACEHOLDER = new Incarnation(1);
  /**
   * Stored eras with these quorums name the real store instead. With other quorums a real store
   * means nothing, because a8a64b76 stored one for every learner.
   */
  private static final List<String> WITH_REAL_STORES = List.of("cheap", "all");

  private Suspension() {}

  /** Whether that member is a learner only until it answers and has caught up. */
  public static boolean of(Configuration configuration, NodeId id) {
    return configuration.member(id)
        .filter(m -> m.role() == Role.LEARNER && marks(configuration, m.incarnation())).isPresent();
  }

  private static boolean marks(Configuration configuration, Incarnation store) {
    return store.equals(PLACEHOLDER)
        || store.isStore() && WITH_REAL_STORES.contains(configuration.quorum());
  }

  /** Whether that node votes or leads, or is only suspended from it. */
  public static boolean countsOn(Configuration configuration, NodeId id) {
    return configuration.member(id).filter(member -> member.role() != Role.LEARNER).isPresent()
        || of(configuration, id);
  }

  /** The suspended members, in order. */
  public static List<NodeId> in(Configuration configuration) {
    return configuration.ids().stream().filter(id -> of(configuration, id)).toList();
  }

  /** Whether the member names a store that exists or has existed, and no placeholder. */
  public static boolean namesRealStore(Member member) {
    return member.incarnation().isStore() && !member.incarnation().equals(PLACEHOLDER);
  }

  /** The configuration as operators want it: suspended members are acceptors. */
  public static Configuration lifted(Configuration configuration) {
    return configuration.members(configuration.members().stream()
        .map(member -> of(configuration, member.id()) ? restore(member) : member).toList());
  }

  /** {@code wanted}, in which a learner stays suspended or not, whatever the new quorums are. */
  public static Configuration carriedOver(Configuration before, Configuration wanted) {
    return wanted.members(wanted.members().stream().map(member -> {
      if (member.role() != Role.LEARNER || !before.members().contains(member)) {
        return member;
      }
      return of(before, member.id()) ? suspend(wanted, member)
          : new Member(member.id(), Incarnation.FIRST_STORE, member.acceptor(), Role.LEARNER);
    }).toList());
  }

  /** That acceptor as a suspended member of that configuration. */
  public static Member suspend(Configuration configuration, Member acceptor) {
    Incarnation store =
        marks(configuration, acceptor.incarnation()) ? acceptor.incarnation() : PLACEHOLDER;
    return new Member(acceptor.id(), store, acceptor.acceptor(), Role.LEARNER);
  }

  /** That suspended member as an acceptor, with the store that it has when the change is made. */
  public static Member restore(Member learner) {
    return new Member(learner.id(), learner.incarnation(), learner.acceptor(), Role.ACCEPTOR);
  }
}
