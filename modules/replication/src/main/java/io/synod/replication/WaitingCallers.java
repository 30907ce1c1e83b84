package io.synod.replication;

import io.synod.api.replication.Outcome;

/** Passes each result of the {@link Applier} to the caller at this node that waits for it. */
record WaitingCallers(PendingSessions openings, OwnSession own, ClientSessions clients)
    implements Applier.Callers {
  @Override
  public void opened(long nonce, long session) {
    openings.opened(nonce, session);
  }

  @Override
  public void answered(long session, long sequence, Outcome outcome) {
    if (!own.answered(session, sequence, outcome)) {
      clients.answered(session, sequence, outcome);
    }
  }

  @Override
  public void expired(long session) {
    own.expired(session);
    clients.expired(session);
  }
}
