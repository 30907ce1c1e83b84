package io.synod.typed.commit;

import io.synod.typed.TypedClient;
import io.synod.typed.Warnings;
import java.util.List;
import java.util.Optional;

/** The duty of the {@link Finisher} that a replica starts by itself. */
public final class OwnFinisher implements Duty {
  /** What it exchanges with other groups. They name their numbers in this order. */
  public static final List<Class<?>> TYPES =
      List.of(TransactionId.class, Phase.class, Resolve.class, Forget.class);

  private static final long GRACE_MILLIS = 60 * Finisher.USUAL_INTERVAL.toMillis();

  private final Optional<String> group;
  private final Surroundings surroundings;
  private final RecordsSignal records;
  private final long startMillis;

  private OwnFinisher(Optional<String> group, Surroundings surroundings, RecordsSignal records) {
    this.records = records;
    this.group = group;
    this.surroundings = surroundings;
    this.startMillis = surroundings.monotonicMillis();
  }

  /** {@code others} reaches groups by their names in hosts; a single node has no {@code group}. */
  public static Finisher of(TypedClient<? extends Transactions.In> own, Optional<String> group,
      TransactionClient others, RecordsSignal records) {
    return new Finisher(own, others, Finisher.USUAL_INTERVAL,
        new OwnFinisher(group, others.surroundings(), records));
  }

  /** An application may use other names than those in the hosts. */
  @Override
  public boolean knowsGroups(Ledger.Entry entry) {
    List<String> names = entry.id().groups();
    return names.size() == 1 || group.equals(Optional.of(names.get(entry.group())));
  }

  /** A remote group may have the name of a local one, whose no would break atomicity. */
  @Override
  public boolean isSureOfGroups(Ledger.Entry entry) {
    return entry.local();
  }

  /** Their application has a finisher of its own, and gets the time to add it. */
  @Override
  public boolean leavesOldParts() {
    return surroundings.monotonicMillis() - startMillis < GRACE_MILLIS;
  }

  @Override
  public void warn(String problem) {
    Warnings.log("transactions of " + group.orElse("this node") + " cannot end: " + problem);
  }

  @Override
  public void whenNeeded(Runnable plan) {
    records.whenPresent(plan);
  }
}
