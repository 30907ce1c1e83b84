package io.synod.reconfig.change;

import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;

/**
 * How a configuration shows that automation has made an acceptor a learner, and may undo this. Such
 * a <em>suspended</em> member still names a store. A learner that an operator wants names none, as
 * in the configuration file.
 */
public final class Suspension {
  public static final String CHEAP = "cheap";
  public static final String ALL = "all";

  /** For a member whose store the leader has never met. A learner's store is never compared. */
  private static final Incarnation UNKNOWN = new Incarnation(1);

  private Suspension() {}

  /** Whether that member is a learner only until it answers and has caught up. */
  public static boolean of(Configuration configuration, NodeId id) {
    return suspends(configuration) && configuration.member(id)
        .filter(m -> m.role() == Role.LEARNER && m.incarnation().isStore()).isPresent();
  }

  /** Whether automation may make that member a learner. */
  public static boolean mayHappenTo(Configuration configuration, NodeId id) {
    return suspends(configuration)
        && configuration.member(id).filter(m -> m.role() == Role.ACCEPTOR).isPresent();
  }

  private static boolean suspends(Configuration configuration) {
    return configuration.quorum().equals(CHEAP) || configuration.quorum().equals(ALL);
  }

  /** Whether the member names a store that exists or has existed, and no placeholder. */
  public static boolean namesRealStore(Member member) {
    return member.incarnation().isStore() && !member.incarnation().equals(UNKNOWN);
  }

  /** The configuration as operators want it: suspended members are acceptors. */
  static Configuration lifted(Configuration configuration) {
    return configuration.members(configuration.members().stream()
        .map(member -> of(configuration, member.id()) ? restore(member) : member).toList());
  }

  /** That acceptor as a suspended member. */
  public static Member suspend(Member acceptor) {
    Incarnation store = acceptor.incarnation().isStore() ? acceptor.incarnation() : UNKNOWN;
    return new Member(acceptor.id(), store, acceptor.acceptor(), Role.LEARNER);
  }

  /** That suspended member as an acceptor, with the store that it has when the change is made. */
  public static Member restore(Member learner) {
    return new Member(learner.id(), learner.incarnation(), learner.acceptor(), Role.ACCEPTOR);
  }
}
