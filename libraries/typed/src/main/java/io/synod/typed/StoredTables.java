package io.synod.typed;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.bytes.SortedBytes;
import io.synod.typed.codec.ComparedState;
import io.synod.typed.codec.FormatHistory;
import java.util.Optional;

/** For the artifacts that keep tables on disk. */
public final class StoredTables {
  private StoredTables() {}

  /**
   * A state machine whose tables are in that store, and not in the stream of its snapshots. Only a
   * new store gets the entries of {@code initial}. It takes the place of {@code earlier}.
   */
  public static <S> TypedStateMachine<S> machine(
      TypedStateMachine<S> earlier, S initial, SortedBytes.Store store, boolean isNew) {
    TypedStateMachine<S> machine = new TypedStateMachine<>(earlier.types(), initial,
        Optional.of(store), isNew ? Tables.Source.INITIAL : Tables.Source.STORE);
    machine.succeed(earlier);
    return machine;
  }

  /**
   * The end of the version of the compared state. Within a version of the application a map may
   * become a table, and then has other bytes there.
   */
  public static String form(TypedStateMachine<?> machine, StateMachine.Context log) {
    return " on disk" + (ComparedState.isHashed(log) ? " " + machine.tables().positions() : "");
  }

  /** The tables of that machine in a view of its store, in the form that replicas compare. */
  public static SnapshotContent canonical(
      TypedStateMachine<?> machine, StateMachine.Context log, SortedBytes view) {
    Tables tables = machine.tables();
    FormatHistory history = machine.historyAt(log);
    return out -> tables.writeCanonical(view, out, history);
  }
}
