package io.synod.compatibility.surface;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.QuorumSystem;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.StateMachine;
import java.util.List;

/**
 * The interfaces that get no further methods, not even internal ones. A decorator that does not
 * know a method would switch it off, by inheriting its default.
 */
public final class ClosedInterfaces {
  private static final List<Class<?>> ALL = List.of(
      StateMachine.class, StateMachine.Extras.class, DiskStateMachine.class,
      QuorumSystem.class, LocalAcceptor.class, RoundBasedRegister.class, RoundBasedConsensus.class,
      WeakLeaderElection.class, TotalOrderBroadcast.class, ConfigurationSource.class,
      ReplicatedStateMachine.class);

  private ClosedInterfaces() {}

  /** Their methods that this listing of {@link JavaTypes} lacks. */
  public static List<String> methodsBeyond(Listing released) {
    return ALL.stream()
        .flatMap(type -> new JavaMembers(type).overridableMethods().stream()
            .map(method -> type.getName() + "#" + method))
        .filter(method -> !released.names().contains(method)).toList();
  }
}
