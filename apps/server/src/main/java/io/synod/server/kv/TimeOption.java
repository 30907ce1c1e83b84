package io.synod.server.kv;

import io.synod.api.format.Feature;

/** The options that set the end of a key: after a time, or at a time since 1970. */
enum TimeOption {
  EX(1000, false),
  PX(1, false),
  EXAT(1000, true),
  PXAT(1, true);

  private static final TimeOption[] ALL = values();

  private final long unit;
  private final boolean absolute;

  TimeOption(long unit, boolean absolute) {
    this.unit = unit;
    this.absolute = absolute;
  }

  /** The option at this position, or null. */
  static TimeOption at(CommandArguments arguments, int index) {
    for (TimeOption option : ALL) {
      // Releases that know only the first log format refuse a time since 1970.
      if (arguments.is(index, option.name())
          && (!option.absolute || arguments.logHas(Feature.MORE_KEY_VALUE_COMMANDS))) {
        return option;
      }
    }
    return null;
  }

  /** The log time at which a key ends; the time in {@code arguments} must be positive. */
  long deadline(KeyValueStore store, CommandArguments arguments, int index) throws KvError {
    if (arguments.number(index) <= 0) {
      throw KvError.expireTime(arguments.operation());
    }
    return anyDeadline(store, arguments, index);
  }

  /** As {@link #deadline}, but the time may have passed. */
  long anyDeadline(KeyValueStore store, CommandArguments arguments, int index) throws KvError {
    long time = arguments.number(index);
    long from = absolute ? 0 : store.now();
    if (time > (KeyValueStore.NEVER - 1 - from) / unit || time < -(KeyValueStore.NEVER / unit)) {
      throw KvError.expireTime(arguments.operation());
    }
    return from + time * unit;
  }
}
