package io.synod.typed.commit;

import io.synod.typed.Extension;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The records of transactions that have numbers of Synod's own; see {@link Extension}. */
public final class Extensions {
  /** Logs and snapshots contain the positions, so new ones come last. There is room for 20. */
  public static final List<Class<?>> TYPES = List.of(Waiter.class, BackupHold.class,
      HoldTerm.class, AskWhereabouts.class, Transactions.ListOpen.class,
      Transactions.Open.class, Transactions.Summarize.class, Transactions.Summary.class,
      Whereabouts.class);
  /** Those that a state contains. */
  private static final List<Class<?>> STORED = List.of(Waiter.class, HoldTerm.class);
  /** The number of the first one, below those of the application. */
  public static final int FIRST = -20;

  private Extensions() {}

  /** Those that an application with these types needs, by their numbers. */
  public static Map<Integer, Class<?>> of(Collection<Class<?>> types, boolean readsLaterVersion) {
    Map<Integer, Class<?>> numbered = new TreeMap<>();
    (types.contains(Transactions.class) ? TYPES : readsLaterVersion ? STORED : List.<Class<?>>of())
        .forEach(type -> numbered.put(FIRST + TYPES.indexOf(type), type));
    return numbered;
  }
}
