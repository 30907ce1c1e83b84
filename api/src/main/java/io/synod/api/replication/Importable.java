package io.synod.api.replication;

import java.io.IOException;

/** The {@link StateMachine.Extras} of a state machine that must know when it is imported. */
public interface Importable {
  /** Its next snapshot becomes the first one of a cluster with that level. May be called twice. */
  void prepareImport(int level) throws IOException;
}
