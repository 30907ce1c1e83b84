package io.synod.replication.session;

import io.synod.replication.machine.MachineCalls;
import java.util.Optional;
import java.util.OptionalLong;

/** The {@link SessionTable} for the loop, which may read it only while no slice runs. */
public record AppliedSessions(SessionTable table, MachineCalls calls) {
  /** Empty while the machine's thread owns it. The log then gives the same answers, later. */
  Optional<SessionTable> now() {
    return calls.isBetweenSlices() ? Optional.of(table) : Optional.empty();
  }

  /** As {@link SessionTable#notAppliedFrom}, for the results of a slice, which has ended. */
  OptionalLong notAppliedFrom(long session) {
    return table.notAppliedFrom(session);
  }
}
