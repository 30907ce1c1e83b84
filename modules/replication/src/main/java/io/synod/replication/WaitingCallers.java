package io.synod.replication;

import io.synod.api.replication.Outcome;
import io.synod.replication.apply.Applier;
import io.synod.replication.session.ClientSessions;
import io.synod.replication.session.OwnSession;
import io.synod.replication.session.PendingSessions;
import java.util.List;

/** Passes each result of the {@link Applier} to the caller at this node that waits for it. */
record WaitingCallers(
    PendingSessions openings, OwnSession own, ClientSessions clients, CommandProgress progress)
    implements Applier.Callers {
  @Override
  public void opened(long nonce, long session) {
    if (openings.opened(nonce, session) && commands() == 0) {
      progress.answered();
    }
  }

  @Override
  public void answered(long session, long sequence, List<Outcome> outcomes) {
    if (own.answered(session, sequence, outcomes)
        || clients.answered(session, sequence, outcomes)) {
      progress.answered();
    }
  }

  @Override
  public void expired(long session) {
    own.expired(session);
    clients.expired(session);
    progress.unknownSession(session, isAnyWaiting());
  }

  /** A snapshot has replaced the state, and may have the answers. */
  void restored() {
    long before = commands();
    own.restored();
    clients.restored();
    if (commands() < before) {
      progress.answered();
    }
  }

  /** The number of commands that wait. */
  long commands() {
    return own.waiting() + clients.waiting();
  }

  /** Whether a command waits, or a request for a session. */
  boolean isAnyWaiting() {
    return commands() > 0 || !openings.isEmpty();
  }
}
