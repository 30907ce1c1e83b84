package io.synod.typed.commit;

/** Which transactions a {@link Finisher} takes. That of an application takes all. */
interface Duty {
  Duty ALL = new Duty() {};

  /** Whether {@link #knowsGroups} is certain. If not, only groups with a record are believed. */
  default boolean isSureOfGroups(Ledger.Entry entry) {
    return true;
  }

  /** Whether its clients may reach the groups that this transaction means by its names. */
  default boolean knowsGroups(Ledger.Entry entry) {
    return true;
  }

  /** Whether it leaves the parts alone that an earlier release has prepared. */
  default boolean leavesOldParts() {
    return false;
  }

  /** A problem with other groups has begun. */
  default void warn(String problem) {}

  /** Plans the next round, now or when it can find work. */
  default void whenNeeded(Runnable plan) {
    plan.run();
  }
}
