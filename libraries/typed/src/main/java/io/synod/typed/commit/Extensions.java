package io.synod.typed.commit;

import io.synod.typed.Extension;
import java.util.List;

/** The records of transactions that have numbers of Synod's own; see {@link Extension}. */
public final class Extensions {
  /** Logs and snapshots contain the positions, so new ones come last. There is room for 20. */
  public static final List<Class<?>> TYPES = List.of(Waiter.class, BackupHold.class,
      HoldTerm.class, AskWhereabouts.class, Transactions.ListOpen.class,
      Transactions.Open.class, Transactions.Summarize.class, Transactions.Summary.class,
      Whereabouts.class);
  /** Those that a state contains. */
  public static final List<Class<?>> STORED = List.of(Waiter.class, HoldTerm.class);

  private Extensions() {}
}
