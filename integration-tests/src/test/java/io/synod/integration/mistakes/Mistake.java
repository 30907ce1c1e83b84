package io.synod.integration.mistakes;

/** Ordinary Java that does not belong into a state machine, and what Synod makes of it. */
enum Mistake {
  ORDER_OF_A_COPIED_SET(Machine.TYPED, Fate.RESULTS_AND_STATES_REPORTED),
  ORDER_OF_THE_INITIAL_STATE(Machine.TYPED, Fate.HARMLESS),
  CLOCK(Machine.ON_DISK, Fate.RESULTS_AND_STATES_REPORTED),
  RANDOM_NUMBER(Machine.RAW, Fate.RESULTS_REPORTED),
  RANDOM_ID_ONLY_IN_A_TABLE(Machine.ON_DISK, Fate.STATES_REPORTED),
  LOCALE(Machine.TYPED, Fate.RESULTS_AND_STATES_REPORTED),
  LOCALE_IN_A_REJECTION(Machine.RAW, Fate.RESULTS_REPORTED),
  TIME_ZONE_IN_AN_EVENT(Machine.RAW, Fate.RESULTS_REPORTED),
  CHARSET(Machine.RAW, Fate.RESULTS_REPORTED),
  STATIC_COUNTER(Machine.TYPED, Fate.RESULTS_AND_STATES_REPORTED),
  HASH_OF_AN_ENUM(Machine.RAW, Fate.RESULTS_REPORTED),
  CHANGE_IN_A_QUERY(Machine.TYPED, Fate.STATES_REPORTED),
  CHANGE_OF_A_TABLE_IN_A_QUERY(Machine.ON_DISK, Fate.REFUSED),
  CHANGE_BEFORE_A_REJECTION(Machine.TYPED, Fate.HARMLESS);

  /** A raw one has no logical state. */
  enum Machine { RAW, TYPED, ON_DISK }

  enum Fate { HARMLESS, REFUSED, RESULTS_REPORTED, STATES_REPORTED, RESULTS_AND_STATES_REPORTED }

  private final Machine machine;
  private final Fate fate;

  Mistake(Machine machine, Fate fate) {
    this.machine = machine;
    this.fate = fate;
  }

  Machine machine() {
    return machine;
  }

  Fate fate() {
    return fate;
  }

  /** The others have a group in the hosts. */
  boolean isOnPlainNodes() {
    return this == LOCALE;
  }

  String group() {
    return "g" + ordinal();
  }
}
