package io.synod.typed.commit;

import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Extension;
import java.util.Optional;

/**
 * What a group tells a client before a transaction. No log or snapshot contains it.
 *
 * @param timeMillis the log time that a command would get now; 0 if the log has no time yet
 * @param hosts the {@link ClusterAccess#hostsId}; 0 outside of hosts
 * @param name that of the group in these hosts
 * @param extended in hosts, whether its log takes {@linkplain Extension extensions}
 */
@Extension
public record Whereabouts(long timeMillis, long hosts, String name, boolean extended) {
  /** The time of the last entry would be old in an idle group. */
  public static Whereabouts of(StateMachine.Context log, Optional<ClusterAccess> replica) {
    long time = log.timeMillis() == 0 ? 0 : log.nowMillis();
    return replica.flatMap(own -> own.groupName().map(
            name -> new Whereabouts(time, own.hostsId().number(), name, Ledger.isExtended(log))))
        .orElseGet(() -> new Whereabouts(time, 0, "", false));
  }
}
